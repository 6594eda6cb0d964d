//! `SELECT` from one table, with `WHERE`, `GROUP BY`, `ORDER BY` and `LIMIT`.

use super::expr::{AGGREGATES, Scope};
use super::show::Rows;
use super::table::{Column, Row, Table, row};
use super::value::{Type, Value};
use super::{COLUMN_LIMIT, HOST, NAME, Sql};
use crate::data::lex::Class;
use std::cmp::Ordering;

/// Words that end a list of columns or follow a table.
const CLAUSES: &str =
    "from where group order limit offset having union join inner left right cross";

impl Sql<'_, '_, '_> {
    pub(super) fn select(&mut self) -> Result<Rows, String> {
        let is_distinct = self.eat("distinct");
        let (list, mut has_aggregate) = (self.at, false);
        while !self.is_among(CLAUSES) && self.skip() {}
        for pair in self.tokens[list..self.at].windows(2) {
            has_aggregate |= pair[1].is("(") && AGGREGATES.split(' ').any(|name| pair[0].is(name));
        }
        let table = match self.eat("from") && !self.eat("dual") {
            true => self.source_table()?,
            false => Table { rows: vec![Vec::new()], ..Table::default() },
        };
        let chosen = self.chosen(&table)?;
        let rows = table.rows.iter().zip(chosen).filter_map(|(row, is_in)| is_in.then_some(row));
        let groups = match (self.eat("group by"), has_aggregate) {
            (true, _) => self.groups(&table, rows.collect())?,
            (false, true) => vec![rows.collect()],
            (false, false) => rows.map(|row| vec![row]).collect(),
        };
        if !self.is_among("order limit offset") && self.at < self.tokens.len() {
            return Err(self.stuck());
        }
        let rest = std::mem::replace(&mut self.at, list);
        let mut result = self.project(&table, &groups)?;
        if !self.is_among(CLAUSES) && self.at < self.tokens.len() {
            return Err(self.stuck());
        }
        self.at = rest;
        if self.eat("order by") {
            self.order(&table, &groups, &mut result)?;
        }
        if is_distinct {
            for row in std::mem::take(&mut result.rows) {
                if !result.rows.contains(&row) {
                    result.rows.push(row);
                }
            }
        }
        let (limit, offset) = (self.count("limit")?, self.count("offset")?);
        result.rows.drain(..offset.unwrap_or(0).min(result.rows.len()));
        result.rows.truncate(limit.unwrap_or(usize::MAX));
        Ok(result)
    }

    /// Reads these words and the number behind them, if they come.
    pub(super) fn count(&mut self, words: &str) -> Result<Option<usize>, String> {
        if !self.eat(words) {
            return Ok(None);
        }
        let value = self.expr(Scope(&Table::default(), &[]))?;
        value
            .cell
            .and_then(|it| it.parse().ok())
            .map(Some)
            .ok_or_else(|| self.stuck_at(self.at - 1))
    }

    /// A table with its alias, or one of the catalogues that scripts ask.
    fn source_table(&mut self) -> Result<Table, String> {
        self.eat("pg_catalog .");
        let catalogue = |names: &[&str], rows| {
            let column = |name: &&str| Column { name: (*name).to_owned(), ..Column::default() };
            Table { columns: names.iter().map(column).collect(), rows, ..Table::default() }
        };
        let table = if self.eat("pg_database") {
            catalogue(&["datname"], self.databases().iter().map(|name| row(&[name])).collect())
        } else if self.eat("pg_extension") {
            catalogue(&["extname", "extversion"], self.extensions())
        } else if self.eat("pg_available_extensions") {
            catalogue(&["name", "default_version"], self.available_extensions())
        } else if self.eat("pg_tables") {
            let rows = self.tables(&self.database).into_iter().map(|name| row(&["public", &name]));
            catalogue(&["schemaname", "tablename"], rows.collect())
        } else if self.is_among("pg_roles pg_user") {
            let name = if self.name()? == "pg_user" { "usename" } else { "rolname" };
            catalogue(&[name], self.users().iter().map(|user| row(&[&user[NAME]])).collect())
        } else if self.eat("mysql . user") || self.database == "mysql" && self.eat("user") {
            self.check_use("mysql")?;
            let rows = self.users().into_iter().map(|user| row(&[&user[HOST], &user[NAME]]));
            catalogue(&["Host", "User"], rows.collect())
        } else if self.is("(") || self.near(self.at).starts_with("pg_") {
            return Err(self.stuck());
        } else {
            self.table()?
        };
        self.check_zones(&table);
        self.alias();
        Ok(table)
    }

    /// Gives a notice if a table has times that postgres would show in the session's zone.
    fn check_zones(&mut self, table: &Table) {
        for (at, column) in table.columns.iter().enumerate() {
            if column.kind == "timestamp with time zone" {
                let offset = format!("{:+03}", self.zone_hours());
                if table.rows.iter().flat_map(|row| &row[at]).any(|it| !it.ends_with(&offset)) {
                    let instead = api::note!("note.sql.as-stored");
                    self.note(api::not_modelled_but(api::note!("note.sql.zones"), instead));
                }
            }
        }
    }

    fn alias(&mut self) -> Option<String> {
        let is_name = self.tokens.get(self.at).is_some_and(|token| token.class != Class::Sign);
        (self.eat("as") || is_name && !self.is_among(CLAUSES)).then(|| self.name().ok()).flatten()
    }

    /// Reads a `WHERE`, if one comes. Tells for each row whether it is meant.
    pub(super) fn chosen(&mut self, table: &Table) -> Result<Vec<bool>, String> {
        if !self.eat("where") {
            return Ok(vec![true; table.rows.len()]);
        }
        let (start, mut chosen) = (self.at, Vec::new());
        self.expr(Scope(table, &[]))?;
        for row in &table.rows {
            self.at = start;
            chosen.push(self.expr(Scope(table, &[row]))?.is_true());
        }
        Ok(chosen)
    }

    fn groups<'t>(
        &mut self,
        table: &Table,
        rows: Vec<&'t Row>,
    ) -> Result<Vec<Vec<&'t Row>>, String> {
        let mut columns = Vec::new();
        while columns.is_empty() || self.eat(",") {
            let name = self.name()?;
            columns.push(table.column(&name).ok_or_else(|| self.stuck_at(self.at - 1))?);
        }
        let mut groups: Vec<Vec<&Row>> = Vec::new();
        for row in rows {
            self.burn(groups.len() * columns.len() / 16)?;
            match groups.iter_mut().find(|group| columns.iter().all(|at| group[0][*at] == row[*at]))
            {
                Some(group) => group.push(row),
                None => groups.push(vec![row]),
            }
        }
        Ok(groups)
    }

    /// Reads a list of columns, and gives a row for each group.
    pub(super) fn project(&mut self, table: &Table, groups: &[Vec<&Row>]) -> Result<Rows, String> {
        let mut result = Rows { rows: vec![Vec::new(); groups.len()], ..Rows::default() };
        while result.heads.is_empty() || self.eat(",") {
            if result.heads.len() > COLUMN_LIMIT {
                return Err(self.unmodelled(api::note!("note.sql.result")));
            }
            if !table.columns.is_empty() && self.eat("*") {
                result
                    .heads
                    .extend(table.columns.iter().map(|it| (it.name.clone(), it.is_number())));
                for (row, group) in result.rows.iter_mut().zip(groups) {
                    let cells =
                        group.first().map_or(vec![None; table.columns.len()], |it| (*it).clone());
                    self.burn(cells.iter().flatten().map(|cell| 1 + cell.len() / 16).sum())?;
                    row.extend(cells);
                }
                continue;
            }
            let start = self.at;
            let mut is_number = self.expr(Scope(table, &[]))?.kind != Type::Text;
            for (row, group) in result.rows.iter_mut().zip(groups) {
                self.at = start;
                let value = self.expr(Scope(table, group))?;
                is_number |= value.kind != Type::Text;
                row.push(value.cell);
            }
            let (name, is_number) = self.head(table, start, is_number);
            result.heads.push((self.alias().unwrap_or(name), is_number));
        }
        Ok(result)
    }

    /// The name of the expression that was just read, and whether it is shown as a number.
    fn head(&self, table: &Table, start: usize, is_number: bool) -> (String, bool) {
        let (name, is_number) = match &self.tokens[start..self.at] {
            [text] if text.class == Class::Text && self.is_mysql => {
                return (text.text.clone(), false);
            }
            [text] if text.class == Class::Text => (None, false),
            [word] | [_, _, word] if self.at - start == 1 || self.tokens[start + 1].is(".") => {
                if let Some(at) = table.column(&word.text) {
                    let name = if self.is_mysql { &word.text } else { &table.columns[at].name };
                    return (name.clone(), table.columns[at].is_number());
                }
                (Some(word).filter(|word| word.text.contains('_')), is_number)
            }
            [name, open, .., close] if open.is("(") && close.is(")") => (Some(name), is_number),
            _ => (None, is_number),
        };
        let name = name.map_or("?column?".to_owned(), |name| name.text.to_lowercase());
        (if self.is_mysql { self.source_from(start).to_owned() } else { name }, is_number)
    }

    fn order(
        &mut self,
        table: &Table,
        groups: &[Vec<&Row>],
        result: &mut Rows,
    ) -> Result<(), String> {
        let mut keys: Vec<(Vec<Value>, bool)> = Vec::new();
        while keys.is_empty() || self.eat(",") {
            let word = self.tokens.get(self.at).map_or("", |token| &token.text);
            let by_number = word.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
            let by_name = result.heads.iter().position(|(name, _)| name.eq_ignore_ascii_case(word));
            let shown = by_number.or(by_name).filter(|at| *at < result.heads.len());
            let (start, mut values) = (self.at, Vec::new());
            self.at += 1;
            match shown
                .filter(|_| self.is_among(", asc desc limit") || self.at == self.tokens.len())
            {
                Some(at) => {
                    let kind = if result.heads[at].1 { Type::Decimal } else { Type::Text };
                    values.extend(result.rows.iter().map(|row| kind.of(row[at].clone())));
                }
                None => {
                    for group in groups.iter().map(Vec::as_slice).chain([[].as_slice()]) {
                        self.at = start;
                        values.push(self.expr(Scope(table, group))?);
                    }
                }
            }
            self.burn(values.iter().flat_map(|it| &it.cell).map(|value| 8 + value.len()).sum())?;
            keys.push((values, !self.eat("asc") && self.eat("desc")));
        }
        let compare = |one: usize, other: usize| {
            let mut orders = keys.iter().map(|(values, is_falling)| {
                let order = self.compare(&values[one], &values[other]);
                if *is_falling { order.reverse() } else { order }
            });
            orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
        };
        // numbers among texts have no total order, which the standard sort would not forgive
        let mut sorted: Vec<usize> = Vec::new();
        for index in 0..result.rows.len() {
            sorted.insert(sorted.partition_point(|own| compare(*own, index).is_le()), index);
        }
        result.rows = sorted.iter().map(|index| std::mem::take(&mut result.rows[*index])).collect();
        Ok(())
    }
}
