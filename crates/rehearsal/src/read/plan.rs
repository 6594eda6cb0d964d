//! What is rehearsed, and what its files ask of the person before that.

use crate::read::nodes::Node;
use crate::read::setup::Setup;
use crate::read::variables::Variables;
use crate::read::{env_file, folder};
use crate::report::Accept;
use api::Release;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The most bytes of a stack file.
pub const MAX_BYTES: usize = 100_000;

/// One text file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The name by which the report calls it.
    pub path: String,
    /// Its text.
    pub text: String,
}

/// What one `docker stack deploy` is given.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Deployment {
    /// The stack's name. Without one, the lab takes the name that the files seem to expect.
    pub name: Option<String>,
    /// Later files are laid over earlier ones.
    pub sources: Vec<Source>,
    /// Other files, by their paths from the first one's folder. Missing ones are made up.
    pub files: BTreeMap<String, String>,
}

/// Stack files, and the person's answers to their [`Needs`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Plan {
    /// The stacks in the order of their deployment. The last is the main one.
    pub stacks: Vec<Deployment>,
    /// Managers, and machines in all.
    pub shape: (u32, u32),
    /// The person has not chosen the shape, so its price fails no run.
    pub is_shape_assumed: bool,
    /// The person's real nodes, managers first. If there are none, the lab uses its own.
    pub nodes: Vec<Node>,
    /// The Docker of the machines.
    pub docker: Release,
    /// Values of variables. The lab makes up those that are missing.
    pub variables: BTreeMap<String, String>,
    /// The file from which some of those values come.
    pub env_file: Option<Source>,
    /// The path of a `.env` beside the stack that the person has not passed.
    pub unread_env_file: Option<String>,
    /// The lab creates what the files call external.
    pub creates_external: bool,
    /// The lab's own nodes get whatever the files' constraints and reservations ask for.
    pub fits_nodes: bool,
    /// The stack is meant for a lesson's lab. Its machines are never larger than the rehearsal's,
    /// and a learner cannot pass by stating facts.
    pub is_exercise: bool,
    /// Findings that are accepted beside those that the files accept.
    pub accepted: Vec<Accept>,
}

/// What stack files ask of their surroundings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Needs {
    /// The name under which the main stack is deployed.
    pub name: String,
    /// The files that the stacks read or mount, and that were not given.
    pub missing: Vec<String>,
    /// Variables without a default, each with the value that the lab would make up.
    pub variables: Vec<(String, String)>,
    /// Networks, secrets and configs that must exist before.
    pub external: Vec<String>,
    /// Labels and host names that nodes must have.
    pub constraints: Vec<String>,
}

impl Deployment {
    /// The texts of all its stack files, one after the other.
    #[must_use]
    pub fn text(&self) -> String {
        self.sources.iter().flat_map(|source| [&source.text, "\n"]).collect()
    }
}

impl Plan {
    /// The plan for one file when nobody has answered anything.
    #[must_use]
    pub fn new(text: String, shape: (u32, u32)) -> Self {
        let sources = vec![Source { path: "stack.yml".to_owned(), text }];
        Self {
            stacks: vec![Deployment { sources, ..Deployment::default() }],
            shape,
            is_shape_assumed: false,
            nodes: Vec::new(),
            docker: Release::NEWEST,
            variables: BTreeMap::new(),
            env_file: None,
            unread_env_file: None,
            creates_external: true,
            fits_nodes: false,
            is_exercise: false,
            accepted: Vec::new(),
        }
    }

    /// All stack files.
    pub fn sources(&self) -> impl Iterator<Item = &Source> {
        self.stacks.iter().flat_map(|stack| &stack.sources)
    }

    /// The same plan with new texts for some of its stack files.
    #[must_use]
    pub fn with(&self, changed: &[Source]) -> Self {
        let mut plan = self.clone();
        for own in plan.stacks.iter_mut().flat_map(|stack| &mut stack.sources) {
            if let Some(new) = changed.iter().find(|source| source.path == own.path) {
                own.clone_from(new);
            }
        }
        plan
    }

    /// Fills in [`Deployment::files`]. `read` gets a stack's first file and a path beside it.
    pub fn read_files(&mut self, mut read: impl FnMut(&Source, &str) -> Option<String>) {
        // The rehearsal itself tells of a file that Docker refuses.
        let Ok(setup) = Setup::read(self.clone()) else { return };
        for (own, stack) in self.stacks.iter_mut().zip(&setup.stacks) {
            for path in stack.files.iter().cloned().chain(stack.bound_beside()) {
                own.files.extend(read(&own.sources[0], &path).map(|text| (path, text)));
            }
        }
    }

    /// The variables of its files. The rehearsal itself tells of a file that cannot be parsed.
    pub(crate) fn file_variables(&self) -> Variables {
        let files =
            self.sources().map(|source| compose::stack::parse(source.text.as_bytes(), self.docker));
        Variables::of(&Vec::from_iter(files.flatten()))
    }

    /// Takes the values of those variables that the files use.
    pub fn take_variables(&mut self, variables: impl IntoIterator<Item = (String, String)>) {
        let used = self.file_variables().used;
        self.variables.extend(variables.into_iter().filter(|(name, _)| used.contains(name)));
    }

    /// Takes the variables of an `.env` file, read as `docker compose` does. They count before
    /// those of the `environment`, which its values may name.
    ///
    /// # Errors
    /// Compose's words for a file that it refuses.
    pub fn take_env_file(
        &mut self,
        file: &Source,
        environment: BTreeMap<String, String>,
    ) -> Result<(), String> {
        self.take_variables(env_file::values(file, self.docker, environment)?);
        self.env_file = Some(file.clone());
        Ok(())
    }

    /// What the files ask for.
    ///
    /// # Errors
    /// Docker's words for a file that it refuses.
    pub fn needs(&self) -> Result<Needs, String> {
        let setup = Setup::read(self.clone())?;
        let mut constraints = Vec::new();
        for wish in crate::trials::placement::wishes(&setup) {
            if !constraints.contains(&wish.rule()) {
                constraints.push(wish.rule());
            }
        }
        Ok(Needs {
            name: setup.stacks.last().map(|stack| stack.name.clone()).unwrap_or_default(),
            missing: folder::missing(&setup),
            variables: self.file_variables().open,
            external: setup.external().into_iter().map(|(_, name)| name).collect(),
            constraints,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_env_file_is_read_as_compose_reads_it() {
        for (line, wanted) in [
            ("TAG=1.28 # note", "1.28"),
            ("export TAG=\"1.28\" # note", "1.28"),
            ("TAG='a # b'", "a # b"),
            ("TAG=a#b\n# TAG=c", "a#b"),
            ("MAJOR=1\nTAG=${MAJOR}.28", "1.28"),
        ] {
            let mut plan = Plan::new("services: {a: {environment: [TAG]}}".into(), (1, 1));
            let file = Source { path: ".env".into(), text: line.into() };
            plan.take_env_file(&file, BTreeMap::new()).unwrap();
            assert_eq!(Vec::from_iter(plan.variables.values()), [wanted], "{line}");
        }
    }
}
