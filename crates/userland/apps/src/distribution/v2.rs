//! The HTTP API of a registry, version 2 (distribution `registry/handlers`).
//!
//! **Left out:** uploads in chunks, lists of manifests, the check that a blob has its digest (a
//! layer of the lab is a line of text).

use super::store::{Store, blobs_of, digest, repository};
use crate::made_up;
use api::{Digest, Reference};
use os::{Errno, HttpRequest, HttpResponse};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

/// The media type of a manifest.
pub const MANIFEST: &str = "application/vnd.docker.distribution.manifest.v2+json";
const JSON: &str = "application/json; charset=utf-8";
const UPLOADS: &str = "/blobs/uploads/";

/// What a path names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Base,
    Catalog,
    Tags,
    Manifest,
    Upload,
    Blob,
}

/// A path of the API.
pub struct Route<'a> {
    kind: Kind,
    /// The repository; empty for `/v2/` and the catalog.
    pub name: &'a str,
    /// A tag, a digest or an upload.
    last: &'a str,
    query: &'a str,
}

impl<'a> Route<'a> {
    /// `None`: the API has no such page. Names that pass are safe as names of folders.
    pub fn of(path: &'a str) -> Option<Self> {
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let route = |kind, name, last| Some(Self { kind, name, last, query });
        let path = match path.strip_prefix("/v2/")? {
            "" => return route(Kind::Base, "", ""),
            "_catalog" => return route(Kind::Catalog, "", ""),
            path => path,
        };
        let marks = [
            ("/tags/list", Kind::Tags),
            ("/manifests/", Kind::Manifest),
            (UPLOADS, Kind::Upload),
            ("/blobs/", Kind::Blob),
        ];
        marks.into_iter().find_map(|(mark, kind)| {
            let (name, last) = path.rsplit_once(mark)?;
            let joint = match (kind, last) {
                (Kind::Tags | Kind::Upload, "") => "",
                (Kind::Manifest | Kind::Blob, _) if last.contains(':') => "@",
                (Kind::Manifest | Kind::Upload, _) => ":",
                (Kind::Base | Kind::Catalog | Kind::Tags | Kind::Blob, _) => return None,
            };
            let parsed = Reference::parse(&format!("localhost/{name}{joint}{last}")).ok()?;
            route(kind, name, last).filter(|_| parsed.path == name)
        })
    }

    /// Whether it is the list of a repository's tags.
    pub fn lists_tags(&self) -> bool {
        self.kind == Kind::Tags
    }

    /// A parameter of the query.
    pub fn parameter(&self, key: &str) -> String {
        let found = self.query.split('&').find_map(|p| p.strip_prefix(key)?.strip_prefix('='));
        found.unwrap_or_default().replace("%3A", ":").replace("%2F", "/")
    }

    /// The rights that a request needs, as a refusal lists them.
    pub(super) fn scope(&self, method: &str) -> Value {
        let (kind, name, actions): (_, _, &[&str]) = match (self.kind, method) {
            (Kind::Base, _) => return Value::Null,
            (Kind::Catalog, _) => ("registry", "catalog", &["*"]),
            (_, "GET" | "HEAD") => ("repository", self.name, &["pull"]),
            (_, "DELETE") => ("repository", self.name, &["delete"]),
            _ => ("repository", self.name, &["pull", "push"]),
        };
        let right = |action| json!({ "Type": kind, "Class": "", "Name": name, "Action": action });
        actions.iter().map(right).collect()
    }
}

/// An answer with the header that tells a registry from other servers.
pub(super) fn response(status: u16, content_type: &str, body: impl Into<Vec<u8>>) -> HttpResponse {
    let (content_type, body) = (content_type.to_owned(), body.into());
    let plain = HttpResponse { status, content_type, body, ..HttpResponse::default() };
    with(plain, "Docker-Distribution-Api-Version", "registry/2.0")
}

pub(super) fn with(mut response: HttpResponse, header: &str, value: &str) -> HttpResponse {
    response.headers.set(header, value);
    response
}

