//! What a log driver keeps with each line (moby `daemon/logger/loginfo.go`, `ExtraAttributes`).
//!
//! **Left out:** the refusal of a wrong pattern or tag; a tag's fields beyond ids and names.

use super::Container;
use crate::engine::filters;
use api::{Labels, LogDetails, Release};
use serde_json::json;
use template::{Data, Kind, Template};

impl Container {
    /// The labels, the variables and the tag that its log options name.
    pub(in crate::engine) fn log_details(&self) -> LogDetails {
        let mut attributes = Labels::new();
        for (key, value) in &self.config.labels {
            if self.logs_key(key, "labels", "labels-regex") {
                attributes.insert(key.clone(), value.clone());
            }
        }
        for (key, value) in self.config.env.iter().filter_map(|entry| entry.split_once('=')) {
            if self.logs_key(key, "env", "env-regex") {
                attributes.insert(key.to_owned(), value.to_owned());
            }
        }
        if let Some(tag) = self.log_tag() {
            attributes.insert("tag".to_owned(), tag);
        }
        LogDetails::new(attributes)
    }

    fn log_option(&self, name: &str) -> Option<&String> {
        self.config.host.log_options.get(name).filter(|value| !value.is_empty())
    }

    fn logs_key(&self, key: &str, list_option: &str, pattern_option: &str) -> bool {
        let (list, pattern) = (self.log_option(list_option), self.log_option(pattern_option));
        list.is_some_and(|list| list.split(',').any(|listed| listed == key))
            || pattern.is_some_and(|pattern| filters::matches(pattern, key))
    }

    fn log_tag(&self) -> Option<String> {
        let template = Template::parse(self.log_option("tag")?).ok()?;
        let image_id = format!("sha256:{}", self.image.id);
        // Before 29.7 the twelve characters of the short id include `sha256:`.
        let short = if self.release >= Release::V29_7 { 7..19 } else { 0..12 };
        let root = json!({
            "ID": self.id.short(),
            "FullID": self.id.to_string(),
            "Name": self.name,
            "ImageID": image_id.get(short),
            "ImageFullID": image_id,
            "ImageName": self.config.image,
            "DaemonName": "docker",
        });
        template.execute(&Data { root: &root, kind: Kind::Raw }).ok()
    }
}
