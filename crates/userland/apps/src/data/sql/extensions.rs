//! The extensions of postgres: those that an image has, and those that a database has created.
//!
//! Every image has those of `contrib`. Another one is a control file of the image.
//!
//! **Left out:** what an extension brings. Its functions and operators say so, and its types are
//! texts. The versions are those of postgres 16, and anybody may create any extension.

use super::Sql;
use super::show::Done;
use super::table::{Row, decode, encode, is_name, row};
use crate::data::postgres::major;
use os::printed;

/// The file in a database's directory, with a row of name and version for each extension.
const CREATED: &str = "extensions";

const CONTRIB: [(&str, &str); 47] = [
    ("adminpack", "2.1"),
    ("amcheck", "1.3"),
    ("autoinc", "1.0"),
    ("bloom", "1.0"),
    ("btree_gin", "1.3"),
    ("btree_gist", "1.7"),
    ("citext", "1.6"),
    ("cube", "1.5"),
    ("dblink", "1.2"),
    ("dict_int", "1.0"),
    ("dict_xsyn", "1.0"),
    ("earthdistance", "1.2"),
    ("file_fdw", "1.0"),
    ("fuzzystrmatch", "1.2"),
    ("hstore", "1.8"),
    ("insert_username", "1.0"),
    ("intagg", "1.1"),
    ("intarray", "1.5"),
    ("isn", "1.2"),
    ("lo", "1.1"),
    ("ltree", "1.2"),
    ("moddatetime", "1.0"),
    ("old_snapshot", "1.0"),
    ("pageinspect", "1.12"),
    ("pg_buffercache", "1.4"),
    ("pg_freespacemap", "1.2"),
    ("pg_prewarm", "1.2"),
    ("pg_stat_statements", "1.10"),
    ("pg_surgery", "1.0"),
    ("pg_trgm", "1.6"),
    ("pg_visibility", "1.2"),
    ("pg_walinspect", "1.1"),
    ("pgcrypto", "1.3"),
    ("pgrowlocks", "1.2"),
    ("pgstattuple", "1.5"),
    ("plpgsql", "1.0"),
    ("postgres_fdw", "1.1"),
    ("refint", "1.0"),
    ("seg", "1.4"),
    ("sslinfo", "1.2"),
    ("tablefunc", "1.0"),
    ("tcn", "1.0"),
    ("tsm_system_rows", "1.0"),
    ("tsm_system_time", "1.0"),
    ("unaccent", "1.1"),
    ("uuid-ossp", "1.1"),
    ("xml2", "1.1"),
];

/// Those of `contrib` that postgres 17 no longer has.
const GONE: [&str; 2] = ["adminpack", "old_snapshot"];

/// An extension, and one that it needs.
const NEEDS: [(&str, &str); 3] =
    [("earthdistance", "cube"), ("postgis_raster", "postgis"), ("postgis_topology", "postgis")];

/// A type, and the extension that brings it.
const TYPES: [(&str, &str); 6] = [
    ("citext", "citext"),
    ("geography", "postgis"),
    ("geometry", "postgis"),
    ("hstore", "hstore"),
    ("ltree", "ltree"),
    ("vector", "vector"),
];

fn has(extensions: &[Row], name: &str) -> bool {
    extensions.iter().any(|it| it[0].as_deref() == Some(name))
}