fn document(status: u16, value: &Value) -> HttpResponse {
    response(status, JSON, format!("{value}\n"))
}

/// An answer about a blob or a manifest.
fn of_blob(status: u16, content_type: &str, blob: Digest, bytes: Vec<u8>) -> HttpResponse {
    with(response(status, content_type, bytes), "Docker-Content-Digest", &format!("sha256:{blob}"))
}

/// The API's errors (`api/v2/errors.go`, `api/errcode`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    DigestInvalid,
    ManifestBlobUnknown,
    ManifestInvalid,
    Unauthorized,
    Denied,
    BlobUnknown,
    BlobUploadInvalid,
    BlobUploadUnknown,
    ManifestUnknown,
    NameUnknown,
    Unsupported,
    Unknown,
}

/// The answer for an error.
pub fn refusal(code: Code, detail: Option<Value>) -> HttpResponse {
    let (status, code, message) = match code {
        Code::DigestInvalid => {
            (400, "DIGEST_INVALID", "provided digest did not match uploaded content")
        }
        Code::ManifestBlobUnknown => (400, "MANIFEST_BLOB_UNKNOWN", "blob unknown to registry"),
        Code::ManifestInvalid => (400, "MANIFEST_INVALID", "manifest invalid"),
        Code::Unauthorized => (401, "UNAUTHORIZED", "authentication required"),
        Code::Denied => (403, "DENIED", "requested access to the resource is denied"),
        Code::BlobUnknown => (404, "BLOB_UNKNOWN", "blob unknown to registry"),
        Code::BlobUploadInvalid => (404, "BLOB_UPLOAD_INVALID", "blob upload invalid"),
        Code::BlobUploadUnknown => (404, "BLOB_UPLOAD_UNKNOWN", "blob upload unknown to registry"),
        Code::ManifestUnknown => (404, "MANIFEST_UNKNOWN", "manifest unknown"),
        Code::NameUnknown => (404, "NAME_UNKNOWN", "repository name not known to registry"),
        Code::Unsupported => (405, "UNSUPPORTED", "The operation is unsupported."),
        Code::Unknown => (500, "UNKNOWN", "unknown error"),
    };
    let mut error = json!({ "code": code, "message": message });
    if let Some(detail) = detail {
        error["detail"] = detail;
    }
    document(status, &json!({ "errors": [error] }))
}

/// The answer that lists a repository's tags.
pub fn tag_list(name: &str, tags: Vec<String>) -> HttpResponse {
    let tags = if tags.is_empty() { Value::Null } else { tags.into() };
    document(200, &json!({ "name": name, "tags": tags }))
}

/// A manifest as registries write it: three spaces for each level.
pub fn indented(manifest: &Value) -> Vec<u8> {
    let deeper = |line: &str| {
        let text = line.trim_start();
        " ".repeat((line.len() - text.len()) / 2 * 3) + text
    };
    format!("{manifest:#}").lines().map(deeper).collect::<Vec<_>>().join("\n").into_bytes()
}

pub(super) fn sha256(bytes: &[u8]) -> Digest {
    Digest(Sha256::digest(bytes).into())
}

/// An id that stands for `text`.
pub(super) fn uuid(text: &str) -> String {
    let mut id = made_up(text).to_string();
    id.truncate(32);
    for at in [20, 16, 12, 8] {
        id.insert(at, '-');
    }
    id
}

/// A registry while it answers.
pub struct Api<'a> {
    /// Its files.
    pub store: Store<'a>,
    /// `storage.delete.enabled`.
    pub deletes: bool,
    /// `http.secret`: an upload goes on only at a registry that has the same.
    pub secret: &'a str,
}

