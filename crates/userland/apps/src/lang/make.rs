//! `make`: the recipes of a plain Makefile become one script for the shell. A program without a
//! rule is compiled from the C file of its name.
//!
//! **Left out:** the times of files, so that every recipe runs each time; options other than `-f`
//! and `-j`; patterns, functions, conditions and `include`.

use super::texts::{end, not_modelled};
use super::{Started, command_line, exists, source};
use crate::program::Cx;
use os::{options, printed};
use std::collections::{BTreeMap, BTreeSet};

/// Bytes that variables may grow to, all recipes together.
const MAX_BYTES: usize = 64 << 10;
/// Targets that need each other, and variables in variables.
const MAX_DEPTH: u32 = 32;

#[derive(Default)]
struct Rule<'a> {
    needs: Vec<String>,
    recipe: Vec<&'a str>,
}

#[derive(Default)]
struct Makefile<'a> {
    variables: BTreeMap<String, String>,
    rules: BTreeMap<String, Rule<'a>>,
    first: Option<String>,
    made: BTreeSet<String>,
    /// A target that has neither a rule nor a file.
    lacks: Option<String>,
    script: String,
    grown: usize,
}

pub(super) fn make(cx: &mut Cx<'_>, args: &[String]) -> Started {
    let words = command_line(args, options! { "-f": Value, "-j": Value });
    let is_known = |word: &String| word == "-f" || word.starts_with("-j") || !word.starts_with('-');
    let text = match words.value("-f") {
        Some(path) => source(cx, path),
        None => source(cx, "Makefile").or_else(|| source(cx, "makefile")),
    };
    let text = text.unwrap_or_default().replace("\\\n", " ");
    let mut file = Makefile::default();
    let usual = [("CC", "cc"), ("CXX", "g++"), ("MAKE", "make"), ("RM", "rm -f")];
    file.variables.extend(usual.map(|(a, b)| (a.into(), b.into())));
    file.variables.extend(cx.place.env.iter().cloned());
    if !args.iter().all(is_known) || file.read(&text).is_none() {
        return not_modelled(cx);
    }
    let mut goals = Vec::new();
    for word in words.operands(0) {
        match word.split_once('=') {
            Some((name, value)) => _ = file.variables.insert(name.into(), value.into()),
            None => goals.push(word.clone()),
        }
    }
    if goals.is_empty() {
        let Some(first) = file.first.take() else { return end(cx, printed!("make-lacks-goal")) };
        goals.push(first);
    }
    if goals.iter().all(|goal| file.plan(cx, goal, 0).is_some()) {
        cx.exec(vec!["/bin/sh".into(), "-c".into(), file.script]);
        return None;
    }
    match file.lacks {
        Some(target) => end(cx, printed!("make-lacks-rule", target)),
        None => not_modelled(cx),
    }
}

impl<'a> Makefile<'a> {
    /// Nothing for a line that is left out.
    fn read(&mut self, text: &'a str) -> Option<()> {
        let mut target = String::new();
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            if let Some(command) = line.strip_prefix('\t') {
                self.rules.get_mut(&target)?.recipe.push(command.trim());
                continue;
            }
            let line = line.split('#').next()?;
            if let Some((name, value)) = line.split_once('=') {
                let bare = name.trim_end_matches([':', '?', '+']).trim();
                let own = self.variables.entry(bare.into()).or_default();
                if name.ends_with('+') {
                    own.extend([" ", value.trim()]);
                } else if own.is_empty() || !name.ends_with('?') {
                    *own = value.trim().into();
                }
            } else if !line.trim().is_empty() {
                let (name, needs) = line.split_once(':').filter(|_| !line.contains('%'))?;
                target = self.expand(name.trim(), 0)?;
                let needs = self.expand(needs, 0)?;
                let rule = self.rules.entry(target.clone()).or_default();
                rule.needs.extend(needs.split_whitespace().map(str::to_owned));
                if self.first.is_none() && !target.starts_with('.') {
                    self.first = Some(target.clone());
                }
            }
        }
        Some(())
    }

    fn expand(&mut self, mut text: &str, depth: u32) -> Option<String> {
        self.grown += text.len();
        if depth > MAX_DEPTH || self.grown > MAX_BYTES {
            return None;
        }
        let mut made = String::new();
        while let Some((before, behind)) = text.split_once('$') {
            let (name, rest) = match behind.strip_prefix(['(', '{']) {
                Some(inner) => inner.split_once([')', '}']).filter(|it| !it.0.contains([' ', ':'])),
                None => behind.split_at_checked(1),
            }?;
            let value = self.variables.get(name).cloned().unwrap_or_default();
            let value = if name == "$" { name.to_owned() } else { self.expand(&value, depth + 1)? };
            made.extend([before, &value]);
            text = rest;
        }
        Some(made + text)
    }

    /// Adds to the script what makes a target.
    fn plan(&mut self, cx: &Cx<'_>, target: &str, depth: u32) -> Option<()> {
        if depth > MAX_DEPTH {
            return None;
        }
        if !self.made.insert(target.to_owned()) {
            return Some(());
        }
        let code = format!("{}.c", target.trim_end_matches(".o"));
        let mut rule = self.rules.remove(target);
        if rule.as_ref().is_none_or(|rule| rule.recipe.is_empty()) && exists(cx, &code) {
            let recipe = if target.ends_with(".o") {
                "$(CC) $(CFLAGS)   -c -o $@ $<"
            } else {
                "$(CC) $(CFLAGS)    $^   -o $@"
            };
            let rule = rule.get_or_insert_default();
            rule.needs.retain(|need| *need != code);
            rule.needs.insert(0, code);
            rule.recipe.push(recipe);
        }
        let Some(Rule { needs, recipe }) = rule else {
            self.lacks = (!exists(cx, target)).then(|| target.to_owned());
            return self.lacks.is_none().then_some(());
        };
        for need in &needs {
            self.plan(cx, need, depth + 1)?;
        }
        let first = needs.first().cloned().unwrap_or_default();
        for (name, value) in [("@", target.to_owned()), ("<", first), ("^", needs.join(" "))] {
            self.variables.insert(name.into(), value);
        }
        for written in recipe {
            let command = quoted(&self.expand(written.trim_start_matches(['@', '-']), 0)?);
            if !written.starts_with('@') {
                self.script += &format!("printf '%s\\n' {command}\n");
            }
            self.script += &format!("(eval {command})");
            if !written.starts_with('-') {
                let failed = quoted(&self.expand("make: *** [$@] Error", 0)?);
                self.script += &format!(" || {{ echo {failed} $? >&2; exit 2; }}");
            }
            self.script += "\ntrue\n";
        }
        Some(())
    }
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}
