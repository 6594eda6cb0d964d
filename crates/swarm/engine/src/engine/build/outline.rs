//! A Dockerfile's stages as BuildKit sees them: what each one begins with and copies from, and
//! which of them the target needs (BuildKit `dockerfile2llb/convert.go`).

use super::arguments::Variables;
use super::step::check_platform;
use crate::dockerfile::{Dockerfile, Expander, Instruction, Mistake, Reading, Style, at, suggest};
use crate::registry::Reference;
use api::{Complaint, Labels, Lines, Release};
use template::quote;

/// Where files come from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Origin {
    #[default]
    Context,
    Scratch,
    /// By its place among all stages.
    Stage(u32),
    /// By its name as written.
    Image(String),
}

/// A `FROM` and the instructions behind it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Section {
    pub(super) from: Instruction,
    pub(super) base: Origin,
    pub(super) instructions: Vec<Instruction>,
    /// The target needs it.
    pub(super) needed: bool,
}

/// An image that the build needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wanted {
    pub(super) written: String,
    /// With its registry and its tag.
    pub(super) name: String,
    pub(super) lines: Lines,
}

/// The stages of a file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Outline {
    pub(super) escape: char,
    /// The arguments in front of the first `FROM`.
    pub(super) globals: Variables,
    pub(super) stages: Vec<Section>,
}

/// An image's name with its registry and its tag.
pub(super) fn full_name(written: &str) -> Result<String, Complaint> {
    let parsed = Reference::parse_as(Release::V29, written).map_err(|error| error.message);
    let parsed =
        parsed.map_err(|why| format!("failed to parse stage name {}: {why}", quote(written)))?;
    Ok(parsed.with_default_tag().to_string())
}

/// The names behind `--from` and the mounts' `from`; an empty one for a mount that has none.
fn sources(instruction: &Instruction) -> impl Iterator<Item = &str> {
    let mounts = instruction.values("mount").map(|mount| {
        mount.split(',').find_map(|field| field.strip_prefix("from=")).unwrap_or_default()
    });
    instruction.values("from").chain(mounts)
}

impl Outline {
    /// Takes a checked file apart. `given` are the values of `--build-arg`.
    pub(super) fn new(
        file: Dockerfile,
        given: &Labels,
        style: &mut Style,
    ) -> Result<Self, Mistake> {
        let (escape, none) = (file.escape, Labels::new());
        let mut outline = Self { escape, globals: Variables::automatic(given), stages: Vec::new() };
        let mut defaults = Variables::automatic(&none);
        for one in file.instructions {
            let here = at(one.lines());
            if one.name == "FROM" {
                let base = outline.base(&one, &defaults, style).map_err(here)?;
                let instructions = Vec::new();
                outline.stages.push(Section { from: one, base, instructions, needed: false });
            } else if let Some(stage) = outline.stages.last_mut() {
                stage.instructions.push(one);
            } else {
                let globals = &mut outline.globals;
                let mut expander = Expander::new(&globals.env, escape);
                let argument = expander.instruction(&one).map_err(here)?;
                style.unset(one.lines(), &expander.unset, [&globals.env, &globals.declared]);
                globals.declare(&argument.args, given, None).map_err(here)?;
                if let Ok(argument) = Expander::new(&defaults.env, escape).instruction(&one) {
                    defaults.declare(&argument.args, &none, None).map_err(here)?;
                }
            }
        }
        Ok(outline)
    }

    /// What the next stage begins with.
    fn base(
        &self,
        from: &Instruction,
        defaults: &Variables,
        style: &mut Style,
    ) -> Result<Origin, Complaint> {
        let mut expander = Expander::new(&self.globals.env, self.escape);
        let expanded = expander.instruction(from)?;
        let by_default = Expander::new(&defaults.env, self.escape).text(from.arg(0), Reading::Word);
        style.base(from, &by_default.unwrap_or_default(), &expander.unset, &self.globals.declared);
        check_platform(expanded.flag("platform"))?;
        match expanded.arg(0) {
            "" => Err(format!("base name ({}) should not be blank", from.arg(0)).into()),
            name => Ok(self.named(name)),
        }
    }