impl Api<'_> {
    /// The answer to a request that is allowed.
    pub fn answer(&mut self, route: &Route<'_>, request: &HttpRequest) -> HttpResponse {
        self.try_answer(route, request).unwrap_or_else(|why| {
            refusal(
                Code::Unknown,
                Some(json!({ "DriverName": "filesystem", "Enclosed": why.go_text() })),
            )
        })
    }

    fn try_answer(&mut self, route: &Route<'_>, ask: &HttpRequest) -> Result<HttpResponse, Errno> {
        let Route { name, last, .. } = *route;
        Ok(match (route.kind, ask.method.as_str()) {
            (Kind::Base, _) => response(200, JSON, "{}"),
            (Kind::Catalog, "GET") => self.catalog(route),
            (Kind::Tags, "GET") => match self.store.files.list(&self.store.tag(name, "")) {
                Ok(tags) => tag_list(name, tags),
                Err(_) => refusal(Code::NameUnknown, Some(json!({ "name": name }))),
            },
            (Kind::Manifest, "GET" | "HEAD") => self.manifest(name, last, ask),
            (Kind::Manifest, "PUT") => self.put_manifest(name, last, ask)?,
            (Kind::Manifest | Kind::Blob, "DELETE") => self.delete(route)?,
            (Kind::Blob, "GET" | "HEAD") => match self.blob(name, last) {
                Some((blob, bytes)) => of_blob(200, "application/octet-stream", blob, bytes),
                None => refusal(Code::BlobUnknown, Some(last.into())),
            },
            (Kind::Upload, "POST") => self.begin_upload(route, ask)?,
            (Kind::Upload, "PUT") if !last.is_empty() => self.end_upload(route, &ask.body)?,
            _ => response(405, "text/plain; charset=utf-8", "Method not allowed\n"),
        })
    }

    fn catalog(&self, route: &Route<'_>) -> HttpResponse {
        let most = route.parameter("n").parse().unwrap_or(100);
        let after = route.parameter("last");
        let mut rest = self.store.repositories().into_iter().filter(|name| *name > after);
        let page: Vec<String> = rest.by_ref().take(most).collect();
        let link = match (page.last(), rest.next()) {
            (Some(last), Some(_)) => {
                format!("</v2/_catalog?last={}&n={most}>; rel=\"next\"", last.replace('/', "%2F"))
            }
            _ => String::new(),
        };
        with(document(200, &json!({ "repositories": page })), "Link", &link)
    }

    fn blob(&self, name: &str, blob: &str) -> Option<(Digest, Vec<u8>)> {
        self.store.follow(&self.store.layer(name, digest(blob)?))
    }

    fn manifest(&self, name: &str, which: &str, request: &HttpRequest) -> HttpResponse {
        let Some(wanted) = digest(which).or_else(|| self.store.tagged(name, which)) else {
            return refusal(Code::ManifestUnknown, Some(json!({ "Tag": which })));
        };
        let Some((manifest, bytes)) = self.store.follow(&self.store.revision(name, wanted)) else {
            let detail = json!({ "Name": name, "Revision": format!("sha256:{wanted}") });
            return refusal(Code::ManifestUnknown, Some(detail));
        };
        if digest(which).is_some() || request.headers.get("Accept").contains(MANIFEST) {
            let tag = format!("\"sha256:{manifest}\"");
            return with(of_blob(200, MANIFEST, manifest, bytes), "Etag", &tag);
        }
        // Who does not ask for the second schema gets the first, whose digest deletes nothing.
        let blobs = blobs_of(&bytes).unwrap_or_default();
        let sum = |blob| json!({ "blobSum": format!("sha256:{blob}") });
        let config =
            blobs.first().and_then(|blob| self.store.follow(&self.store.layer(name, *blob)));
        let config = config.map(|(_, bytes)| String::from_utf8_lossy(&bytes).into_owned());
        let old = indented(&json!({
            "schemaVersion": 1,
            "name": name,
            "tag": which,
            "architecture": "amd64",
            "fsLayers": blobs.iter().skip(1).rev().map(sum).collect::<Value>(),
            "history": [{ "v1Compatibility": config }],
            "signatures": [],
        }));
        of_blob(200, "application/vnd.docker.distribution.manifest.v1+prettyjws", sha256(&old), old)
    }

    fn put_manifest(
        &mut self,
        name: &str,
        tag: &str,
        ask: &HttpRequest,
    ) -> Result<HttpResponse, Errno> {
        let body = &ask.body;
        let Some(blobs) = blobs_of(body) else { return Ok(refusal(Code::ManifestInvalid, None)) };
        let store = &mut self.store;
        if let Some(blob) = blobs.iter().find(|b| store.follow(&store.layer(name, **b)).is_none()) {
            return Ok(refusal(Code::ManifestBlobUnknown, Some(format!("sha256:{blob}").into())));
        }
        // The lab's digests are made up, so one that an engine states is believed, as a blob's is.
        let stated = digest(ask.headers.get("Docker-Content-Digest"));
        let manifest = stated.unwrap_or_else(|| sha256(body));
        if digest(tag).is_some_and(|named| named != manifest) {
            return Ok(refusal(Code::DigestInvalid, None));
        }
        store.put(&store.revision(name, manifest), manifest, body)?;
        if digest(tag).is_none() {
            let folder = store.tag(name, tag);
            store.link(&format!("{folder}/index/sha256/{manifest}"), manifest)?;
            store.link(&format!("{folder}/current"), manifest)?;
        }
        Ok(of_blob(201, "", manifest, Vec::new()))
    }

    /// Links go; blobs stay until the garbage is collected.
    fn delete(&mut self, route: &Route<'_>) -> Result<HttpResponse, Errno> {
        let (store, name) = (&mut self.store, route.name);
        let Some(blob) = digest(route.last) else { return Ok(refusal(Code::DigestInvalid, None)) };
        if !self.deletes {
            return Ok(refusal(Code::Unsupported, None));
        }
        let (folder, unknown) = match route.kind == Kind::Manifest {
            true => (store.revision(name, blob), Code::ManifestUnknown),
            false => (store.layer(name, blob), Code::BlobUnknown),
        };
        if store.follow(&folder).is_none() {
            return Ok(refusal(unknown, None));
        }
        store.files.remove_file(&format!("{folder}/link"), store.now)?;
        for tag in store.tags_of(name, blob) {
            store.files.remove_all(&store.tag(name, &tag), store.now)?;
        }
        Ok(response(202, "", ""))
    }

    fn upload_folder(&self, name: &str, upload: &str) -> String {
        format!("{}/_uploads/{upload}", repository(self.store.root, name))
    }

    fn upload_state(&self, upload: &str) -> String {
        made_up(&format!("{} {upload}", self.secret)).to_string()
    }

    fn begin_upload(
        &mut self,
        route: &Route<'_>,
        ask: &HttpRequest,
    ) -> Result<HttpResponse, Errno> {
        let name = route.name;
        let from = route.parameter("from");
        if self.store.has_repository(&from)
            && let Some((blob, _)) = self.blob(&from, &route.parameter("mount"))
        {
            self.store.link(&self.store.layer(name, blob), blob)?;
            return Ok(of_blob(201, "", blob, Vec::new()));
        }
        let upload = uuid(&format!("{} {} {}", self.secret, ask.from, self.store.now.0));
        self.store.write(&self.upload_folder(name, &upload), "data", &[])?;
        let (host, state) = (ask.headers.get("Host"), self.upload_state(&upload));
        let place = format!("http://{host}/v2/{name}{UPLOADS}{upload}?_state={state}");
        Ok(with(with(response(202, "", ""), "Docker-Upload-Uuid", &upload), "Location", &place))
    }

    fn end_upload(&mut self, route: &Route<'_>, body: &[u8]) -> Result<HttpResponse, Errno> {
        let folder = self.upload_folder(route.name, route.last);
        if route.parameter("_state") != self.upload_state(route.last) {
            return Ok(refusal(Code::BlobUploadInvalid, None));
        }
        if !self.store.files.exists(&folder) {
            return Ok(refusal(Code::BlobUploadUnknown, None));
        }
        let Some(blob) = digest(&route.parameter("digest")) else {
            return Ok(refusal(Code::DigestInvalid, None));
        };
        self.store.put(&self.store.layer(route.name, blob), blob, body)?;
        self.store.files.remove_all(&folder, self.store.now)?;
        Ok(of_blob(201, "", blob, Vec::new()))
    }
}
