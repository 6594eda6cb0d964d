//! Imports: the app's other files are read, and a library must be installed.

use super::super::{npm, pip};
use super::Language::{Node, Python};
use super::scan::scan;
use super::value::{Value, named, text, thing};
use super::{Read, Reader, Stop};
use os::absolute;

impl Reader<'_, '_> {
    /// What a file defines. Its statements are read the first time.
    pub(super) fn module(&mut self, path: &str, given: Option<&str>) -> Read {
        let mut scope = self.modules.iter().find(|module| module.0 == path).map(|module| module.2);
        if scope.is_none() {
            let source = match given {
                Some("") => Value::Unknown,
                Some(source) => text(source),
                None => self.file(path)?.unwrap_or(Value::Unknown),
            };
            if path.ends_with(".json") {
                return self.weigh(source.as_text().map_or(Value::Unknown, Value::parse));
            }
            let (first, importer) = (self.tokens.len(), self.open_scope(None));
            let is_main = self.modules.is_empty() && !self.script.imported;
            self.modules.push((path.to_owned(), first, self.scope));
            scope = Some(self.scope);
            let exports = Value::Map(Vec::new());
            let module =
                vec![("id".to_owned(), text(path)), ("exports".to_owned(), exports.clone())];
            let folder = text(&absolute(path, ".."));
            let own = [
                ("__name__", text(if is_main { "__main__" } else { stem(path) })),
                ("__file__", text(path)),
                ("__dirname", folder.clone()),
                ("__DIR__", folder),
                ("module", Value::Map(module)),
                ("exports", exports),
            ];
            own.into_iter().for_each(|(name, value)| self.set(name, value, true));
            let read = self.tokens_of(source.as_text()).and_then(|first| self.block(first));
            self.scope = importer;
            match read {
                Ok(_) | Err(Stop::Return(_)) => {}
                Err(other) => return Err(other),
            }
        }
        let variables = scope.and_then(|scope| self.scopes.get(scope)).map(|it| &it.variables);
        let all: Vec<_> =
            variables.into_iter().flatten().map(|(k, v)| (k.clone(), v.clone())).collect();
        let assigned = named(&all, "module").map(|module| self.member(module, "exports"));
        let exported = [assigned, named(&all, "exports").cloned()].into_iter().flatten();
        let exported = exported.into_iter().find(|it| *it != Value::Map(Vec::new()));
        self.weigh(exported.unwrap_or(Value::Map(all)))
    }

    /// Adds the tokens of a source. The place of its block.
    pub(super) fn tokens_of(&mut self, source: Option<&str>) -> Result<usize, Stop> {
        let first = self.tokens.len();
        let scanned = source.map(|source| scan(self.language, source, &mut self.tokens));
        self.spend(self.tokens.len() - first)?;
        if scanned != Some(true) {
            self.here = self.tokens.len().saturating_sub(1).max(first);
            return Err(Stop::Unreadable);
        }
        Ok(first)
    }

    /// The folder of the file that is being read.
    pub(super) fn folder(&self) -> String {
        absolute(&absolute(&self.cx.place.cwd, &self.place().0), "..")
    }