impl Sql<'_, '_, '_> {
    fn control_folder(&self) -> String {
        let own = "/usr/local/share/postgresql/extension";
        let files = &self.run.cx.files;
        if files.is_dir(own) || files.exists("/etc/alpine-release") {
            return own.to_owned();
        }
        format!("/usr/share/postgresql/{}/extension", major(self.run))
    }

    /// Name and version of the extensions that the image has.
    pub(super) fn available_extensions(&self) -> Vec<Row> {
        let there = CONTRIB.iter().filter(|it| !(self.run.since(17, 0) && GONE.contains(&it.0)));
        let mut all: Vec<Row> = there.map(|(name, version)| row(&[name, version])).collect();
        let folder = self.control_folder();
        for file in self.run.cx.files.list(&folder).unwrap_or_default() {
            let text = self.run.read(&[&folder, file.as_str()].join("/")).unwrap_or_default();
            let line = text.lines().find(|line| line.starts_with("default_version"));
            let found =
                file.strip_suffix(".control").zip(line.and_then(|it| it.split('\'').nth(1)));
            all.extend(found.map(|(name, version)| row(&[name, version])));
        }
        all
    }

    fn extensions_path(&self) -> String {
        [&self.database_path(&self.database), CREATED].join("/")
    }

    /// Name and version of the extensions of the current database.
    pub(super) fn extensions(&self) -> Vec<Row> {
        let text = self.run.read(&self.extensions_path());
        let rows = text.as_deref().unwrap_or("plpgsql\t1.0").lines().map(decode);
        rows.filter(|row| row.len() == 2).collect()
    }

    pub(super) fn create_extension(&mut self) -> Result<Done, String> {
        let (is_lenient, name) = (self.eat("if not exists"), self.name()?);
        self.eat("with");
        if self.eat("schema") && !["public", "pg_catalog"].contains(&self.name()?.as_str()) {
            return Err(self.stuck_at(self.at - 1));
        }
        let (cascades, mut created) = (self.eat("cascade"), self.extensions());
        self.expect_end()?;
        if has(&created, &name) {
            self.refuse(is_lenient, printed!("extension-exists", name))?;
        }
        let (available, needed) =
            (self.available_extensions(), NEEDS.iter().find(|it| it.0 == name));
        if !is_name(&name) || !has(&available, &name) {
            let folder = self.control_folder();
            return Err(self.fail(match self.run.since(15, 0) {
                true => printed!("not-available", name, folder),
                false => printed!("no-control-file", name, folder),
            }));
        }
        for wanted in needed.map(|it| it.1).into_iter().chain([name.as_str()]) {
            if has(&created, wanted) {
                continue;
            } else if wanted != name && !cascades {
                return Err(self.fail(printed!("needs-extension", wanted)));
            } else if wanted != name {
                self.notice(printed!("installing", wanted));
            }
            created.extend(available.iter().find(|it| it[0].as_deref() == Some(wanted)).cloned());
        }
        self.store(&self.extensions_path(), &encode(&created), created.len())?;
        Ok(Done::Tag("CREATE EXTENSION".to_owned(), 0))
    }

    pub(super) fn drop_extension(&mut self) -> Result<Done, String> {
        let (is_lenient, name, mut created) =
            (self.eat("if exists"), self.name()?, self.extensions());
        let dependent = NEEDS.iter().find(|it| it.1 == name && has(&created, it.0));
        // `CASCADE` is taken only where it has no extension to drop.
        if dependent.is_none() {
            self.eat("cascade");
        }
        self.expect_end()?;
        if !has(&created, &name) {
            self.refuse(is_lenient, printed!("no-extension", name))?;
        } else if let Some((other, _)) = dependent {
            return Err(self.fail(printed!("extension-needed", name, other)));
        }
        created.retain(|it| it[0].as_ref() != Some(&name));
        self.store(&self.extensions_path(), &encode(&created), created.len())?;
        Ok(Done::Tag("DROP EXTENSION".to_owned(), 0))
    }

    /// Checks a column's type, which began at the token `at`, if an extension brings it.
    pub(super) fn check_type(&mut self, kind: &str, at: usize) -> Result<(), String> {
        let word = kind.split('(').next().unwrap_or_default();
        match TYPES.iter().find(|it| it.0 == word && !self.is_mysql) {
            Some((_, extension)) if !has(&self.extensions(), extension) => {
                return Err(self.fail_at(at, printed!("no-type", word)));
            }
            Some(_) => self.note(api::not_modelled_but(word, api::note!("note.sql.as-text"))),
            None => {}
        }
        Ok(())
    }
}
