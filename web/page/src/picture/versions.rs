//! Tells the images of a service apart, alike on its tasks and on the strip of its customers.

use super::{plain_image, squeeze};
use lab::{ServiceView, SwarmView};
use web_common::tasks::tasks_of;

/// One image among those of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Version {
    /// Its place among them, which gives its shape.
    pub(crate) place: usize,
    /// `v2`, `alpine`, or the image's name where the tag does not tell.
    pub(crate) label: String,
}

impl Version {
    pub(crate) fn of(image: &str, all: &[String]) -> Self {
        let (name, tag) = name_and_tag(image);
        let alike = all.iter().map(|other| name_and_tag(other)).filter(|(_, own)| *own == tag);
        let label = if alike.count() > 1 {
            name.to_owned()
        } else if tag.starts_with(|first: char| first.is_ascii_digit()) {
            format!("v{tag}")
        } else {
            tag.to_owned()
        };
        Self {
            place: all.iter().position(|own| own == image).unwrap_or(0),
            label: squeeze(&label, 8),
        }
    }
}

pub(super) fn name_and_tag(image: &str) -> (&str, &str) {
    let last = image.rsplit('/').next().unwrap_or(image);
    last.split_once(':').unwrap_or((last, "latest"))
}

/// The images of a service's tasks, the oldest first.
pub(super) fn images_of(swarm: &SwarmView, service: &ServiceView) -> Vec<String> {
    let mut images = Vec::new();
    for task in tasks_of(swarm, service).into_iter().rev() {
        let image = plain_image(&task.spec.container.image);
        if !images.contains(&image) {
            images.push(image);
        }
    }
    images
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_images_of_a_service_have_one_label() {
        let all = ["loja/app:2", "node1:5000/app:bad", "nginx:latest", "httpd"].map(String::from);
        let labels = all.each_ref().map(|image| Version::of(image, &all).label);
        assert_eq!(labels, ["v2", "bad", "nginx", "httpd"]);
    }
}
