//! `--change` of `docker commit` and `docker import`: those instructions of a Dockerfile that
//! change no file (moby `builder/dockerfile/builder.go`, `BuildFromConfig`).

use crate::dockerfile::{self, Dockerfile, Expander};
use crate::registry::ImageConfig;
use api::ApiError;

const ALLOWED: [&str; 10] = [
    "CMD",
    "ENTRYPOINT",
    "ENV",
    "EXPOSE",
    "HEALTHCHECK",
    "LABEL",
    "ONBUILD",
    "USER",
    "VOLUME",
    "WORKDIR",
];

/// Carries the instructions out, in their order.
pub(in crate::engine) fn apply(
    release: api::Release,
    changes: &[String],
    config: &mut ImageConfig,
) -> Result<(), ApiError> {
    if changes.is_empty() {
        return Ok(());
    }
    let bad = |why| ApiError::new(400, why);
    let file = Dockerfile::read(changes.join("\n").as_bytes(), release);
    let file = file.map_err(|why| bad(why.text))?;
    let mut has_cmd = false;
    for written in &file.instructions {
        if !ALLOWED.contains(&written.name.as_str()) {
            let name = release.pick(written.name.to_ascii_lowercase(), written.name.clone());
            return Err(bad(format!("{name} is not a valid change command").into()));
        }
        written.check().map_err(bad)?;
        let change = Expander::new(&config.env, file.escape).instruction(written).map_err(bad)?;
        dockerfile::apply(&change, config, &mut has_cmd).map_err(bad)?;
    }
    Ok(())
}