    fn named(&self, name: &str) -> Origin {
        let stage = (0..).zip(&self.stages).filter(|(_, stage)| stage.is_called(name)).last();
        match stage {
            Some((index, _)) => Origin::Stage(index),
            None if name == "scratch" => Origin::Scratch,
            None => Origin::Image(name.to_owned()),
        }
    }

    /// A stage's name in the titles of its steps.
    pub(super) fn name(&self, index: u32) -> String {
        let name = self.stages.get(index as usize).map(|stage| stage.from.stage());
        name.filter(|name| !name.is_empty()).unwrap_or_else(|| format!("stage-{index}"))
    }

    /// Whether titles name their stage, which they do once there is more than one to tell apart.
    pub(super) fn has_many(&self) -> bool {
        let mut all = self.stages.iter().flat_map(|stage| &stage.instructions);
        self.stages.len() > 1 || all.any(|one| sources(one).next().is_some())
    }

    /// What an instruction of the stage `own` means by `from`.
    pub(super) fn origin(&self, from: &str, own: u32, lines: Lines) -> Result<Origin, Mistake> {
        let origin = match from.parse::<u32>() {
            _ if from.is_empty() => Origin::Context,
            Ok(index) if index as usize >= self.stages.len() => {
                return Err(format!("invalid stage index {index}").into());
            }
            Ok(index) => Origin::Stage(index),
            Err(_) => self.named(from),
        };
        let why = match origin {
            Origin::Stage(index) if index == own => {
                format!("circular dependency detected on stage: {}", self.name(own))
            }
            Origin::Stage(index) if index > own => format!(
                "cannot copy from stage {:?}, it needs to be defined before current stage {:?}",
                self.name(index),
                self.name(own)
            ),
            Origin::Image(_) if from.contains('$') => {
                let why = "variable expansion is not supported for --from, define a new stage with \
                           FROM using ARG from global scope as a workaround";
                return Err(why.to_owned().into());
            }
            Origin::Context | Origin::Scratch | Origin::Stage(_) | Origin::Image(_) => {
                return Ok(origin);
            }
        };
        Err(at(lines)(why.into()))
    }

    /// Marks the stages that `target` needs, or with `all` each one, and gives their images.
    pub(super) fn choose(&mut self, target: &str, all: bool) -> Result<Vec<Wanted>, Mistake> {
        let last = self.stages.iter().rposition(|it| target.is_empty() || it.is_called(target));
        let Some(last) = last else {
            let names: Vec<String> = self.stages.iter().map(|stage| stage.from.stage()).collect();
            let hint = suggest(target, names.iter().map(String::as_str), "");
            let missing = format!("target stage {} could not be found{hint}", quote(target));
            let empty = "dockerfile contains no stages to build".to_owned();
            return Err(if self.stages.is_empty() { empty } else { missing }.into());
        };
        let (mut needed, mut images) = (vec![last], Vec::new());
        for index in (0..=last).rev() {
            let wanted = all || needed.contains(&index);
            let Some(stage) = self.stages.get(index).filter(|_| wanted) else { continue };
            let own = u32::try_from(index).unwrap_or(u32::MAX);
            let mut origins = vec![(stage.base.clone(), stage.from.lines())];
            for one in &stage.instructions {
                for from in sources(one) {
                    origins.push((self.origin(from, own, one.lines())?, one.lines()));
                }
            }
            for (origin, lines) in origins.into_iter().rev() {
                match origin {
                    Origin::Stage(earlier) => needed.push(earlier as usize),
                    Origin::Image(written) => {
                        let name = full_name(&written).map_err(at(lines))?;
                        images.retain(|other: &Wanted| other.name != name);
                        images.push(Wanted { written, name, lines });
                    }
                    Origin::Context | Origin::Scratch => {}
                }
                if images.len() > crate::dockerfile::MAX_INSTRUCTIONS {
                    return Ok(api::lacking(api::note!("note.build.images"))?);
                }
            }
            self.stages.iter_mut().skip(index).take(1).for_each(|stage| stage.needed = true);
        }
        images.reverse();
        Ok(images)
    }
}

impl Section {
    pub(super) fn is_called(&self, name: &str) -> bool {
        !name.is_empty() && self.from.arg(2).eq_ignore_ascii_case(name)
    }
}
