//! Tables and users as files of the data directory.
//!
//! A file has a row on each line, in the text form of postgres's `COPY`. A table's file begins with
//! its next serial number and its numbers of columns and of rows, and then a row for each column.

use super::{COLUMN_LIMIT, GRANTS, SIZE_LIMIT, Sql};
use crate::data::lex::unescaped;
use os::Errno;
use os::printed;

pub(super) const USERS: &str = "users.rows";
const ENDING: &str = ".rows";
const ROW_LIMIT: usize = 2000;

/// A value as text; `None` is NULL.
pub(super) type Cell = Option<String>;
pub(super) type Row = Vec<Cell>;

/// In the words of mysql's `DESCRIBE`.
#[derive(Clone, Default)]
pub(super) struct Column {
    pub(super) name: String,
    pub(super) kind: String,
    /// `YES` or `NO`.
    pub(super) null: String,
    /// `PRI`, `UNI` or empty.
    pub(super) key: String,
    /// The source of an expression.
    pub(super) default: String,
    /// `auto_increment` or empty.
    pub(super) extra: String,
}

#[derive(Default)]
pub(super) struct Table {
    pub(super) name: String,
    pub(super) database: String,
    pub(super) serial: u64,
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<Row>,
    /// Rows before those, which stay as they are in the file. A statement that only adds rows
    /// would spend most of its time on decoding and encoding them.
    pub(super) earlier: Lines,
}

/// Encoded rows.
#[derive(Default)]
pub(super) struct Lines {
    /// Empty, or the lines with one more line end before the first.
    text: String,
    count: usize,
}

impl Lines {
    /// Whether a row has the same values as this one in these columns.
    pub(super) fn has_like(&self, row: &Row, key: &[usize]) -> bool {
        let Some(&first) = key.first() else { return false };
        let end = first + key.iter().zip(first..).take_while(|(at, next)| *at == next).count();
        let cells = encode(&[row[first..end].to_vec()]);
        let edge = |is_outer| if is_outer { "\n" } else { "\t" };
        let wanted =
            [edge(first == 0), cells.trim_end_matches('\n'), edge(end == row.len())].concat();
        // The plain search is much faster than the one that tells places, and mostly finds nothing.
        self.text.contains(&wanted)
            && self.text.match_indices(&wanted).any(|(at, _)| {
                let start = self.text[..=at].rfind('\n').map_or(0, |end| end + 1);
                let other = decode(self.text[start..].lines().next().unwrap_or_default());
                key.iter().all(|at| other.get(*at) == row.get(*at))
            })
    }
}

impl Column {
    pub(super) fn row(&self) -> Row {
        row(&[&self.name, &self.kind, &self.null, &self.key, &self.default, &self.extra])
    }

    pub(super) fn is_integer(&self) -> bool {
        self.kind.split(['(', ' ']).next().is_some_and(|it| it.ends_with("int") && it != "point")
            || self.kind == "integer"
    }

    /// The numbers in the brackets of its type.
    pub(super) fn sizes(&self) -> Vec<u16> {
        let sizes = self.kind.split(['(', ')']).nth(1).unwrap_or_default();
        sizes.split(',').flat_map(|size| size.trim().parse()).collect()
    }

    /// The values of a column of integers.
    pub(super) fn range(&self) -> std::ops::Range<i128> {
        let widths = [("tiny", 8), ("small", 16), ("medium", 24), ("big", 64)];
        let bits = widths.iter().find(|it| self.kind.starts_with(it.0)).map_or(32, |it| it.1);
        let half = 1_i128 << (bits - 1);
        if self.kind.contains("unsigned") { 0..2 * half } else { -half..half }
    }

    pub(super) fn is_number(&self) -> bool {
        let kinds = ["numeric", "decimal", "real", "double", "float"];
        self.is_integer() || kinds.iter().any(|kind| self.kind.starts_with(kind))
    }
}

