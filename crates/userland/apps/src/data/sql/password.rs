//! MariaDB's `SET PASSWORD`.

use super::show::Done;
use super::{HOST, NAME, PASSWORD, Sql};
use crate::data::lex::Class;
use os::printed;

/// The lengths of an old and of a present hash of a password.
const HASH_LENGTHS: [usize; 2] = [16, 41];

impl Sql<'_, '_, '_> {
    /// Reads `[FOR account] = PASSWORD('text')`. Without the function, the text must be a hash.
    pub(super) fn set_password(&mut self) -> Result<Done, String> {
        let (mut name, mut host) = (self.user[NAME].clone(), self.user[HOST].clone());
        if self.eat("for") && !self.eat("current_user ( )") && !self.eat("current_user") {
            (name, host) = self.account_name()?;
        }
        self.expect("=")?;
        if self.is("old_password") {
            return Err(self.stuck());
        }
        let is_plain = self.eat("password (");
        let password = self.quoted_text()?;
        if is_plain {
            self.expect(")")?;
        } else if HASH_LENGTHS.contains(&password.len()) {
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
