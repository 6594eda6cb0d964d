//! What the OCI layout adds to an archive of images: a manifest for each, and their index.

use super::Archive;
use crate::registry::{Reference, made_up};
use api::Complaint;
use serde_json::{Value, json};

/// The folder of everything that is named by a digest.
pub(super) const BLOBS: &str = "blobs/sha256/";

const TYPES: &str = "application/vnd.oci.image";

impl Archive {
    /// How a manifest or the index points to a blob that is written already.
    fn descriptor(&self, kind: &str, path: &str) -> Value {
        json!({
            "mediaType": format!("{TYPES}.{kind}"),
            "digest": path.replace(BLOBS, "sha256:"),
            "size": self.files.stat(path).map_or(0, |stat| stat.size),
        })
    }

    /// Writes an image's manifest. Gives its entries for the index: one for each name.
    pub(super) fn put_manifest(
        &mut self,
        config: &str,
        layers: &[String],
        names: &[String],
    ) -> Result<Vec<Value>, Complaint> {
        let layers = layers.iter().map(|layer| self.descriptor("layer.v1.tar", layer));
        let manifest = json!({
            "schemaVersion": 2,
            "mediaType": format!("{TYPES}.manifest.v1+json"),
            "config": self.descriptor("config.v1+json", config),
            "layers": layers.collect::<Value>(),
        });
        let path = format!("{BLOBS}{}", made_up(&manifest.to_string()));
        self.put(&path, manifest.to_string().into_bytes())?;
        let bare = self.descriptor("manifest.v1+json", &path);
        let named = |name: Reference| {
            let mut entry = bare.clone();
            entry["annotations"] = json!({
                "io.containerd.image.name": name.to_string(),
                "org.opencontainers.image.ref.name": name.tag,
            });
            entry
        };
        let entries: Vec<Value> =
            names.iter().flat_map(|name| Reference::parse(name)).map(named).collect();
        Ok(if entries.is_empty() { vec![bare] } else { entries })
    }

    /// Writes the index of all manifests, and the file that names the layout.
    pub(super) fn put_index(&mut self, manifests: Vec<Value>) -> Result<(), Complaint> {
        let kind = format!("{TYPES}.index.v1+json");
        let index = json!({ "schemaVersion": 2, "mediaType": kind, "manifests": manifests });
        self.put("index.json", index.to_string().into_bytes())?;
        self.put("oci-layout", br#"{"imageLayoutVersion": "1.0.0"}"#.to_vec())
    }
}
