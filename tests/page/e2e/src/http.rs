//! One request to the driver on this machine.

use std::io::BufReader;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::Value;
use ureq::Agent;
use ureq::http::Request;

/// Longer than any script or page load a journey waits for.
const PATIENCE: Duration = Duration::from_secs(120);

/// Each request fills new buffers, which is slow with their usual size in a build for tests.
const BUFFER: usize = 8192;

/// Sends `body` as JSON and gives back the answer's `value`; an answer with `error` is an error.
pub(crate) fn request(port: u16, method: &str, path: &str, body: Option<&Value>) -> Result<Value> {
    let config = Agent::config_builder().proxy(None).http_status_as_error(false);
    let config = config.input_buffer_size(BUFFER).output_buffer_size(BUFFER);
    let agent = config.timeout_global(Some(PATIENCE)).build().new_agent();
    let request = Request::builder().method(method).uri(format!("http://127.0.0.1:{port}{path}"));
    let answer = agent.run(request.body(body.map(Value::to_string).unwrap_or_default())?);
    let answer = answer.with_context(|| format!("the driver did not answer {method} {path}"))?;
    let mut answer: Value =
        serde_json::from_reader(BufReader::new(answer.into_body().into_reader()))?;
    let value = answer["value"].take();
    if let Some(error) = value["error"].as_str() {
        let message = value["message"].as_str().unwrap_or("");
        bail!("{error}: {}", message.lines().next().unwrap_or(""));
    }
    Ok(value)
}
