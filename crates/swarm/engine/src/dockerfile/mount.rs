//! The value of `RUN --mount` (BuildKit `instructions/commands_runmount.go`).

use super::suggest;
use api::Complaint;

const KEYS: [&str; 15] = [
    "type", "from", "source", "target", "readonly", "id", "sharing", "required", "size", "mode",
    "uid", "gid", "src", "dst", "env",
];

/// What a mount brings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MountKind {
    #[default]
    Bind,
    Cache,
    Tmpfs,
    Secret,
    /// A here-document that runs as a program. Its text is the mount's source.
    Script,
}

/// Files that one `RUN` sees and that its layer does not keep.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mount {
    pub(crate) kind: MountKind,
    /// A stage or an image; empty for the context.
    pub(crate) from: String,
    pub(crate) source: String,
    /// Absolute; empty for a secret that is only a variable.
    pub(crate) target: String,
    /// The name of a cache or a secret.
    pub(crate) id: String,
    /// The variable that gets a secret.
    pub(crate) env: String,
    pub(crate) writable: bool,
    pub(crate) required: bool,
    pub(crate) mode: Option<u32>,
    pub(crate) owner: (u32, u32),
}

fn kind(word: &str) -> Result<MountKind, Complaint> {
    match word.to_ascii_lowercase().as_str() {
        "bind" => Ok(MountKind::Bind),
        "cache" => Ok(MountKind::Cache),
        "tmpfs" => Ok(MountKind::Tmpfs),
        "secret" => Ok(MountKind::Secret),
        "ssh" => api::lacking("RUN --mount=type=ssh"),
        _ => {
            let hint = suggest(word, ["bind", "cache", "tmpfs", "secret", "ssh"], "");
            Err(format!("unsupported mount type {}{hint}", template::quote(word)).into())
        }
    }
}

impl Mount {
    /// The mount through which a here-document runs as the program `target`.
    pub(crate) fn script((target, text): (String, String)) -> Self {
        Self { kind: MountKind::Script, source: text, target, ..Self::default() }
    }

    /// Reads `type=cache,target=/a`, whose variables are filled in.
    pub(crate) fn read(text: &str, working_dir: &str) -> Result<Self, Complaint> {
        let (mut mount, mut writable) = (Self::default(), None);
        for field in text.split(',') {
            let (key, given) = field.split_once('=').unzip();
            let (key, value) = (key.unwrap_or(field).to_ascii_lowercase(), given.unwrap_or("true"));
            let invalid = || format!("invalid value for {key}: {value}");
            let truth = || super::truth(value).ok_or_else(invalid);
            let number = |radix| u32::from_str_radix(value, radix).map_err(|_| invalid());
            match key.as_str() {
                "readonly" | "ro" => writable = Some(!truth()?),
                "readwrite" | "rw" => writable = Some(truth()?),
                "required" => mount.required = truth()?,
                _ if given.is_none() => {
                    return Err(format!("invalid field '{field}' must be a key=value pair").into());
                }
                "type" => mount.kind = kind(value)?,
                "from" => value.clone_into(&mut mount.from),
                "source" | "src" => value.clone_into(&mut mount.source),
                "target" | "dst" | "destination" => value.clone_into(&mut mount.target),
                "id" => value.clone_into(&mut mount.id),
                "env" => value.clone_into(&mut mount.env),
                "mode" => mount.mode = Some(number(8)? & 0o7777),
                "uid" => mount.owner.0 = number(10)?,
                "gid" => mount.owner.1 = number(10)?,
                // Each step gets a copy of its cache, so no step waits for another.
                "sharing" if matches!(value, "shared" | "private" | "locked") => {}
                "sharing" => return Err(format!("unsupported sharing value \"{value}\"").into()),
                "size" => return api::lacking(api::note!("note.build.mount-size")),
                _ => {
                    let hint = suggest(&key, KEYS, "");
                    return Err(format!("unexpected key '{key}' in '{field}'{hint}").into());
                }
            }
        }
        mount.writable =
            writable.unwrap_or(matches!(mount.kind, MountKind::Cache | MountKind::Tmpfs));
        mount.complete(working_dir)
    }

    /// Fills in the id and the target that were left out.
    fn complete(mut self, working_dir: &str) -> Result<Self, Complaint> {
        if self.kind == MountKind::Secret {
            let name = |path: &str| path.rsplit('/').next().unwrap_or_default().to_owned();
            let ids = [self.source.clone(), self.id.clone(), name(&self.target)];
            let id = ids.into_iter().find(|id| !id.is_empty());
            self.id = id.ok_or("invalid secret mount. one of source, target required")?;
            match (self.target.is_empty(), self.env.is_empty()) {
                (true, true) => self.target = format!("/run/secrets/{}", name(&self.id)),
                (true, false) => return Ok(self),
                (false, _) => {}
            }
        }
        if self.kind == MountKind::Cache && !self.from.is_empty() {
            return api::lacking(api::note!("note.build.mount-from"));
        }
        self.target = os::absolute(working_dir, &self.target);
        if self.target == "/" {
            return Err("invalid mount target \"/\"".into());
        }
        if self.id.is_empty() {
            self.id.clone_from(&self.target);
        }
        Ok(self)
    }
}