    /// `import` of Python and of JavaScript.
    pub(super) fn import(&mut self, at: &mut usize) -> Result<(), Stop> {
        let (first, end) = (*at, self.find(*at, ";")?);
        *at = end;
        if self.language == Node {
            let name = self.tokens.get(end - 1).map(|it| it.text.clone()).unwrap_or_default();
            let module = self.require(&name)?;
            let names = self.find(first, "{ ;")?;
            if self.at(names) == "{" {
                self.unpack((names + 1, self.behind(names) - 1), &module, true, true)?;
            }
            let name = self.at(first + if self.at(first + 1) == "*" { 3 } else { 1 }).to_owned();
            let default = if let Value::Map(all) = &module { named(all, "default") } else { None };
            self.set(&name, default.unwrap_or(&module).clone(), true);
            return Ok(());
        }
        let mut here = first + 1;
        while here < end {
            let stop = self.find(here, "import as , ;")?;
            let name: String = (here..stop).map(|at| self.at(at)).collect();
            let module = self.python_module(&name)?;
            if self.at(stop) == "import" {
                let listed = usize::from(self.at(stop + 1) == "(");
                return match module {
                    Value::Map(all) if self.at(stop + 1) == "*" => {
                        let public = all.into_iter().filter(|(name, _)| !name.starts_with('_'));
                        public.for_each(|(name, value)| self.set(&name, value, true));
                        Ok(())
                    }
                    _ => self.unpack((stop + 1 + listed, end - listed), &module, true, true),
                };
            }
            if self.at(stop) == "as" {
                self.set(&self.word(stop + 1), module, true);
            } else if !name.contains('.') {
                self.set(&name, module, true);
            }
            here = self.find(stop, ", ;")? + 1;
        }
        Ok(())
    }

    pub(super) fn python_module(&mut self, name: &str) -> Read {
        let (script, near) = (self.script, self.folder());
        let relative = name.trim_start_matches('.').replace('.', "/");
        let found = self.once(&mut |cx| {
            let main = absolute(&absolute(&cx.place.cwd, &script.path), "..");
            let folders =
                if name.starts_with('.') { [&near, &near] } else { [&main, &cx.place.cwd] };
            let mut paths = folders.into_iter().flat_map(|folder| {
                [".py", "/__init__.py", "/"].map(|end| format!("{folder}/{relative}{end}"))
            });
            let installed =
                pip::has_module(cx, &script.version, name.split('.').next().unwrap_or(""));
            // a folder without `__init__.py` gives way to a library of its name
            let own =
                paths.find(|path| cx.files.exists(path) && !(installed && path.ends_with('/')));
            own.map_or_else(|| if installed { "+" } else { "" }.to_owned(), |it| absolute("/", &it))
        })?;
        match found.as_str() {
            "" => {
                let top = name.split('.').next().unwrap_or(name);
                Err(Stop::Raise(format!("ModuleNotFoundError: No module named '{top}'")))
            }
            "+" => Ok(thing(name)),
            path if path.ends_with(".py") => self.module(path, None),
            _ => Ok(Value::Unknown),
        }
    }

    /// From version 3 on `node-fetch` is an ES module, of which `require` gives no function.
    pub(super) fn require_by_call(&mut self, name: &str) -> Read {
        let module = self.require(name)?;
        if name != "node-fetch" {
            return Ok(module);
        }
        let manifest = npm::manifest(self.cx, "node_modules/node-fetch").unwrap_or_default();
        if manifest["version"].as_str().is_some_and(|version| version.starts_with('3')) {
            return Ok(Value::Map(vec![("default".to_owned(), module)]));
        }
        Ok(module)
    }

    /// Node's `require`.
    pub(super) fn require(&mut self, name: &str) -> Read {
        let folder = self.folder();
        let found = self.once(&mut |cx| npm::resolve(cx, &folder, name).unwrap_or_default())?;
        match found.as_str() {
            "" => Err(Stop::Raise(format!("Error: Cannot find module '{name}'"))),
            path if path.starts_with('/') => self.module(path, None),
            _ => Ok(thing(name.trim_start_matches("node:"))),
        }
    }

    /// The value of an expression in a template, among these variables.
    pub(super) fn hole(&mut self, source: &str, variables: &[(String, Value)]) -> Read {
        let outer = self.open_scope(None);
        for (name, value) in variables {
            let value = self.weigh(value.clone())?;
            self.set(name, value, true);
        }
        let mut value = Value::Unknown;
        if let Ok(first) = self.tokens_of(Some(source)) {
            let mut at = first + 1 + usize::from(self.language == Python);
            value = self.expression(&mut at).ok().filter(|_| self.ends(at)).unwrap_or(value);
        }
        self.scope = outer;
        Ok(value)
    }
}

/// A file's name without folder and ending.
pub(in super::super) fn stem(path: &str) -> &str {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}
