//! Lists as docker prints them: one row context per object, a default table, `--format`.

use super::table;
use super::template::{self, Data, Template};
use api::Release;
use serde_json::Value;

/// The fields of one row with their values; `{{json .}}` shows them in the order of their names.
pub(crate) type Row = Vec<(&'static str, Value)>;

/// A kind of list.
pub(crate) struct Listing {
    /// Go's type of a row, for error texts: `*node.nodeContext`.
    pub(crate) type_name: &'static str,
    /// The default table's template, without the `table ` in front.
    pub(crate) table: &'static str,
    /// The template of `-q`.
    pub(crate) quiet: &'static str,
    /// Field → heading.
    pub(crate) headers: &'static [(&'static str, &'static str)],
    pub(crate) rows: Vec<Row>,
}

impl Listing {
    /// Whether it is a table, and its template.
    fn source(&self, format: &str, quiet: bool) -> (bool, String) {
        match format {
            "" | "table" if quiet => (false, self.quiet.to_owned()),
            "" | "table" => (true, self.table.to_owned()),
            format => match format.strip_prefix("table") {
                Some(_) if quiet => (false, self.quiet.to_owned()),
                Some(rest) => (true, unescape(rest)),
                None => (false, unescape(format)),
            },
        }
    }

    /// Like [`Self::render`], for a `--format` that was typed. In 29 `-q` leaves a table with a
    /// template alone.
    pub(crate) fn render_typed(
        &self,
        release: Release,
        format: &str,
        quiet: bool,
    ) -> Result<String, String> {
        let own_table = release >= Release::V29 && format.starts_with("table ");
        self.render(spelt_out(release, format), quiet && !own_table)
    }

    /// The whole output; the error is docker's text.
    pub(crate) fn render(&self, format: &str, quiet: bool) -> Result<String, String> {
        let raw = RAW.iter().find(|(name, _)| *name == self.type_name).map(|(_, raw)| *raw);
        let (is_table, source) = match (format, raw) {
            ("raw", Some(raw)) if quiet => {
                let id = raw.lines().find(|line| line.ends_with("id: {{.ID}}"));
                (false, id.or(raw.lines().next()).unwrap_or("").to_owned())
            }
            ("raw", Some(raw)) => (false, raw.to_owned()),
            (format, _) => self.source(format, quiet),
        };
        let template =
            Template::parse(&source).map_err(|why| format!("template parsing error: {why}"))?;
        let mut text = String::new();
        if is_table {
            let headers: serde_json::Map<String, Value> = self
                .headers
                .iter()
                .map(|(field, heading)| ((*field).to_owned(), Value::from(*heading)))
                .collect();
            let data = Data { root: &Value::Object(headers), kind: template::Kind::Headers };
            text += &template.execute(&data).unwrap_or_default();
            text.push('\n');
        }
        for row in &self.rows {
            let fields = row.iter().map(|(k, v)| ((*k).to_owned(), v.clone()));
            let mut object: serde_json::Map<String, Value> = fields.collect();
            object.sort_keys();
            let data =
                Data { root: &Value::Object(object), kind: template::Kind::Row(self.type_name) };
            text +=
                &template.execute(&data).map_err(|why| format!("template parsing error: {why}"))?;
            text.push('\n');
        }
        Ok(if is_table { table::align(&text) } else { text })
    }
}

/// The templates of `--format raw`, by the type of a row.
static RAW: &[(&str, &str)] = &[
    (
        "*formatter.ContainerContext",
        "container_id: {{.ID}}\nimage: {{.Image}}\ncommand: {{.Command}}\n\
         created_at: {{.CreatedAt}}\nstate: {{- pad .State 1 0}}\nstatus: {{- pad .Status 1 0}}\n\
         names: {{.Names}}\nlabels: {{- pad .Labels 1 0}}\nports: {{- pad .Ports 1 0}}\n",
    ),
    (
        "*formatter.imageContext",
        "repository: {{.Repository}}\ntag: {{.Tag}}\nimage_id: {{.ID}}\n\
         created_at: {{.CreatedAt}}\nvirtual_size: {{.Size}}\n",
    ),
    ("*formatter.volumeContext", "name: {{.Name}}\ndriver: {{.Driver}}\n"),
    (
        "*network.networkContext",
        "network_id: {{.ID}}\nname: {{.Name}}\ndriver: {{.Driver}}\nscope: {{.Scope}}\n",
    ),
    (
        "*node.nodeContext",
        "node_id: {{.ID}}\nhostname: {{.Hostname}}\nstatus: {{.Status}}\n\
         availability: {{.Availability}}\nmanager_status: {{.ManagerStatus}}\n",
    ),
    (
        "*service.serviceContext",
        "id: {{.ID}}\nname: {{.Name}}\nmode: {{.Mode}}\nreplicas: {{.Replicas}}\n\
         image: {{.Image}}\nports: {{.Ports}}\n",
    ),
    (
        "*task.taskContext",
        "id: {{.ID}}\nname: {{.Name}}\nimage: {{.Image}}\nnode: {{.Node}}\n\
         desired_state: {{.DesiredState}}\ncurrent_state: {{.CurrentState}}\n\
         error: {{.Error}}\nports: {{.Ports}}\n",
    ),
];

/// The template that a `--format` stands for: 29 knows the word `json`, which 20.10 prints.
pub(crate) fn spelt_out(release: Release, format: &str) -> &str {
    if format == "json" { release.pick(format, "{{json .}}") } else { format }
}

/// Docker turns `\t` and `\n` in a format into the characters.
pub(crate) fn unescape(format: &str) -> String {
    format.trim_matches(' ').replace("\\t", "\t").replace("\\n", "\n")
}
