//! Tables and users as files of the data directory.
//!
//! A file has a row on each line, in the text form of postgres's `COPY`. A table's file begins with
//! its next serial number and its number of columns, and then a row for each column.

use super::{GRANTS, SIZE_LIMIT, Sql};
use crate::data::lex::unescaped;
use sh::Errno;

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
}

impl Column {
    pub(super) fn row(&self) -> Row {
        row(&[&self.name, &self.kind, &self.null, &self.key, &self.default, &self.extra])
    }

    pub(super) fn is_integer(&self) -> bool {
        self.kind.split(['(', ' ']).next().is_some_and(|it| it.ends_with("int") && it != "point")
            || self.kind == "integer"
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
}

pub(super) fn row(texts: &[&str]) -> Row {
    texts.iter().map(|text| Some((*text).to_owned())).collect()
}

/// The first cells of a row as texts.
fn texts<const N: usize>(row: Row) -> [String; N] {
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

impl Sql<'_, '_, '_> {
    /// The path of something in the data directory.
    pub(super) fn file(&self, name: &str) -> String {
        self.run.path(&[self.server.config.get("dir"), name].join("/"))
    }

    pub(super) fn database_path(&self, database: &str) -> String {
        self.file(&[self.run.raw("databases"), database].join("/"))
    }

    pub(super) fn table_path(&self, database: &str, name: &str) -> String {
        [&self.database_path(database), "/", name, ENDING].concat()
    }

    pub(super) fn databases(&self) -> Vec<String> {
        let mut names = self.run.cx.files.list(&self.database_path("")).unwrap_or_default();
        names.retain(|name| {
            self.run.cx.files.is_dir(&self.database_path(name)) && self.may_use(name)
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
        self.store(&self.file(USERS), &rows)
    }

    fn store(&mut self, path: &str, rows: &[Row]) -> Result<(), String> {
        let text = encode(rows);
        if text.len() > SIZE_LIMIT || rows.len() > ROW_LIMIT {
            return Err(self.unmodelled("tabela de mais de 2000 linhas ou 256 kB"));
        }
        let written = self.run.write(path, &text);
        self.on_disk(written)
    }

    pub(super) fn on_disk(&self, result: Result<(), Errno>) -> Result<(), String> {
        result.map_err(|why| self.fail("disk", &[why.text()]))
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
            return Err(self.fail("none-selected", &[]));
        } else if !is_name(&name) || !is_name(&database) {
            return Err(self.stuck_at(self.at - 1));
        }
        self.check_use(&database)?;
        Ok(Table { name, database, serial: 1, ..Table::default() })
    }

    /// Reads the name of a table and loads it.
    pub(super) fn table(&mut self) -> Result<Table, String> {
        let (at, table) = (self.at, self.table_name()?);
        let loaded = self.load(&table.database, &table.name);
        loaded.ok_or_else(|| self.fail_at(at, "no-table", &[&table.name, &table.database]))
    }

    pub(super) fn load(&self, database: &str, name: &str) -> Option<Table> {
        let text = self.run.read(&self.table_path(database, name)).ok()?;
        let mut rows = text.lines().map(decode).take(ROW_LIMIT);
        let [serial, width] = texts(rows.next()?);
        let column = |[name, kind, null, key, default, extra]: [String; 6]| Column {
            name,
            kind,
            null,
            key,
            default,
            extra,
        };
        let columns: Vec<_> =
            rows.by_ref().take(width.parse().ok()?).map(texts).map(column).collect();
        let rows = rows.filter(|row| row.len() == columns.len()).collect();
        let (name, database) = (name.to_owned(), database.to_owned());
        Some(Table { name, database, serial: serial.parse().ok()?, columns, rows })
    }

    pub(super) fn save(&mut self, table: Table) -> Result<(), String> {
        if self.at < self.tokens.len() {
            return Err(self.stuck());
        }
        let mut rows = vec![row(&[&table.serial.to_string(), &table.columns.len().to_string()])];
        rows.extend(table.columns.iter().map(Column::row).chain(table.rows));
        self.store(&self.table_path(&table.database, &table.name), &rows)
    }
}
