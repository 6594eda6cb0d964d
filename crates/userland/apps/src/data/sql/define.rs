//! `CREATE`, `ALTER` and `DROP` of databases, tables and users, and `GRANT`.

use super::expr::Scope;
use super::show::Done;
use super::table::{Column, Table, is_name};
use super::{COLUMN_LIMIT, GRANTS, HOST, NAME, PASSWORD, Sql};
use crate::data::lex::Class;
use crate::data::run::{among, or};
use os::printed;
use os::texts::Text;

/// Words that end the type of a column.
const AFTER_TYPE: &str = ", ) not null primary unique default auto_increment references check \
constraint generated collate comment on";

/// Parts of a column that are taken without their effect.
const LACKING: [&str; 4] = ["references", "check", "on update current_timestamp", "stored"];

fn tag(text: &str) -> Done {
    Done::Tag(text.to_owned(), 0)
}

/// Names of types as they may be written, and as the server shows them.
const POSTGRES_TYPES: &[(&str, &str)] = &[
    ("int", "integer"),
    ("int2", "smallint"),
    ("int4", "integer"),
    ("int8", "bigint"),
    ("serial", "integer"),
    ("bigserial", "bigint"),
    ("smallserial", "smallint"),
    ("varchar", "character varying"),
    ("char", "character"),
    ("decimal", "numeric"),
    ("float", "double precision"),
    ("float4", "real"),
    ("float8", "double precision"),
    ("bool", "boolean"),
    ("timestamp", "timestamp without time zone"),
    ("timestamptz", "timestamp with time zone"),
];
const MYSQL_TYPES: &[(&str, &str)] = &[
    ("integer", "int"),
    ("bool", "tinyint(1)"),
    ("boolean", "tinyint(1)"),
    ("numeric", "decimal"),
    ("serial", "bigint unsigned"),
];
const MARIADB_TYPES: &[(&str, &str)] = &[
    ("int", "int(11)"),
    ("integer", "int(11)"),
    ("bool", "tinyint(1)"),
    ("boolean", "tinyint(1)"),
    ("numeric", "decimal"),
    ("serial", "bigint(20) unsigned"),
];

