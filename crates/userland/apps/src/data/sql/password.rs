//! A new password in MySQL and MariaDB: `ALTER USER`, `SET PASSWORD` and `mysqladmin password`.

use super::show::Done;
use super::{GRANTS, HOST, NAME, PASSWORD, Sql};
use crate::data::lex::Class;
use os::printed;

/// The lengths of an old and of a present hash of a password.
const HASH_LENGTHS: [usize; 2] = [16, 41];

impl Sql<'_, '_, '_> {
    /// Reads the accounts of `ALTER USER`, each with its options.
    pub(super) fn alter_accounts(&mut self) -> Result<Done, String> {
        let (is_lenient, mut users) = (self.eat("if exists"), self.users());
        loop {
            let (name, host) = self.altered_account()?;
            match users.iter_mut().find(|user| user[NAME] == name && user[HOST] == host) {
                Some(user) => self.user_options(user)?,
                None if is_lenient => self.user_options(&mut Default::default())?,
                None => return Err(self.fail(printed!("no-user", name, host, "ALTER"))),
            }
            if !self.eat(",") {
                break;
            }
        }
        self.save_users(users)?;
        Ok(Done::Tag("ALTER USER".to_owned(), 0))
    }

    /// Reads a name and a host. MySQL, unlike MariaDB, lets everybody change their own password.
    fn altered_account(&mut self) -> Result<(String, String), String> {
        let own = (self.user[NAME].clone(), self.user[HOST].clone());
        let is_mariadb = self.run.edition == "mariadb";
        let means_own = self.eat_current_user() || !is_mariadb && self.eat("user ( )");
        let account = if means_own { own.clone() } else { self.account_name()? };
        if self.user[GRANTS] != "*" && (is_mariadb || account != own || !self.is("identified")) {
            return Err(self.fail(printed!("no-privilege")));
        }
        Ok(account)
    }

    fn eat_current_user(&mut self) -> bool {
        self.eat("current_user ( )") || self.eat("current_user")
    }

    /// `mysqladmin password` changes only the account that has logged in.
    pub(super) fn admin_password(&mut self) -> Result<Done, String> {
        if self.run.edition == "mariadb" && self.user[GRANTS] != "*" {
            return Err(self.run.text(printed!("logging-stays")));
        }
        let mut users = self.users();
        if let Some(user) = users.iter_mut().find(|user| **user == self.user) {
            self.setting("new-password").clone_into(&mut user[PASSWORD]);
        }
        self.save_users(users)?;
        Ok(Done::Lines(String::new()))
    }

    /// Reads `[FOR account] = PASSWORD('text')`. Without the function MariaDB wants a hash, and
    /// MySQL 8 has no such function.
    pub(super) fn set_password(&mut self) -> Result<Done, String> {
        let (mut name, mut host) = (self.user[NAME].clone(), self.user[HOST].clone());
        if self.eat("for") && !self.eat_current_user() {
            (name, host) = self.account_name()?;
        }
        self.expect("=")?;
        if self.is("old_password") {
            return Err(self.stuck());
        }
        let has_function = !self.run.edition.is_empty() && self.eat("password (");
        let is_plain = has_function || self.run.edition != "mariadb";
        let password = self.quoted_text()?;
        if has_function {
            self.expect(")")?;
        } else if !is_plain && HASH_LENGTHS.contains(&password.len()) {
            // The lab keeps passwords as they are, so it has no use for a hash.
            return Err(self.stuck_at(self.at - 1));
        }
        self.expect_end()?;
        if name != self.user[NAME] || host != self.user[HOST] {
            self.check_use("mysql")?;
        }
        let mut users = self.users();
        let Some(user) = users.iter_mut().find(|user| user[NAME] == name && user[HOST] == host)
        else {
            return Err(self.fail(printed!("no-user-row")));
        };
        if !is_plain && !password.is_empty() {
            return Err(self.fail(printed!("no-hash")));
        }
        user[PASSWORD] = password;
        self.save_users(users)?;
        Ok(Done::Tag("SET".to_owned(), 0))
    }

    fn quoted_text(&mut self) -> Result<String, String> {
        if self.tokens.get(self.at).is_some_and(|token| token.class != Class::Text) {
            return Err(self.fail_at(self.at, printed!("syntax", self.near(self.at))));
        }
        self.name()
    }
}
