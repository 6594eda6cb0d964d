//! The programs and folders that the software of languages brings.

use super::{minor, read};
use crate::program::put;
use Part::{Alias, Entry, Folder, Java, Program, With};
use api::Timestamp;
use os::FileTree;

/// A part of some software. `MINOR` in a path stands for the first two numbers of the version.
enum Part {
    /// A program that has the name of its file.
    Program(&'static str),
    /// A file, and the program that it is.
    Alias(&'static str, &'static str),
    /// An entry script, and the command that it puts before options.
    Entry(&'static str, &'static str),
    Folder(&'static str),
    /// Other software, in the same version.
    With(&'static str),
    /// Java in its usual version, unless one is there.
    Java,
}

/// Name, usual version and parts.
#[rustfmt::skip] // one part a line would fill pages
const SOFTWARE: &[(&str, &str, &[Part])] = &[
    ("python", "3.12.8", &[
        Program("/usr/local/bin/python"), Alias("/usr/local/bin/python3", "python"),
        Alias("/usr/local/bin/pythonMINOR", "python"), Program("/usr/local/bin/pip"),
        Alias("/usr/local/bin/pip3", "pip"), Folder("/usr/local/lib/pythonMINOR/site-packages"),
    ]),
    ("node", "22.12.0", &[
        Entry("/usr/local/bin/docker-entrypoint.sh", "node"), Program("/usr/local/bin/node"),
        Alias("/usr/local/bin/nodejs", "node"), Program("/usr/local/bin/npm"),
        Program("/usr/local/bin/npx"), Program("/usr/local/bin/yarn"),
        Folder("/usr/local/lib/node_modules"), Folder("/home/node"),
    ]),
    ("php", "8.3.14", &[
        Entry("/usr/local/bin/docker-php-entrypoint", "php"),
        Program("/usr/local/bin/docker-php-ext-configure"),
        Program("/usr/local/bin/docker-php-ext-enable"),
        Program("/usr/local/bin/docker-php-ext-install"), Program("/usr/local/bin/pecl"),
        Program("/usr/local/bin/php"), Program("/usr/local/sbin/php-fpm"),
        Folder("/usr/local/etc/php/conf.d"), Folder("/var/www/html"),
    ]),
    ("php-apache", "8.3.14", &[
        With("php"), Entry("/usr/local/bin/docker-php-entrypoint", "apache2-foreground"),
        Program("/usr/local/bin/apache2-foreground"), Program("/usr/sbin/a2enmod"),
        Folder("/etc/apache2/sites-available"),
    ]),
    ("ruby", "3.3.6", &[
        Program("/usr/local/bin/bundle"), Program("/usr/local/bin/gem"),
        Program("/usr/local/bin/irb"), Program("/usr/local/bin/ruby"), Folder("/usr/local/bundle"),
    ]),
    ("golang", "1.23.4", &[
        Program("/usr/local/go/bin/go"), Program("/usr/bin/go"), Folder("/go/bin"),
        Folder("/go/src"),
    ]),
    ("java", "21.0.5", &[
        Program("/usr/bin/java"), Program("/usr/bin/javac"), Program("/usr/bin/jshell"),
    ]),
    ("maven", "3.9.9", &[
        Java, Program("/usr/bin/mvn"),
    ]),
    ("gradle", "8.11.1", &[
        Java, Program("/usr/bin/gradle"), Folder("/home/gradle"),
    ]),
    ("dotnet", "8.0.404", &[
        Program("/usr/bin/dotnet"),
    ]),
    ("gcc", "14.2.0", &[
        Program("/usr/bin/gcc"), Alias("/usr/bin/cc", "gcc"), Alias("/usr/bin/g++", "gcc"),
    ]),
    ("make", "4.3", &[
        Program("/usr/bin/make"),
    ]),
];

/// Software, with the entry point and command of its image, and the environment that matters:
///
/// - `python`: none, `python3`
/// - `node`: `docker-entrypoint.sh`, `node`
/// - `php`: `docker-php-entrypoint`, `php -a` or `php-fpm`
/// - `php-apache`: `docker-php-entrypoint`, `apache2-foreground`, in `/var/www/html`
/// - `ruby`: none, `irb`
/// - `golang`: none, a shell, in `/go`; `/go/bin` and `/usr/local/go/bin` are in `PATH`
/// - `java`: none, `jshell`; `maven`: none, `mvn`; `gradle`: none, `gradle`
/// - `dotnet`: none, a shell
/// - `gcc`: none, a shell
pub(crate) fn install(software: &str, version: &str, tree: &mut FileTree) -> bool {
    let Some((_, usual, parts)) = SOFTWARE.iter().find(|row| row.0 == software) else {
        return false;
    };
    let version = if version.is_empty() { usual } else { version };
    let whole = |path: &str| path.replace("MINOR", minor(version));
    for part in *parts {
        match part {
            Program(path) => put(tree, path, &format!("lang {} {version}", read::stem(path))),
            Alias(path, name) => put(tree, &whole(path), &format!("lang {name} {version}")),
            Entry(path, command) => put(tree, path, &format!("entry {command}")),
            Folder(path) => _ = tree.mkdir_all(&whole(path), Timestamp(0)),
            With(other) => _ = install(other, version, tree),
            Java => _ = tree.exists("/usr/bin/java") || install("java", "", tree),
        }
    }
    true
}
