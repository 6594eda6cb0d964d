//! The reader of `images.txt`, whose first lines say what a row holds.

const TABLE: &str = include_str!("images.txt");

/// The fields that a row begins with. They have no key there.
const LEADING: [&str; 5] = ["names", "on", "tags", "ports", "start"];

/// A row of the table.
#[derive(Clone)]
pub(super) struct Row {
    line: &'static str,
    /// The lines behind it. The first ones may be those of its variants.
    rest: std::str::Lines<'static>,
}

pub(super) fn rows() -> impl Iterator<Item = Row> {
    let mut rest = TABLE.lines();
    std::iter::from_fn(move || {
        let line = rest.find(|line| line.starts_with(|c: char| c.is_ascii_alphanumeric()))?;
        Some(Row { line, rest: rest.clone() })
    })
}

/// The value of `key` among fields that begin with their keys.
fn keyed(line: &'static str, leading: usize, key: &str) -> Option<&'static str> {
    line.split(" | ").skip(leading).find_map(|field| field.strip_prefix(key)?.strip_prefix(' '))
}

impl Row {
    /// A field as it is without variants; empty if the row does not have it.
    pub(super) fn field(&self, key: &str) -> &'static str {
        match LEADING.iter().position(|leading| *leading == key) {
            Some(at) => self.line.split(" | ").nth(at),
            None => keyed(self.line, LEADING.len(), key),
        }
        .unwrap_or_default()
    }

    /// A field of the variant whose words a tag `has`.
    pub(super) fn field_of(&self, has: &dyn Fn(&str) -> bool, key: &str) -> &'static str {
        let lines = self.rest.clone().map_while(|line| line.strip_prefix('+'));
        let mut named = lines.filter(|line| line.split(' ').take_while(|it| *it != "|").any(has));
        named.find_map(|line| keyed(line, 1, key)).unwrap_or_else(|| self.field(key))
    }

    /// Its repositories as people write them: `nginx`, `prom/prometheus`, `quay.io/minio/minio`.
    pub(super) fn names(&self) -> std::str::Split<'static, char> {
        self.field("names").split(' ')
    }
}
