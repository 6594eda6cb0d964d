//! What tells about a server: `SHOW`, `DESCRIBE`, psql's backslash commands, mysqladmin and dumps.

use super::expr::is_like;
use super::roles::identifier;
use super::show::{Done, Rows};
use super::table::{Cell, Column, Table, row};
use super::{GRANTS, NAME, Sql};
use crate::data::dump::{ARCHIVE, IF_CLEAN};
use crate::data::run::{among, or};
use os::printed;

/// The databases that a server has of its own.
const SYSTEM: &str = "information_schema mysql performance_schema sys template0 template1";

impl Sql<'_, '_, '_> {
    pub(super) fn show_command(&mut self) -> Result<Rows, String> {
        let names = |names: Vec<String>| names.into_iter().map(|name| vec![Some(name)]).collect();
        if !self.is_mysql {
            let name = self.setting_name()?;
            let head = self.session_setting(&name).map_or(name.as_str(), |it| it.name);
            return Ok(Rows::new("", head, names(vec![self.variable(&name)?])));
        }
        let is_global = !self.eat("session") && self.eat("global");
        let mut rows = if self.eat("databases") || self.eat("schemas") {
            Rows::new("", "Database", names(self.databases()))
        } else if self.eat("tables") {
            let database = if self.eat("from") { self.name()? } else { self.database.clone() };
            if database.is_empty() {
                return Err(self.fail(printed!("none-selected")));
            }
            self.check_database(&database)?;
            Rows::new("", &["Tables_in_", &database].concat(), names(self.tables(&database)))
        } else if self.eat("variables") {
            let rows = self
                .all_variables(is_global)
                .into_iter()
                .map(|(name, value)| row(&[&name, &value]));
            Rows::new("", "Variable_name,Value", rows.collect())
        } else {
            self.expect("columns from")?;
            self.describe()?
        };
        if self.eat("like") {
            let pattern = self.name()?;
            rows.rows.retain(|row| is_like(row[0].as_deref().unwrap_or_default(), &pattern, true));
        }
        Ok(rows)
    }

    pub(super) fn describe(&mut self) -> Result<Rows, String> {
        let described = |column: &Column| {
            let mut row = column.row();
            row[4] = Some(column.default.trim_matches('\'').to_owned()).filter(|it| !it.is_empty());
            row
        };
        let rows = self.table()?.columns.iter().map(described).collect();
        Ok(Rows::new("", "Field,Type,Null,Key,Default,Extra", rows))
    }

    /// A command of psql, or one that mysqladmin and the dump programs send in the same form.
    pub(super) fn client_command(&mut self, line: &str) -> Result<Done, String> {
        let mut words = line.trim_end_matches(';').split_whitespace();
        let (command, word) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
        let users = self.users();
        let owner = users.first().map_or("", |user| &user[NAME]);

        match (command.trim_end_matches('+'), word) {
            ("ping" | "status" | "version" | "shutdown", _) if self.is_mysql => {
                let seconds = self.run.cx.now.since_us(self.server.since) / 1_000_000;
                let answer =
                    self.run.text_for(command, printed!("admin", seconds, self.server.requests));
                if command == "shutdown" && self.user[GRANTS] == "*" {
                    self.run.cx.sleep(1000);
                }
                Ok(Done::Lines(answer.unwrap_or_default()))
            }
            ("password", _) if self.setting("client") == "mysqladmin" => self.admin_password(),
            ("dump", _) => self.dump(word, &words.collect::<Vec<_>>()),
            ("l" | "list", _) => {
                let described = |name: &String| {
                    let shared = format!("=c/{owner}\n{owner}=CTc/{owner}");
                    let access = if among(SYSTEM, name) { &shared } else { "" };
                    row(&[name, owner, "UTF8", "en_US.utf8", "en_US.utf8", access])
                };
                let rows = self.databases().iter().map(described).collect();
                let heads = "Name,Owner,Encoding,Collate,Ctype,Access privileges";
                Ok(Done::Rows(Rows::new("List of databases", heads, rows)))
            }
            ("dt", _) | ("d", "") => {
                let names = self.tables(&self.database);
                let rows: Vec<_> =
                    names.iter().map(|it| row(&["public", it, "table", owner])).collect();
                if rows.is_empty() {
                    self.reply.headers.set("error", "Did not find any relations.");
                    return Ok(Done::Lines(String::new()));
                }
                Ok(Done::Rows(Rows::new("List of relations", "Schema,Name,Type,Owner", rows)))
            }
            ("d", name) => match self.load(&self.database, name) {
                Some(table) => Ok(Done::Rows(relation(&table))),
                None => Err(format!("Did not find any relation named \"{name}\".")),
            },
            ("dx", "") => {
                let mut rows = self.extensions();
                rows.sort();
                Ok(Done::Rows(Rows::new("List of installed extensions", "Name,Version", rows)))
            }
            ("du", _) => {
                let powers = "Superuser, Create role, Create DB, Replication, Bypass RLS";
                let described = |user: &[String; 4]| {
                    row(&[&user[NAME], if user[GRANTS] == "*" { powers } else { "" }])
                };
                let rows = Rows::new(
                    "List of roles",
                    "Role name,Attributes",
                    users.iter().map(described).collect(),
                );
                Ok(Done::Rows(Rows { footer: Some(String::new()), ..rows }))
            }
            ("c" | "connect", _) => {
                let database = or(word, &self.database).to_owned();
                self.enter(&database).map_err(|why| ["\\connect: ", &why].concat())?;
                self.variables = self.first_variables();
                Ok(Done::Lines(self.run.text(printed!("connected", database, self.user[NAME]))))
            }
            ("conninfo", _) => {
                let (database, user) = (&self.database, &self.user[NAME]);
                let (host, port) = (self.setting("host"), self.setting("port"));
                Ok(Done::Lines(self.run.text(match host {
                    "" => printed!("connection-socket", database, user, host, port),
                    _ => printed!("connection", database, user, host, port),
                })))
            }
            ("x", _) => {
                let state =
                    if self.setting("expanded") == "1" { ["0", "off"] } else { ["1", "on"] };
                self.reply.headers.set("expanded", state[0]);
                Ok(Done::Lines(format!("Expanded display is {}.", state[1])))
            }
            ("echo", _) => Ok(Done::Lines(line[command.len()..].trim().replace('\'', ""))),
            _ => Err(self.unmodelled(["\\", command].concat())),
        }
    }

    /// The statements that make these tables again, or all of a database, or with `*` all
    /// databases.
    fn dump(&mut self, database: &str, only: &[&str]) -> Result<Done, String> {
        let mark = if self.has("archive") { ARCHIVE } else { "" };
        let mut out = mark.to_owned() + &self.run.text(printed!("dump"));
        let mut databases = self.databases();
        databases.retain(|name| !among(SYSTEM, name) || !self.is_mysql && name == "postgres");
        if database != "*" {
            databases = vec![or(database, &self.database).to_owned()];
        }
        if database == "*" && !self.is_mysql {
            out += &self.dump_roles(&databases);
        }
        let named = self.setting("table").split_whitespace().filter(|_| !self.is_mysql);
        let only: Vec<&str> =
            only.iter().copied().chain(named.map(|it| it.trim_start_matches("public."))).collect();
        for name in &databases {
            self.check_database(name)?;
            if self.is_mysql && (database == "*" || self.has("databases")) {
                out += &format!("\n\nCREATE DATABASE IF NOT EXISTS `{name}`;\nUSE `{name}`;");
            } else if database == "*" {
                if name != "postgres" {
                    let name = identifier(name);
                    out += &format!("\n\nCREATE DATABASE {name} WITH TEMPLATE = template0;");
                }
                out += &format!("\n\\connect {name}");
            }
            let own = std::mem::replace(&mut self.database, name.clone());
            let extensions = self.extensions().into_iter().filter_map(|row| row[0].clone());
            for extension in extensions.filter(|name| name != "plpgsql") {
                out += &format!("\n\nCREATE EXTENSION IF NOT EXISTS \"{extension}\";");
            }
            self.database = own;
            let mut tables = self.tables(name);
            tables.retain(|table| only.is_empty() || only.contains(&table.as_str()));
            for table in tables.iter().filter_map(|table| self.load(name, table)) {
                out += &self.dump_table(&table);
            }
        }
        Ok(Done::Lines(out))
    }

    /// A value as a statement writes it.
    pub(super) fn literal(&self, cell: &Cell, is_number: bool) -> String {
        match cell {
            None => "NULL".to_owned(),
            Some(number) if is_number => number.clone(),
            Some(text) if self.is_mysql => {
                format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'"))
            }
            Some(text) => format!("'{}'", text.replace('\'', "''")),
        }
    }

    fn dump_table(&self, table: &Table) -> String {
        let quote = if self.is_mysql { "`" } else { "\"" };
        let quoted = |name: &str| [quote, name, quote].concat();
        let (mut elements, mut primary) = (Vec::new(), Vec::new());
        for column in &table.columns {
            let mut words = vec![quoted(&column.name), column.kind.clone()];
            let serial =
                if self.is_mysql { "AUTO_INCREMENT" } else { "GENERATED BY DEFAULT AS IDENTITY" };
            let marks = [
                (!column.default.is_empty(), &*["DEFAULT ", &column.default].concat()),
                (column.null == "NO", "NOT NULL"),
                (column.key == "UNI", "UNIQUE"),
                (!column.extra.is_empty(), serial),
            ];
            words.extend(
                marks.iter().filter(|(is_so, _)| *is_so).map(|(_, mark)| (*mark).to_owned()),
            );
            elements.push(words.join(" "));
            primary.extend((column.key == "PRI").then(|| quoted(&column.name)));
        }
        elements
            .extend((!primary.is_empty()).then(|| format!("PRIMARY KEY ({})", primary.join(", "))));
        let name = quoted(&table.name);
        let mut out = match (self.has("archive"), self.has("clean")) {
            (true, _) => format!("\n{IF_CLEAN}DROP TABLE IF EXISTS {name};"),
            (false, true) => format!("\nDROP TABLE IF EXISTS {name};"),
            (false, false) => String::new(),
        };
        if !self.has("data-only") {
            out += &self.run.text(printed!("dump-table", name, elements.join(",\n  ")));
        }
        let literal = |(cell, column): (&Cell, &Column)| self.literal(cell, column.is_number());
        for row in table.rows.iter().filter(|_| !self.has("schema-only")) {
            let values: Vec<String> = row.iter().zip(&table.columns).map(literal).collect();
            out += &format!("\nINSERT INTO {name} VALUES ({});", values.join(","));
        }
        if let Some(column) = table.columns.iter().find(|it| !it.extra.is_empty() && !self.is_mysql)
        {
            let column = quoted(&column.name);
            out += &format!("\nALTER TABLE {name} ALTER {column} RESTART WITH {};", table.serial);
        }
        out
    }
}

/// psql's `\d` of a table.
fn relation(table: &Table) -> Rows {
    let (name, mut rows, mut indexes) = (&table.name, Vec::new(), String::new());
    let primary = table.columns.iter().filter(|it| it.key == "PRI").map(|it| it.name.as_str());
    let primary = primary.collect::<Vec<_>>().join(", ");
    if !primary.is_empty() {
        indexes += &format!("    \"{name}_pkey\" PRIMARY KEY, btree ({primary})\n");
    }
    for Column { name: column, kind, null, key, default, extra } in &table.columns {
        let serial = format!("nextval('{name}_{column}_seq'::regclass)");
        let default = if extra.is_empty() { default } else { &serial };
        rows.push(row(&[column, kind, "", if null == "NO" { "not null" } else { "" }, default]));
        if key == "UNI" {
            indexes +=
                &format!("    \"{name}_{column}_key\" UNIQUE CONSTRAINT, btree ({column})\n");
        }
    }
    let footer = Some(if indexes.is_empty() { indexes } else { ["Indexes:\n", &indexes].concat() });
    let title = format!("Table \"public.{name}\"");
    Rows { footer, ..Rows::new(&title, "Column,Type,Collation,Nullable,Default", rows) }
}
