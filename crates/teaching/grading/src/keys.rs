//! The kinds of keys by which a student can be found in Moodle.

/// The field of a Moodle account that a key looks like.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyKind {
    Email,
    Number,
    /// Moodle gives it to a SCORM package as the student's id.
    Username,
}

impl KeyKind {
    pub(crate) const ALL: [Self; 3] = [Self::Email, Self::Number, Self::Username];

    /// None for a text that is no key, such as "não sei" or half an e-mail.
    pub(crate) fn of(key: &str) -> Option<Self> {
        if !key.starts_with(|sign: char| sign.is_ascii_alphanumeric() || sign == '_') {
            return None;
        }
        if let Some((user, host)) = key.split_once('@') {
            let is_host = host.contains('.') && host.split('.').all(|part| is_made_of(part, "-"));
            return (is_host && is_made_of(user, "-._+'")).then_some(Self::Email);
        }
        let digits = key.chars().filter(char::is_ascii_digit).count();
        if digits > key.chars().filter(char::is_ascii_alphabetic).count() {
            return is_made_of(key, "-._/").then_some(Self::Number);
        }
        is_made_of(key, "-._").then_some(Self::Username)
    }
}

/// Whether a text has something, and only letters, digits and these signs.
fn is_made_of(text: &str, signs: &str) -> bool {
    !text.is_empty()
        && text.chars().all(|sign| sign.is_ascii_alphanumeric() || signs.contains(sign))
}
