//! The rule that says whether a mount holds data that can be lost.

use crate::read::stated::Statement;
use lab::Writers;

/// What a mount is to its service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    NothingToLose,
    /// Nobody has said what lies there.
    Unknown,
    /// It holds data that most people keep, and some do not.
    UsuallyKept,
    /// It holds data that must not be lost.
    Data(Writers),
    /// It is the lasting mount around the server's own data.
    Home(Writers),
}

/// What the file, the person and the image's row say of one mount.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    pub(super) stated: Vec<Statement>,
    /// It cannot be written, or lies in memory.
    pub(super) keeps_nothing: bool,
    /// Its files outlast the container.
    pub(super) is_lasting: bool,
    /// The image's own server runs, so the row applies.
    pub(super) serves: bool,
    /// It is a file of the person's repository.
    pub(super) is_given: bool,
    /// It is a path that every machine has, such as `/proc`.
    pub(super) is_of_machine: bool,
    /// The row says that nothing at its target is worth keeping.
    pub(super) is_disposable: bool,
    pub(super) held: Option<Held>,
    /// It is a folder within the server's data, which take so many writers.
    pub(super) part_of: Option<Writers>,
}

/// The server's data that end up in a mount.
#[derive(Clone, Copy, Debug)]
pub(super) struct Held {
    pub(super) writers: Writers,
    pub(super) needs_volume: bool,
    pub(super) is_disposable: bool,
    /// A folder within them has a lasting mount.
    pub(super) has_mounted_part: bool,
    /// A lasting mount holds other data of this server.
    pub(super) other_data_are_kept: bool,
    /// The service has a volume for which the row knows no harmless use.
    pub(super) has_stray_volume: bool,
}

pub(super) fn of(mount: &Evidence) -> Role {
    if mount.keeps_nothing || mount.stated.contains(&Statement::Cache) {
        return Role::NothingToLose;
    }
    if mount.stated.contains(&Statement::OneWriter) {
        return Role::Data(Writers::One);
    }
    let role = by_image(mount);
    // `data` says nothing of writers, so it must not take a database's limit away.
    if mount.stated.contains(&Statement::Data) && !matches!(role, Role::Home(_)) {
        return Role::Data(Writers::Many);
    }
    role
}

fn by_image(mount: &Evidence) -> Role {
    let Some(held) = mount.held else { return beside_the_data(mount) };
    if !mount.serves {
        return Role::Unknown;
    }
    if mount.is_lasting { Role::Home(held.writers) } else { without_volume(held) }
}

/// The role of a server's data that go with their container.
fn without_volume(held: Held) -> Role {
    // A mount of one part, such as the uploads, means that the rest may be lost.
    if held.writers == Writers::Many && held.has_mounted_part {
        return Role::Unknown;
    }
    if held.needs_volume {
        return Role::Data(held.writers);
    }
    if held.other_data_are_kept {
        return Role::Unknown;
    }
    // A volume that holds nothing known may have been meant for these data.
    if held.has_stray_volume || !held.is_disposable { Role::UsuallyKept } else { Role::Unknown }
}

/// The role of a mount that is not around any data of the server.
fn beside_the_data(mount: &Evidence) -> Role {
    if mount.is_given || mount.is_of_machine {
        return Role::NothingToLose;
    }
    if !mount.serves {
        return Role::Unknown;
    }
    if mount.is_disposable {
        return Role::NothingToLose;
    }
    mount.part_of.filter(|_| mount.is_lasting).map_or(Role::Unknown, Role::Data)
}

#[cfg(test)]
mod tests {
    use super::*;
    use Role::*;
    use Writers::*;

    const DATABASE: Held = Held {
        writers: One,
        needs_volume: true,
        is_disposable: false,
        has_mounted_part: false,
        other_data_are_kept: false,
        has_stray_volume: false,
    };

    fn volume() -> Evidence {
        Evidence { is_lasting: true, serves: true, ..Evidence::default() }
    }

    fn home() -> Evidence {
        Evidence { held: Some(DATABASE), ..volume() }
    }

    #[test]
    fn statements_and_the_row_decide_what_a_mount_is() {
        for (seen, wanted) in [
            (volume(), Unknown),
            (home(), Home(One)),
            (Evidence { is_lasting: false, ..home() }, Data(One)),
            (Evidence { serves: false, ..home() }, Unknown),
            (Evidence { keeps_nothing: true, ..home() }, NothingToLose),
            (Evidence { stated: vec![Statement::Cache], ..home() }, NothingToLose),
            (Evidence { stated: vec![Statement::Data], ..home() }, Home(One)),
            (Evidence { stated: vec![Statement::Data], ..volume() }, Data(Many)),
            (Evidence { stated: vec![Statement::OneWriter], ..volume() }, Data(One)),
            (Evidence { is_given: true, ..volume() }, NothingToLose),
            (Evidence { is_of_machine: true, ..volume() }, NothingToLose),
            (Evidence { is_disposable: true, ..volume() }, NothingToLose),
            (Evidence { is_disposable: true, serves: false, ..volume() }, Unknown),
            (Evidence { part_of: Some(Many), ..volume() }, Data(Many)),
            (Evidence { part_of: Some(Many), is_lasting: false, ..volume() }, Unknown),
        ] {
            assert_eq!(of(&seen), wanted, "{seen:?}");
        }
    }

    #[test]
    fn data_without_a_volume_are_lost_unless_that_seems_meant() {
        let optional = Held { needs_volume: false, ..DATABASE };
        for (seen, wanted) in [
            (Held { has_mounted_part: true, ..DATABASE }, Data(One)),
            (Held { has_mounted_part: true, writers: Many, ..DATABASE }, Unknown),
            (optional, UsuallyKept),
            (Held { other_data_are_kept: true, ..optional }, Unknown),
            (Held { is_disposable: true, ..optional }, Unknown),
            (Held { is_disposable: true, has_stray_volume: true, ..optional }, UsuallyKept),
        ] {
            assert_eq!(without_volume(seen), wanted, "{seen:?}");
        }
    }
}