impl Table {
    pub(super) fn column(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.name.eq_ignore_ascii_case(name))
    }

    fn with_all_rows(mut self) -> Self {
        let Lines { text, .. } = std::mem::take(&mut self.earlier);
        let rows = text.lines().skip(1).take(ROW_LIMIT).map(decode);
        self.rows = rows.filter(|row| row.len() == self.columns.len()).collect();
        self
    }
}

pub(super) fn row(texts: &[&str]) -> Row {
    texts.iter().map(|text| Some((*text).to_owned())).collect()
}

/// The first cells of a row as texts.
pub(super) fn texts<const N: usize>(row: Row) -> [String; N] {
    let mut cells = row.into_iter();
    std::array::from_fn(|_| cells.next().flatten().unwrap_or_default())
}

/// Whether a database or a table can have a file of that name.
pub(super) fn is_name(name: &str) -> bool {
    !name.is_empty() && !name.starts_with('.') && !name.contains('/') && name.len() <= 64
}

pub(super) fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace('\t', "\\t").replace('\n', "\\n").replace('\r', "\\r")
}

pub(super) fn encode(rows: &[Row]) -> String {
    let mut out = String::new();
    for row in rows {
        let cells = row.iter().map(|cell| cell.as_deref().map_or("\\N".to_owned(), escaped));
        out += &(cells.collect::<Vec<_>>().join("\t") + "\n");
    }
    out
}

pub(super) fn decode(line: &str) -> Row {
    let cell = |text: &str| {
        let (mut chars, mut out) = (text.chars(), String::new());
        while let Some(c) = chars.next() {
            out.extend(if c == '\\' { chars.next().map(unescaped) } else { Some(c) });
        }
        (text != "\\N").then_some(out)
    };
    line.split('\t').map(cell).collect()
}

/// The rows of `TABLE` or `DATABASE.TABLE` in those databases of a folder that count.
pub(in crate::data) fn rows(
    files: &os::FileTree,
    folder: &str,
    name: &str,
    counts: &dyn Fn(&str) -> bool,
) -> Option<String> {
    let (named, table) = name.split_once('.').map_or((None, name), |it| (Some(it.0), it.1));
    let of = |database: &String| {
        let path = os::absolute("/", &format!("{folder}/{database}/{table}{ENDING}"));
        let text = String::from_utf8_lossy(&files.read(&path).ok()?).into_owned();
        let [_, width] = texts(decode(text.lines().next()?));
        let cells = |line| decode(line).into_iter().map(Option::unwrap_or_default);
        let rows = text.lines().skip(1 + width.parse::<usize>().ok()?);
        Some(rows.map(|line| cells(line).collect::<Vec<_>>().join("|")).collect::<Vec<_>>())
    };
    let databases = files.list(&os::absolute("/", folder)).ok()?;
    let wanted = databases.iter().filter(|it| named.is_none_or(|own| own == *it) && counts(it));
    let found: Vec<_> = wanted.filter_map(of).collect();
    (!found.is_empty()).then(|| found.concat().join("\n"))
}

