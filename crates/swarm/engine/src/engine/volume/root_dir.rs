//! `/var/lib/docker` as a machine's own programs see it: the volumes, and what containers wrote.
//!
//! The engine keeps both elsewhere. They stand among the machine's files while one question is
//! answered, and what the question changed in a volume goes back to the volume.
//!
//! **Left out:** the files of an image's layers; changes below `overlay2`, which are dropped; these
//! folders as sources of bind mounts, and in a search that begins at `/`.

use crate::engine::Engine;
use crate::engine::daemon::system::layers_folder;
use crate::engine::image::layers;
use crate::engine::nfs::Program;
use api::Timestamp;
use os::files::{Entry, FileTree};
use os::users::User;
use os::{FileAnswer, FileAsk};

const VOLUMES: &str = "/var/lib/docker/volumes";

impl Engine {
    /// Answers a question about the machine's files by a program outside of all containers.
    pub fn serve_own_files(&mut self, ask: &FileAsk, user: &User, now: Timestamp) -> FileAnswer {
        if self.nfs.mounts.is_empty() {
            return self.serve_disk(ask, user, now);
        }
        // `df` lists the mounts of the tree that it is given, and a server judges its own.
        for mount in self.nfs.mounted().filter(|_| ask.tool() == Some("df") || !user.is_root()) {
            let (place, share) = (mount.wish.place.clone(), Some(mount.wish.device()));
            self.files.mounts.push(os::Mount {
                place,
                writable: true,
                medium: os::Medium::Disk,
                share,
            });
        }
        let answer = self.within_exports(Program::OfMachine(user.ids()), ask, &|engine| {
            engine.serve_disk(ask, user, now)
        });
        self.files.mounts.clear();
        answer
    }

    fn serve_disk(&mut self, ask: &FileAsk, user: &User, now: Timestamp) -> FileAnswer {
        if ask.may_reach(VOLUMES) || ask.may_reach(layers_folder(self.release())) {
            return self.serve_root_dir(ask, user, now);
        }
        let disk = self.disk_for(ask);
        sh::serve_user(&mut self.files, ask, disk, (user, &[]), now).0
    }

    fn serve_root_dir(&mut self, ask: &FileAsk, user: &User, now: Timestamp) -> FileAnswer {
        let mut view = self.files.clone();
        let shows_volumes = view.is_dir(VOLUMES);
        for volume in self.volumes.values().filter(|_| shows_volumes) {
            let place = &volume.resource.mountpoint;
            let _shown = volume.files.get("/").and_then(|root| view.show(place, &root, now));
        }
        let layers = layers_folder(self.release());
        let own_layers = view.get(layers).ok().filter(|_| ask.may_reach(layers));
        if own_layers.is_some() {
            self.show_layers(&mut view, now);
        }
        let before = view.clone();
        let answer = sh::serve_user(&mut view, ask, self.disk_for(ask), (user, &[]), now).0;
        if view == before {
            return answer;
        }
        let (mut volumes, mut files) = (self.volumes.clone(), self.files.clone());
        let mut kept = Ok(());
        for (name, volume) in volumes.iter_mut() {
            // a folder that is gone leaves its volume empty
            let gone = || shows_volumes.then(|| Entry::dir(now));
            if let Some(root) = view.get(&volume.resource.mountpoint).ok().or_else(gone) {
                kept = kept.and(volume.files.put("/", root, now));
            }
            let _removed = view.remove_all(&format!("{VOLUMES}/{name}"), now);
        }
        if let Some(own) = own_layers.filter(|_| view.is_dir(layers)) {
            let _shown = view.show(layers, &own, now);
        }
        // a move among these folders can bring one of them more than it has room for
        if let Err(why) = kept.and(view.get("/")).and_then(|root| files.put("/", root, now)) {
            return FileAnswer::Failed(why);
        }
        (self.volumes, self.files) = (volumes, files);
        answer
    }

    /// A folder for each layer and each container, named as `docker inspect` names it.
    fn show_layers(&self, view: &mut FileTree, now: Timestamp) {
        let all = layers_folder(self.release());
        if self.release().has_containerd_store() {
            // The layers are containerd's; the daemon only mounts the roots of running containers.
            for (id, container) in self.containers.iter().filter(|(_, it)| it.is_running()) {
                let root = container.own_files().get("/");
                let _shown = root.and_then(|root| view.show(&format!("{all}/{id}"), &root, now));
            }
            return;
        }
        let mut put = |folder: &str, path: &str, entry: Entry| {
            let _shown = view.show(&format!("{all}/{folder}/{path}"), &entry, now);
        };
        let no_files = api::not_modelled("the files of each layer").plain() + "\n";
        for layer in self.images.values().flat_map(|image| &image.data.layers) {
            put(
                &format!("{}/diff", layer.diff),
                "LEIA-ME",
                Entry::file(no_files.clone().into(), now),
            );
        }
        for (id, container) in self.containers.iter() {
            let own = id.to_string();
            put(&format!("{own}-init"), "diff", Entry::dir(now));
            put(&own, "diff", Entry::dir(now));
            put(&own, "work", Entry::dir(now));
            let written = layers::between(&container.image.files, &self.files_to_keep(*id));
            for (path, entry) in written.unwrap_or_default() {
                put(&own, &format!("diff/{path}"), entry);
            }
            if let Some(all) =
                container.own_files().get("/").ok().filter(|_| container.is_running())
            {
                put(&own, "merged", all);
            }
        }
    }
}
