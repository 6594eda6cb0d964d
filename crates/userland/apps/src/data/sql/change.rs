//! `INSERT`, `COPY`, `UPDATE` and `DELETE`, with the checks of NULL and unique keys.

use super::Sql;
use super::expr::Scope;
use super::show::Done;
use super::table::{Cell, Column, Row, Table, decode};
use super::value::Type;
use os::printed;
use std::collections::BTreeSet;

/// A primary or unique key.
struct Key {
    columns: Vec<usize>,
    /// Its values in the rows that were checked.
    taken: BTreeSet<Row>,
}

fn keys(table: &Table) -> Vec<Key> {
    let with = |key| (0..table.columns.len()).filter(move |at| table.columns[*at].key == key);
    let all = [with("PRI").collect()].into_iter().chain(with("UNI").map(|at| vec![at]));
    let all = all.filter(|columns: &Vec<usize>| !columns.is_empty());
    all.map(|columns| Key { columns, taken: BTreeSet::new() }).collect()
}

fn shown(cells: &[Cell]) -> String {
    cells.iter().map(|cell| cell.as_deref().unwrap_or("null")).collect::<Vec<_>>().join(", ")
}

impl Sql<'_, '_, '_> {
    pub(super) fn insert(&mut self) -> Result<Done, String> {
        let ignores = self.eat("ignore")
            || self.tokens.windows(2).any(|it| it[0].is("do") && it[1].is("nothing"));
        self.expect("into")?;
        let mut table = self.table_to_add_to()?;
        let (is_listed, targets) = (self.is("("), self.targets(&table)?);
        self.expect("values")?;
        let (mut keys, mut count) = (keys(&table), 0);
        while count == 0 || self.eat(",") {
            count += 1;
            self.expect("(")?;
            let mut given = vec![None; table.columns.len()];
            let mut next = targets.iter();
            while next.len() == targets.len() || self.eat(",") {
                let too_many = || self.fail_at(self.at, printed!("too-many-values", count));
                let at = *next.next().ok_or_else(too_many)?;
                if !self.eat("default") {
                    given[at] = Some(self.value(&Table::default(), &[], &table.columns[at])?);
                }
            }
            if next.len() > 0 && (is_listed || self.is_mysql) {
                return Err(self.fail(printed!("too-few-values", count)));
            }
            self.expect(")")?;
            self.add(&mut table, &mut keys, given, ignores)?;
        }
        if self.eat("on conflict") {
            while !self.is("do") && self.skip() {}
            self.expect("do nothing")?;
        }
        let added: Vec<_> = table.rows.iter().map(|row| vec![row]).collect();
        let tag = format!("INSERT 0 {}", added.len());
        let done = match self.eat("returning") {
            true => Done::Returned(self.project(&table, &added)?, tag),
            false => Done::Tag(tag, added.len()),
        };
        self.save(table).map(|()| done)
    }

    /// `COPY … FROM stdin`, whose rows stand behind the statement.
    pub(super) fn copy(&mut self) -> Result<Done, String> {
        let mut table = self.table_to_add_to()?;
        let (mut keys, targets) = (keys(&table), self.targets(&table)?);
        self.expect("from stdin")?;
        let rows = self.source.split_once(";\n").map_or("", |(_, rows)| rows);
        for line in rows.lines().take_while(|line| *line != "\\.") {
            let mut given = vec![None; table.columns.len()];
            for (at, cell) in targets.iter().zip(decode(line)) {
                given[*at] =
                    Some(self.fitted(Type::Text.of(cell), &table.columns[*at], self.at)?);
            }
            self.add(&mut table, &mut keys, given, false)?;
        }
        let count = table.rows.len();
        self.save(table).map(|()| Done::Tag(format!("COPY {count}"), count))
    }

    /// Reads a list of columns in brackets. Without one, all columns are meant.
    pub(super) fn targets(&mut self, table: &Table) -> Result<Vec<usize>, String> {
        if !self.eat("(") {
            return Ok((0..table.columns.len()).collect());
        }
        let mut targets = Vec::new();
        while targets.is_empty() || self.eat(",") {
            targets.push(self.target(table)?);
        }
        self.expect(")").map(|()| targets)
    }

    fn target(&mut self, table: &Table) -> Result<usize, String> {
        let name = self.name()?;
        table
            .column(&name)
            .ok_or_else(|| self.fail_at(self.at - 1, printed!("no-target", name, table.name)))
    }

    fn value(&mut self, table: &Table, rows: &[&Row], column: &Column) -> Result<Cell, String> {
        let (at, value) = (self.at, self.expr(Scope(table, rows))?);
        self.fitted(value, column, at)
    }

    /// The value of a column for which a statement has none.
    pub(super) fn default(&mut self, column: &Column) -> Result<Cell, String> {
        if column.default.is_empty() {
            return Ok(None);
        }
        let value = self.stored(&column.default)?;
        self.fitted(value, column, self.at)
    }

    fn add(
        &mut self,
        table: &mut Table,
        keys: &mut [Key],
        given: Vec<Option<Cell>>,
        ignores: bool,
    ) -> Result<(), String> {
        let mut row = Vec::new();
        for (column, given) in table.columns.iter().zip(given) {
            let is_serial = !column.extra.is_empty();
            let given = given.filter(|cell| !(is_serial && self.is_mysql && cell.is_none()));
            let is_counted = is_serial && (given.is_none() || self.is_mysql);
            let cell = match given {
                Some(cell) => cell,
                None if is_serial => Some(table.serial.to_string()),
                None if self.is_mysql && column.null == "NO" && column.default.is_empty() => {
                    return Err(self.fail(printed!("no-default", column.name)));
                }
                None => self.default(column)?,
            };
            if let Some(number) =
                cell.as_ref().filter(|_| is_counted).and_then(|it| it.parse::<u32>().ok())
            {
                table.serial = table.serial.max(u64::from(number) + 1);
            }
            row.push(cell);
        }
        self.burn(1 + row.len() + table.rows.len() / 16)?;
        match self.check_nulls(table, &row).and_then(|()| self.check_keys(table, keys, &row)) {
            Ok(()) => table.rows.push(row),
            Err(_) if ignores => {}
            Err(why) => return Err(why),
        }
        Ok(())
    }

    fn check_nulls(&self, table: &Table, row: &Row) -> Result<(), String> {
        match table.columns.iter().zip(row).find(|(it, cell)| cell.is_none() && it.null == "NO") {
            Some((column, _)) => {
                Err(self.fail(printed!("null", column.name, table.name, shown(row))))
            }
            None => Ok(()),
        }
    }

    /// Checks a row against the earlier ones, and then notes its keys.
    fn check_keys(&self, table: &Table, keys: &mut [Key], row: &Row) -> Result<(), String> {
        let values = |key: &Key| -> Row { key.columns.iter().map(|at| row[*at].clone()).collect() };
        for key in keys.iter() {
            let own = values(key);
            if !own.contains(&None)
                && (key.taken.contains(&own) || table.earlier.has_like(row, &key.columns))
            {
                let names: Vec<&str> =
                    key.columns.iter().map(|at| &*table.columns[*at].name).collect();
                let is_primary = table.columns[key.columns[0]].key == "PRI";
                let name = self.run.text(match is_primary {
                    true => printed!("primary", table.name),
                    false => printed!("unique", table.name, names[0]),
                });
                return Err(self.fail(printed!("duplicate", name, names.join(", "), shown(&own))));
            }
        }
        for key in keys {
            key.taken.insert(values(key));
        }
        Ok(())
    }

    pub(super) fn check_all_keys(&self, table: &Table) -> Result<(), String> {
        let mut keys = keys(table);
        table.rows.iter().try_for_each(|row| self.check_keys(table, &mut keys, row))
    }

    pub(super) fn update(&mut self) -> Result<Done, String> {
        let mut table = self.table()?;
        self.expect("set")?;
        let start = self.at;
        self.assigned(&table, &[])?;
        let (chosen, end) = (self.chosen(&table)?, self.at);
        let chosen: Vec<usize> = (0..chosen.len()).filter(|index| chosen[*index]).collect();
        for index in &chosen {
            self.at = start;
            for (at, cell) in self.assigned(&table, &[&table.rows[*index]])? {
                table.rows[*index][at] = cell;
            }
        }
        self.at = end;
        chosen.iter().try_for_each(|index| self.check_nulls(&table, &table.rows[*index]))?;
        self.check_all_keys(&table)?;
        self.save(table).map(|()| Done::Tag(format!("UPDATE {}", chosen.len()), chosen.len()))
    }

    /// Reads `a = 1, b = 2`.
    fn assigned(&mut self, table: &Table, rows: &[&Row]) -> Result<Vec<(usize, Cell)>, String> {
        let mut cells = Vec::new();
        while cells.is_empty() || self.eat(",") {
            let at = self.target(table)?;
            self.expect("=")?;
            cells.push((at, self.value(table, rows, &table.columns[at])?));
        }
        Ok(cells)
    }

    /// `DELETE` and `TRUNCATE`.
    pub(super) fn delete(&mut self) -> Result<Done, String> {
        let truncates = self.tokens[0].is("truncate");
        if truncates {
            self.eat("table");
        } else {
            self.expect("from")?;
        }
        let mut table = self.table()?;
        let (before, mut chosen) = (table.rows.len(), self.chosen(&table)?.into_iter());
        table.rows.retain(|_| chosen.next() == Some(false));
        if truncates && (self.is_mysql || self.eat("restart identity")) {
            table.serial = 1;
        }
        let count = before - table.rows.len();
        let done = match truncates {
            true => Done::Tag("TRUNCATE TABLE".to_owned(), 0),
            false => Done::Tag(format!("DELETE {count}"), count),
        };
        self.save(table).map(|()| done)
    }
}