impl Sql<'_, '_, '_> {
    /// The path of something in the data directory.
    pub(super) fn file(&self, name: &str) -> String {
        self.run.path(&[self.server.config.get("dir"), name].join("/"))
    }

    pub(super) fn database_path(&self, database: &str) -> String {
        self.file(&[self.run.raw(printed!("databases")), database].join("/"))
    }

    pub(super) fn table_path(&self, database: &str, name: &str) -> String {
        [&self.database_path(database), "/", name, ENDING].concat()
    }

    pub(super) fn databases(&self) -> Vec<String> {
        let folder = self.database_path("");
        let mut names = self.run.cx.files.list(&folder).unwrap_or_default();
        names.retain(|name| {
            self.run.cx.files.is_dir(&[folder.as_str(), name].join("/")) && self.may_use(name)
        });
        names
    }

    pub(super) fn tables(&self, database: &str) -> Vec<String> {
        let names = self.run.cx.files.list(&self.database_path(database)).unwrap_or_default();
        names.iter().filter_map(|name| Some(name.strip_suffix(ENDING)?.to_owned())).collect()
    }

    pub(super) fn users(&self) -> Vec<[String; GRANTS + 1]> {
        let text = self.run.read(&self.file(USERS)).unwrap_or_default();
        text.lines().map(|line| texts(decode(line))).collect()
    }

    pub(super) fn save_users(&mut self, users: Vec<[String; GRANTS + 1]>) -> Result<(), String> {
        let rows: Vec<Row> = users.into_iter().map(|user| user.map(Some).to_vec()).collect();
        self.store(&self.file(USERS), &encode(&rows), rows.len())
    }

    pub(super) fn store(&mut self, path: &str, text: &str, rows: usize) -> Result<(), String> {
        if text.len() > SIZE_LIMIT || rows > ROW_LIMIT {
            return Err(self.unmodelled(api::note!("note.sql.rows")));
        }
        let written = self.run.write(path, text);
        self.on_disk(written)
    }

    pub(super) fn on_disk(&self, result: Result<(), Errno>) -> Result<(), String> {
        result.map_err(|why| self.fail(printed!("disk", why.text())))
    }

    /// Reads the name of a table, with its database or schema before it. The table is not loaded.
    pub(super) fn table_name(&mut self) -> Result<Table, String> {
        let (mut database, mut name) = (self.database.clone(), self.name()?);
        if self.eat(".") {
            let first = std::mem::replace(&mut name, self.name()?);
            if first.ends_with("_schema") {
                return Err(self.unmodelled(&first));
            } else if self.is_mysql {
                database = first;
            }
        }
        if database.is_empty() {
            return Err(self.fail(printed!("none-selected")));
        } else if !is_name(&name) || !is_name(&database) {
            return Err(self.stuck_at(self.at - 1));
        }
        self.check_use(&database)?;
        Ok(Table { name, database, serial: 1, ..Table::default() })
    }

    /// Reads the name of a table and loads it.
    pub(super) fn table(&mut self) -> Result<Table, String> {
        self.table_to_add_to().map(Table::with_all_rows)
    }

    /// The same, but its rows stay in [`Table::earlier`].
    pub(super) fn table_to_add_to(&mut self) -> Result<Table, String> {
        let (at, table) = (self.at, self.table_name()?);
        let loaded = self.open(&table.database, &table.name);
        loaded.ok_or_else(|| self.fail_at(at, printed!("no-table", table.name, table.database)))
    }

    pub(super) fn load(&self, database: &str, name: &str) -> Option<Table> {
        self.open(database, name).map(Table::with_all_rows)
    }

    fn open(&self, database: &str, name: &str) -> Option<Table> {
        let mut text = self.run.read(&self.table_path(database, name)).ok()?;
        let [serial, width, count] = texts(decode(text.lines().next()?));
        let width: usize = width.parse().ok().filter(|width| *width <= COLUMN_LIMIT)?;
        let (end, _) = text.match_indices('\n').nth(width)?;
        let earlier = Lines { text: text.split_off(end), count: count.parse::<u16>().ok()?.into() };
        let column = |[name, kind, null, key, default, extra]: [String; 6]| Column {
            name,
            kind,
            null,
            key,
            default,
            extra,
        };
        let columns = text.lines().skip(1).map(decode).map(texts).map(column).collect();
        let (name, database) = (name.to_owned(), database.to_owned());
        Some(Table {
            name,
            database,
            serial: serial.parse().ok()?,
            columns,
            rows: Vec::new(),
            earlier,
        })
    }

    pub(super) fn save(&mut self, table: Table) -> Result<(), String> {
        self.expect_end()?;
        let count = table.earlier.count + table.rows.len();
        let numbers = [table.serial, table.columns.len() as u64, count as u64];
        let mut head = vec![numbers.map(|number| Some(number.to_string())).to_vec()];
        head.extend(table.columns.iter().map(Column::row));
        let earlier = table.earlier.text.get(1..).unwrap_or_default();
        let text = [&encode(&head), earlier, &encode(&table.rows)].concat();
        self.store(&self.table_path(&table.database, &table.name), &text, count)
    }
}
