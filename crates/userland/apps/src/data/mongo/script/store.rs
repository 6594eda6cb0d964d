//! The commands on mongo's databases and collections.
//!
//! A collection is a file with one document on each line, as JSON.
//!
//! **Left out:** all operators but `$eq`, `$ne`, `$gt`, `$gte`, `$lt`, `$lte` and `$set`,
//! projections, sorting, indexes.

use super::{Failure, SIZE_LIMIT, Script, USERS, object, typed, unmodelled};
use os::printed;
use serde_json::{Map, Value};

/// Whether a name can be that of a file.
fn is_name(name: &str) -> bool {
    !name.is_empty() && !name.starts_with('.') && !name.contains('/')
}

impl Script<'_, '_, '_> {
    /// The path of a collection or a database, for a command that needs a login.
    fn path(&self, names: &[&str], command: &str) -> Result<String, Failure> {
        if !self.is_allowed {
            return Err(Failure::Thrown(self.run.text(printed!("unauthorized", command))));
        } else if !names.iter().all(|name| is_name(name)) {
            return Err(Failure::Thrown(
                "MongoServerError: Invalid namespace specified".to_owned(),
            ));
        }
        Ok(self.run.path(&[self.server.config.get("dir"), &names.join("/")].join("/")))
    }

    pub(super) fn list(&self, database: &str, command: &str) -> Result<Vec<String>, Failure> {
        let path = self.path(&[database][..usize::from(!database.is_empty())], command)?;
        Ok(self.run.cx.files.list(&path).unwrap_or_default())
    }

    fn write(&mut self, path: &str, text: &str) -> Result<(), Failure> {
        if text.len() > SIZE_LIMIT {
            return Err(unmodelled(api::note!("note.mongo.collection")));
        }
        self.run
            .write(path, text)
            .map_err(|why| Failure::Thrown(["MongoServerError: ", why.text()].concat()))
    }

    pub(super) fn command(
        &mut self,
        database: &str,
        name: &str,
        arg: &Value,
    ) -> Result<Value, Failure> {
        let ok = ("ok", Value::from(1));
        let fields = match name {
            "version" => return Ok(self.run.version.into()),
            "getName" => return Ok(database.into()),
            "getCollectionNames" => return Ok(self.list(database, "listCollections")?.into()),
            "ping" => vec![ok],
            "hello" => vec![("isWritablePrimary", true.into()), ok],
            "isMaster" | "ismaster" => vec![("ismaster", true.into()), ok],
            "serverStatus" | "buildInfo" => {
                let host = self.run.cx.place.hostname.as_str();
                vec![("host", host.into()), ("version", self.run.version.into()), ok]
            }
            "stats" | "dbStats" => {
                let collections = self.list(database, "dbStats")?.len();
                vec![("db", database.into()), ("collections", collections.into()), ok]
            }
            "createCollection" => {
                let path = self.path(&[database, arg.as_str().unwrap_or_default()], "create")?;
                self.write(&path, &self.run.read(&path).unwrap_or_default())?;
                vec![ok]
            }
            "dropDatabase" => {
                let _absent =
                    self.run.cx.files.remove_all(&self.path(&[database], name)?, self.run.cx.now);
                vec![ok, ("dropped", database.into())]
            }
            "createUser" => {
                let path = self.path(&[USERS], name)?;
                let [user, password] =
                    ["user", "pwd"].map(|name| arg[name].as_str().unwrap_or_default());
                let known = self.run.read(&path).unwrap_or_default();
                self.write(&path, &format!("{known}{database} {user} {password}\n"))?;
                vec![ok]
            }
            _ => return Err(unmodelled([name, "()"].concat())),
        };
        Ok(object(&fields))
    }

    pub(super) fn on_collection(
        &mut self,
        database: &str,
        own: &str,
        name: &str,
        args: &[Value],
    ) -> Result<Value, Failure> {
        let verb = name.trim_end_matches("One").trim_end_matches("Many");
        let path = self.path(&[database, own], verb)?;
        let first = args.first().unwrap_or(&Value::Null);
        if verb == "insert" {
            return self.insert(&path, &[database, own].join("."), name, first);
        }
        let text = self.run.read(&path).unwrap_or_default();
        let cost = (text.len() + 1000)
            .saturating_mul(1 + args.first().map_or(0, |it| it.to_string().len() / 1000));
        self.fuel =
            self.fuel.checked_sub(cost).ok_or_else(|| unmodelled(api::note!("note.mongo.slow")))?;
        let mut documents: Vec<Value> = text.lines().flat_map(serde_json::from_str).collect();
        let mut chosen = Vec::new();
        for (index, document) in documents.iter().enumerate() {
            if self.fits(document, first)? && (chosen.is_empty() || !name.ends_with("One")) {
                chosen.push(index);
            }
        }
        let (done, count) = (("acknowledged", Value::from(true)), Value::from(chosen.len()));
        let result = match verb {
            "find" if args.len() < 2 => {
                let mut found = chosen.iter().map(|index| documents[*index].clone());
                return Ok(if name == verb {
                    found.collect()
                } else {
                    found.next().unwrap_or_default()
                });
            }
            "count" | "countDocuments" => return Ok(count),
            "drop" => {
                return Ok(self.run.cx.files.remove_file(&path, self.run.cx.now).is_ok().into());
            }
            "delete" => {
                chosen.iter().rev().for_each(|index| drop(documents.remove(*index)));
                object(&[done, ("deletedCount", count)])
            }
            "update" => {
                let set = args.get(1).and_then(|change| change.get("$set")?.as_object());
                let set = set.ok_or_else(|| unmodelled(api::note!("note.mongo.update")))?;
                if Value::from(set.clone()).to_string().len().saturating_mul(chosen.len())
                    > SIZE_LIMIT
                {
                    return Err(unmodelled(api::note!("note.mongo.collection")));
                }
                for index in chosen {
                    documents[index]
                        .as_object_mut()
                        .into_iter()
                        .for_each(|it| it.extend(set.clone()));
                }
                object(&[done, ("matchedCount", count.clone()), ("modifiedCount", count)])
            }
            _ => return Err(unmodelled(api::note!("note.use-of", name = [name, "()"].concat()))),
        };
        let lines: String = documents.iter().map(|document| document.to_string() + "\n").collect();
        self.write(&path, &lines).map(|()| result)
    }

    /// Adds documents to the end of a collection's file, without decoding the others.
    fn insert(
        &mut self,
        path: &str,
        space: &str,
        name: &str,
        all: &Value,
    ) -> Result<Value, Failure> {
        let (mut text, mut ids) = (self.run.read(path).unwrap_or_default(), Map::new());
        let mut twice = None;
        for given in all.as_array().map_or(std::slice::from_ref(all), Vec::as_slice) {
            let given = given.as_object().ok_or_else(|| {
                Failure::Thrown("MongoshInvalidInputError: a document is missing".to_owned())
            })?;
            self.inserted += 1;
            let now = self.run.cx.now;
            let seconds = os::date::Civil::at(now).unix;
            let id = format!("{seconds:08x}{:010x}{:06x}", now.0 % (1 << 40), self.inserted);
            let mut document =
                Map::from_iter([("_id".to_owned(), object(&[("$ObjectId", id.into())]))]);
            document.extend(given.clone());
            let id = document["_id"].clone();
            let start = format!("{{\"_id\":{id}");
            let is_same =
                |line: &str| line.strip_prefix(&start).is_some_and(|it| it.starts_with([',', '}']));
            if given.contains_key("_id") && text.contains(&start) && text.lines().any(is_same) {
                twice = Some(self.shown(&id, 0).replace('\'', "\""));
                break;
            }
            ids.insert(ids.len().to_string(), id);
            let line = Value::from(document).to_string();
            self.fuel = self.fuel.saturating_sub(line.len());
            text.extend([&line, "\n"]);
        }
        self.write(path, &text)?;
        let done = ("acknowledged", Value::from(true));
        match (twice, ids.get("0")) {
            (Some(id), _) => {
                Err(Failure::Thrown(self.run.text(printed!("duplicate-id", space, id))))
            }
            (None, Some(id)) if name == "insertOne" => {
                Ok(object(&[done, ("insertedId", id.clone())]))
            }
            (None, _) => Ok(object(&[done, ("insertedIds", ids.into())])),
        }
    }

    fn fits(&self, document: &Value, filter: &Value) -> Result<bool, Failure> {
        let mut fits = true;
        for (name, wanted) in filter.as_object().into_iter().flatten() {
            let own = name.split('.').fold(document, |value, name| &value[name]);
            let is_operator = |name: &str| name.starts_with('$') && typed(wanted).is_none();
            let operators = wanted.as_object().filter(|it| it.keys().any(|name| is_operator(name)));
            if name.starts_with('$') {
                return Err(unmodelled(name));
            } else if operators.is_none() {
                fits &= own == wanted || own.as_array().is_some_and(|items| items.contains(wanted));
            }
            for (operator, bound) in operators.into_iter().flatten() {
                let by_number =
                    own.as_f64().zip(bound.as_f64()).map(|(own, bound)| own.total_cmp(&bound));
                let order = by_number.or_else(|| Some(own.as_str()?.cmp(bound.as_str()?)));
                fits &= match operator.as_str() {
                    "$eq" => own == bound,
                    "$ne" => own != bound,
                    "$gt" => order.is_some_and(|order| order.is_gt()),
                    "$gte" => order.is_some_and(|order| order.is_ge()),
                    "$lt" => order.is_some_and(|order| order.is_lt()),
                    "$lte" => order.is_some_and(|order| order.is_le()),
                    _ => return Err(unmodelled(operator)),
                };
            }
        }
        Ok(fits)
    }
}
