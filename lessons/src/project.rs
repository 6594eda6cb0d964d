//! Where this build of the project lives. Every link to it comes from one setting.
//!
//! The setting is the variable `ENXAME_REPOSITORY` at the time of the build, as `OWNER/NAME` on
//! GitHub. The workflows set it. A build without it knows no address, and so links to none.

/// The version of this build.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The key of the [`commit`] in a published catalogue.
pub const COMMIT_KEY: &str = "commit";

/// The commit of this build, if its files came from git. Like the lessons, it stands only in a
/// native release build, so that a new commit compiles nothing.
#[must_use]
pub fn commit() -> Option<String> {
    if locale::FETCHED {
        return locale::find(locale::Language::reader(), COMMIT_KEY).map(str::to_owned);
    }
    if cfg!(inside) {
        return option_env!("ENXAME_COMMIT").map(str::to_owned);
    }
    crate::commit::of(env!("CARGO_MANIFEST_DIR").as_ref())
}

/// The repository, as `OWNER/NAME`.
#[must_use]
pub fn repository() -> Option<&'static str> {
    option_env!("ENXAME_REPOSITORY").filter(|it| it.contains('/'))
}

/// The address of a page of the repository, such as `issues/new`.
#[must_use]
pub fn link(path: &str) -> Option<String> {
    Some(["https://github.com/", repository()?, "/", path].concat())
}

/// The address at which GitHub Pages serves the laboratory, with a slash at its end.
#[must_use]
pub fn site() -> Option<String> {
    site_of(repository()?)
}

fn site_of(repository: &str) -> Option<String> {
    let (owner, name) = repository.split_once('/')?;
    let host = format!("{}.github.io", owner.to_ascii_lowercase());
    Some(match name.eq_ignore_ascii_case(&host) {
        true => format!("https://{host}/"),
        false => format!("https://{host}/{name}/"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repository_with_its_owners_host_as_name_is_served_at_the_top() {
        assert_eq!(site_of("Escola/enxame").unwrap(), "https://escola.github.io/enxame/");
        assert_eq!(site_of("Escola/escola.github.io").unwrap(), "https://escola.github.io/");
    }
}