impl Sql<'_, '_, '_> {
    /// An error, or only a notice for a statement with `IF EXISTS` or `IF NOT EXISTS`.
    pub(super) fn refuse(&mut self, is_lenient: bool, text: Text) -> Result<(), String> {
        if !is_lenient {
            return Err(self.fail(text));
        }
        self.notice(printed!("skipping", self.run.text(text)));
        Ok(())
    }

    fn eat_database(&mut self) -> bool {
        self.eat("database") || self.is_mysql && self.eat("schema")
    }

    fn database_name(&mut self) -> Result<String, String> {
        let name = self.name()?;
        self.check_use(&name)?;
        if is_name(&name) { Ok(name) } else { Err(self.stuck_at(self.at - 1)) }
    }

    pub(super) fn create(&mut self) -> Result<Done, String> {
        if self.eat_database() {
            let (is_lenient, name) = (self.eat("if not exists"), self.database_name()?);
            if self.databases().contains(&name) {
                self.refuse(is_lenient, printed!("database-exists", name))?;
            }
            let made = self.run.cx.files.mkdir_all(&self.database_path(&name), self.run.cx.now);
            self.on_disk(made)?;
            while self.at < self.tokens.len() {
                if self.eat("owner") {
                    self.owner()?;
                } else if self.eat("template") {
                    self.eat("=");
                    if !self.name()?.starts_with("template") {
                        self.no_effect("TEMPLATE");
                    }
                } else {
                    self.skip();
                }
            }
            Ok(Done::Tag("CREATE DATABASE".to_owned(), 1))
        } else if self.eat("table") {
            self.create_table().map(|()| tag("CREATE TABLE"))
        } else if self.eat("user") || self.eat("role") {
            let (is_lenient, mut users) = (self.eat("if not exists"), self.users());
            let (mut user, known) = self.account(&users)?;
            self.user_options(&mut user)?;
            match known {
                Some(_) => {
                    self.refuse(is_lenient, printed!("user-exists", user[NAME], user[HOST]))?
                }
                None => users.push(user),
            }
            self.save_users(users).map(|()| tag("CREATE ROLE"))
        } else if self.eat("index") {
            while !self.eat("on") && self.skip() {}
            self.eat("only");
            self.named_table()?;
            self.no_effect("CREATE INDEX");
            Ok(self.skip_rest("CREATE INDEX"))
        } else if !self.is_mysql && self.eat("extension") {
            self.create_extension()
        } else {
            Err(self.stuck())
        }
    }

    /// Reads the name of a table that must exist, for an error that points nowhere.
    pub(super) fn named_table(&mut self) -> Result<(), String> {
        let Table { name, database, .. } = self.table_name()?;
        let exists = self.tables(&database).contains(&name);
        if exists { Ok(()) } else { Err(self.fail(printed!("no-table", name, database))) }
    }

    /// Reads the name of a role of postgres that must exist.
    fn role(&mut self) -> Result<String, String> {
        let name = self.name()?;
        let is_known = self.users().iter().any(|user| user[NAME] == name);
        if is_known || name.starts_with("pg_") || among("public current_user", &name) {
            return Ok(name);
        }
        Err(self.fail(printed!("no-role", name)))
    }

    /// Reads an owner. In the lab the first user owns everything.
    fn owner(&mut self) -> Result<(), String> {
        let _is_written = self.eat("to") || self.eat("=");
        let role = self.role()?;
        if self.users().first().is_some_and(|first| first[NAME] != role) {
            self.no_effect("OWNER");
        }
        Ok(())
    }

    fn known_database(&mut self) -> Result<String, String> {
        let name = self.database_name()?;
        if self.databases().contains(&name) {
            Ok(name)
        } else {
            Err(self.fail(printed!("drop-no-database", name)))
        }
    }

    fn create_table(&mut self) -> Result<(), String> {
        let (is_lenient, mut table) = (self.eat("if not exists"), self.table_name()?);
        self.expect("(")?;
        self.element(&mut table)?;
        while self.eat(",") {
            self.element(&mut table)?;
        }
        self.expect(")")?;
        // Of mysql's options only the first serial number shows.
        while self.is_mysql && self.at < self.tokens.len() && !self.is("select") {
            match self.count("auto_increment =")? {
                Some(first) => table.serial = first as u64,
                None => _ = self.skip(),
            }
        }
        self.check_database(&table.database)?;
        if self.tables(&table.database).contains(&table.name) {
            self.refuse(is_lenient, printed!("table-exists", table.name))
        } else {
            self.save(table)
        }
    }

    /// Reads a column or a constraint of a table.
    fn element(&mut self, table: &mut Table) -> Result<(), String> {
        if self.eat("constraint") {
            self.name()?;
        }
        let is_index = self.is_mysql && self.is_among("key index fulltext");
        let is_primary = self.eat("primary key");
        if is_primary || self.eat("unique") {
            while !self.is("(") && self.skip() {}
            let targets = self.targets(table)?;
            if !is_primary && targets.len() > 1 {
                self.no_effect(api::note!("note.sql.unique"));
            }
            for at in targets.iter().filter(|_| is_primary || targets.len() == 1) {
                set_key(&mut table.columns[*at], is_primary);
            }
        } else if self.is_among("foreign check") {
            self.no_effect(if self.is("check") { "CHECK" } else { "FOREIGN KEY" });
        } else if !is_index {
            if table.columns.len() >= COLUMN_LIMIT {
                return Err(self.unmodelled(api::note!("note.sql.columns")));
            }
            let column = self.column()?;
            let value = if table.rows.is_empty() { None } else { self.default(&column)? };
            self.burn(table.rows.len() * value.as_ref().map_or(0, String::len) / 16)?;
            table.rows.iter_mut().for_each(|row| row.push(value.clone()));
            table.columns.push(column);
        }
        while !self.is_among(", )") && self.skip() {}
        Ok(())
    }

    /// A type as the server names it.
    pub(super) fn type_name(&self, written: &str) -> String {
        let mut kind = written.to_lowercase();
        for (loose, tight) in [(" (", "("), ("( ", "("), (" ,", ","), (", ", ","), (" )", ")")] {
            kind = kind.replace(loose, tight);
        }
        let (word, size) = kind.split_at(kind.find('(').unwrap_or(kind.len()));
        let names = match (self.is_mysql, self.run.edition) {
            (false, _) => POSTGRES_TYPES,
            (true, "mariadb") => MARIADB_TYPES,
            (true, _) => MYSQL_TYPES,
        };
        let name = names.iter().find(|(written, _)| *written == word).map(|(_, shown)| *shown);
        [name.filter(|it| size.is_empty() || !it.contains('(')).unwrap_or(word), size].concat()
    }

    fn column(&mut self) -> Result<Column, String> {
        let mut column = Column { name: self.name()?, null: "YES".to_owned(), ..Column::default() };
        let start = self.at;
        self.name()?;
        while !self.is_among(AFTER_TYPE) && self.skip() {}
        let kind = self.source_from(start);
        column.kind = self.type_name(kind);
        self.check_type(&column.kind, start)?;
        let mut is_serial = kind.to_lowercase().ends_with("serial");
        while !self.is_among(", )") && self.at < self.tokens.len() {
            if self.eat("not null") {
                column.null = "NO".to_owned();
            } else if self.is_among("primary unique") {
                set_key(&mut column, self.is("primary"));
                self.at += 1;
            } else if self.eat("auto_increment") || self.eat("identity") {
                is_serial = true;
            } else if !self.eat("by default") && self.eat("default") {
                let start = self.at;
                if !self.eat("null") {
                    // `not` would begin an operator
                    let end = self.tokens[start..].iter().position(|token| token.is("not"));
                    let rest =
                        self.tokens.split_off(end.map_or(self.tokens.len(), |end| start + end));
                    let read = self.expr(Scope(&Table::default(), &[]));
                    self.tokens.extend(rest);
                    column.default = read.map(|_| self.source_from(start).to_owned())?;
                }
            } else {
                let lacking = LACKING.iter().find(|words| self.eat(words));
                match lacking {
                    Some(words) => self.no_effect(words.to_uppercase()),
                    None => _ = self.skip(),
                }
            }
        }
        if is_serial {
            (column.extra, column.null) = ("auto_increment".to_owned(), "NO".to_owned());
        }
        Ok(column)
    }

    pub(super) fn alter(&mut self) -> Result<Done, String> {
        if self.eat("user") || self.eat("role") {
            let mut users = self.users();
            let at = self.known_account(&users, "ALTER")?;
            if !self.is_mysql && self.is_among("in set reset") {
                let database =
                    if self.eat("in database") { self.known_database()? } else { String::new() };
                return self.set_for(&database, &users[at][NAME]).map(|()| tag("ALTER ROLE"));
            }
            self.user_options(&mut users[at])?;
            return self.save_users(users).map(|()| tag("ALTER ROLE"));
        } else if self.is_mysql && self.eat_database() {
            return Ok(self.skip_with_notice("ALTER DATABASE"));
        } else if self.eat_database() {
            let name = self.known_database()?;
            let done = if self.eat("owner") { self.owner() } else { self.set_for(&name, "") };
            return done.map(|()| tag("ALTER DATABASE"));
        }
        self.expect("table")?;
        self.eat("only");
        let mut table = self.table()?;
        if self.eat("owner") {
            return self.owner().map(|()| tag("ALTER TABLE"));
        }
        if self.eat("alter") {
            self.name()?;
            table.serial = self.count("restart with")?.ok_or_else(|| self.stuck())? as u64;
        } else {
            self.expect("add")?;
            self.eat("column");
            self.element(&mut table)?;
            self.check_all_keys(&table)?;
        }
        self.save(table).map(|()| tag("ALTER TABLE"))
    }

    pub(super) fn drop(&mut self) -> Result<Done, String> {
        if self.eat("user") || self.eat("role") {
            let (is_lenient, mut users) = (self.eat("if exists"), self.users());
            match self.account(&users)? {
                (user, _) if !self.is_mysql && user[NAME] == self.user[NAME] => {
                    return Err(self.fail(printed!("own-role")));
                }
                (user, Some(at)) => {
                    users.remove(at);
                    self.forget_settings(&|_, role| role == user[NAME])?;
                }
                (user, None) => {
                    self.refuse(is_lenient, printed!("no-user", user[NAME], user[HOST], "DROP"))?
                }
            }
            return self.save_users(users).map(|()| tag("DROP ROLE"));
        } else if !self.is_mysql && self.eat("extension") {
            return self.drop_extension();
        }
        let is_database = self.eat_database();
        if !is_database {
            self.expect("table")?;
        }
        let is_lenient = self.eat("if exists");
        loop {
            let (path, missing) = if is_database {
                let name = self.database_name()?;
                if name == self.database && !self.is_mysql {
                    return Err(self.fail(printed!("database-open")));
                }
                self.forget_settings(&|database, _| database == name)?;
                (self.database_path(&name), printed!("drop-no-database", name))
            } else {
                let Table { name, database, .. } = self.table_name()?;
                (self.table_path(&database, &name), printed!("drop-no-table", name, database))
            };
            match self.run.cx.files.remove_all(&path, self.run.cx.now) {
                Err(os::Errno::NoEnt) => self.refuse(is_lenient, missing)?,
                removed => self.on_disk(removed)?,
            }
            if !self.eat(",") {
                return Ok(self.skip_rest(if is_database {
                    "DROP DATABASE"
                } else {
                    "DROP TABLE"
                }));
            }
        }
    }

    /// Reads `name` or `'name'@'host'`, and gives the name and the host.
    pub(super) fn account_name(&mut self) -> Result<(String, String), String> {
        let name = self.name()?;
        let host = if self.eat("@") { self.name()? } else { "%".to_owned() };
        Ok((name, host))
    }

    /// Reads an account. Gives a new user of that name, and the place of a known one.
    fn account(&mut self, users: &[[String; 4]]) -> Result<([String; 4], Option<usize>), String> {
        if self.user[GRANTS] != "*" {
            return Err(self.fail(printed!("no-privilege")));
        }
        let (name, host) = self.account_name()?;
        let known = users.iter().position(|user| user[NAME] == name && user[HOST] == host);
        Ok(([name, host, String::new(), String::new()], known))
    }

    fn known_account(&mut self, users: &[[String; 4]], verb: &str) -> Result<usize, String> {
        let (user, known) = self.account(users)?;
        known.ok_or_else(|| self.fail(printed!("no-user", user[NAME], user[HOST], verb)))
    }

    /// Reads a password. PostgreSQL wants it in single quotes.
    fn password(&mut self) -> Result<String, String> {
        let is_unquoted = self.tokens.get(self.at).is_some_and(|token| match token.class {
            // `NULL` is good SQL, and so is the `E` before a text with escapes.
            Class::Word => !token.is("null") && !token.is("e"),
            Class::Name | Class::Number => true,
            Class::Text | Class::Sign | Class::Open => false,
        });
        if is_unquoted && !self.is_mysql {
            return Err(self.fail_at(self.at, printed!("syntax", self.near(self.at))));
        }
        self.name()
    }

    pub(super) fn user_options(&mut self, user: &mut [String; 4]) -> Result<(), String> {
        while self.at < self.tokens.len() && !(self.is_mysql && self.is(",")) {
            if self.eat(if self.is_mysql { "by" } else { "password" }) {
                if self.is_mysql && self.is_among("random password") {
                    return Err(self.stuck());
                }
                user[PASSWORD] = self.password()?;
            } else if !self.is_mysql && self.eat("superuser") {
                user[GRANTS] = "*".to_owned();
            } else if self.eat("nosuperuser") {
                user[GRANTS].clear();
            } else if self.is("rename") || self.is_mysql && self.is_among("as using retain") {
                return Err(self.stuck());
            } else {
                if self.is_among("nologin valid lock expire require replace") {
                    self.no_effect(self.tokens[self.at].text.to_uppercase());
                }
                self.skip();
            }
        }
        Ok(())
    }

    pub(super) fn grant(&mut self) -> Result<Done, String> {
        if !self.is_mysql {
            // Every role of the lab's postgres has all privileges already.
            while self.at < self.tokens.len() && !self.eat("to") {
                if self.eat("on database") {
                    self.known_database()?;
                } else {
                    self.skip();
                }
            }
            self.eat("group");
            return self.role().map(|_| self.skip_rest("GRANT"));
        }
        let gives_all = self.is("all");
        while !self.eat("on") && self.skip() {}
        let database = if self.eat("*") { "*".to_owned() } else { self.name()? };
        if !(gives_all && self.eat(". *")) {
            let instead = api::note!("note.sql.all-granted");
            self.note(api::not_modelled_but(api::note!("note.sql.grant"), instead));
        }
        while !self.eat("to") && self.skip() {}
        let mut users = self.users();
        let (user, known) = self.account(&users)?;
        let at = match known {
            Some(at) => at,
            // mariadb and mysql 5 make the user
            None if self.is("identified") => {
                users.push(user);
                users.len() - 1
            }
            None => return Err(self.fail(printed!("no-grantee"))),
        };
        self.user_options(&mut users[at])?;
        let grants = &mut users[at][GRANTS];
        let is_all = database == "*" || grants == "*";
        *grants = if is_all { "*".to_owned() } else { [grants, " ", &database].concat() };
        self.save_users(users).map(|()| tag("GRANT"))
    }
}

fn set_key(column: &mut Column, is_primary: bool) {
    column.key = if is_primary { "PRI" } else { or(&column.key, "UNI") }.to_owned();
    if is_primary {
        column.null = "NO".to_owned();
    }
}
