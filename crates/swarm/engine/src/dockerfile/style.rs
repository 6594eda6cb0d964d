//! BuildKit's remarks on a Dockerfile's style (`frontend/dockerfile/linter`).

use super::{Dockerfile, Instruction, MAX_INSTRUCTIONS, Mistake, suggest};
use api::{BuildWarning, Complaint, Lines};
use template::quote;

/// A rule's name, and what it asks for.
type Rule = (&'static str, &'static str);

const STAGE_CASING: Rule = ("StageNameCasing", "Stage names should be lowercase");
const AS_CASING: Rule =
    ("FromAsCasing", "The 'as' keyword should match the case of the 'from' keyword");
const CONTINUATION: Rule =
    ("NoEmptyContinuation", "Empty continuation lines will become errors in a future release");
const CASING: Rule = (
    "ConsistentInstructionCasing",
    "All commands within the Dockerfile should use the same casing (either upper or lower)",
);
const DUPLICATE: Rule = ("DuplicateStageName", "Stage names should be unique");
const RESERVED: Rule = ("ReservedStageName", "Reserved words should not be used as stage names");
const JSON_ARGS: Rule = (
    "JSONArgsRecommended",
    "JSON arguments recommended for ENTRYPOINT/CMD to prevent unintended behavior related to OS \
     signals",
);
const MAINTAINER: Rule = (
    "MaintainerDeprecated",
    "The MAINTAINER instruction is deprecated, use a label instead to define an image author",
);
const ARG_IN_FROM: Rule = ("UndefinedArgInFrom", "FROM command must use declared ARGs");
const WORKDIR: Rule = (
    "WorkdirRelativePath",
    "Relative workdir without an absolute workdir declared within the build can have unexpected \
     results if the base image changes",
);
const UNDEFINED: Rule = ("UndefinedVar", "Variables should be defined before their use");
const MULTIPLE: Rule = (
    "MultipleInstructionsDisallowed",
    "Multiple instructions of the same type should not be used in the same stage",
);
const LEGACY: Rule = (
    "LegacyKeyValueFormat",
    "Legacy key/value format with whitespace separator should not be used",
);
const DEFAULT_IN_FROM: Rule = (
    "InvalidDefaultArgInFrom",
    "Default value for global ARG results in an empty or invalid base image name",
);
const TARGET_PLATFORM: Rule = (
    "RedundantTargetPlatform",
    "Setting platform to predefined $TARGETPLATFORM in FROM is redundant as this is the default \
     behavior",
);
const SECRETS: Rule =
    ("SecretsUsedInArgOrEnv", "Sensitive data should not be used in the ARG or ENV commands");
const CONSTANT_PLATFORM: Rule =
    ("FromPlatformFlagConstDisallowed", "FROM --platform flag should not use a constant value");
const PROTOCOL: Rule = ("ExposeProtoCasing", "Protocol in EXPOSE instruction should be lowercase");
const PORT_FORMAT: Rule = (
    "ExposeInvalidFormat",
    "IP address and host-port mapping should not be used in EXPOSE instruction. This will become \
     an error in a future release",
);

/// A variable with one of these words in its name is taken for a secret.
const SENSITIVE: &str = "apikey auth credential credentials key password pword passwd secret token";

/// The remarks on one file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Style {
    /// The rules that `# check=skip=…` names.
    skipped: Vec<String>,
    /// `# check=error=true`: a remark fails the build.
    strict: bool,
    /// The rule of each remark so far.
    broken: Vec<String>,
    /// Remarks that the client has not got yet.
    pub(crate) untold: Vec<BuildWarning>,
}

/// What the rules remember of one stage.
#[derive(Clone, Default)]
pub(crate) struct Seen {
    /// The last `CMD`, `ENTRYPOINT` and `HEALTHCHECK`.
    last: Vec<(String, Lines)>,
    workdir: bool,
}

impl Seen {
    /// A stage that begins with another inherits only its working directory.
    pub(crate) fn begin_stage(&mut self) {
        self.last.clear();
    }
}

fn is_lower(word: &str) -> bool {
    word == word.to_lowercase()
}

fn is_upper(word: &str) -> bool {
    word == word.to_uppercase()
}

impl Style {
    /// With the value of the directive `check`.
    pub(crate) fn new(directive: &str) -> Result<Self, Complaint> {
        let mut style = Self::default();
        for option in directive.split(';').filter(|_| !directive.is_empty()) {
            let invalid =
                || format!("failed to parse check options: invalid check option {}", quote(option));
            let (key, value) = option.split_once('=').ok_or_else(invalid)?;
            match key.trim() {
                "skip" => style.skipped = value.split(',').map(|n| n.trim().to_owned()).collect(),
                "error" => style.strict = super::truth(value.trim()).ok_or_else(invalid)?,
                "experimental" => return api::lacking("# check=experimental"),
                _ => return Err(invalid().into()),
            }
        }
        Ok(style)
    }

    /// Whether a remark by this rule would be kept.
    fn listens(&self, (rule, _): Rule) -> bool {
        let skipped = self.skipped.iter().any(|name| name == rule || name == "all");
        !skipped && self.broken.len() < MAX_INSTRUCTIONS
    }

    fn warn(&mut self, (rule, about): Rule, text: &str, lines: Lines) {
        // A trigger of a base image has no line.
        if self.listens((rule, about)) && lines.0 != 0 {
            let [rule, about, text] = [rule, about, text].map(str::to_owned);
            self.broken.push(rule.clone());
            self.untold.push(BuildWarning { rule, about, text, lines });
        }
    }

    /// Fails if there are remarks and the file has asked for that.
    pub(crate) fn verdict(&self) -> Result<(), Complaint> {
        let mut rules = self.broken.clone();
        rules.sort();
        rules.dedup();
        match self.strict && !rules.is_empty() {
            true => Err(format!("lint violation found for rules: {}", rules.join(", ")).into()),
            false => Ok(()),
        }
    }

    /// Checks a file as it is written. The remarks end at its first mistake.
    pub(crate) fn file(&mut self, file: &Dockerfile) -> Result<(), Mistake> {
        for line in file.instructions.iter().filter(|it| it.has_gap).map(|it| it.last_line) {
            self.warn(CONTINUATION, "Empty continuation line", (line, line));
        }
        let checked = file.check();
        let end = checked.as_ref().err().and_then(|why| why.lines).map_or(u32::MAX, |at| at.0);
        for one in file.instructions.iter().take_while(|one| one.line <= end) {
            self.words(one);
        }
        checked?;
        let mut names = Vec::new();
        for from in file.instructions.iter().filter(|it| it.name == "FROM" && it.args.len() == 3) {
            let name = from.stage();
            if matches!(name.as_str(), "scratch" | "context") {
                let text =
                    format!("Stage name should not use the same name as reserved stage {name:?}");
                self.warn(RESERVED, &text, from.lines());
            }
            if names.contains(&name) {
                let text = format!("Duplicate stage name {name:?}, stage names should be unique");
                self.warn(DUPLICATE, &text, from.lines());
            }
            names.push(name);
        }
        let staged = || file.instructions.iter().skip_while(|it| it.name != "FROM");
        let count = |case: fn(&str) -> bool| staged().filter(|it| case(it.keyword())).count();
        let lower = count(is_lower) > count(is_upper);
        for one in staged() {
            let word = one.keyword();
            if !(if lower { is_lower(word) } else { is_upper(word) }) {
                let case = if lower { "lowercase" } else { "uppercase" };
                let text = format!(
                    "Command '{word}' should match the case of the command majority ({case})"
                );
                self.warn(CASING, &text, one.lines());
            }
        }
        Ok(())
    }

    /// The rules that need nothing but an instruction's own words.
    fn words(&mut self, one: &Instruction) {
        if one.name == "MAINTAINER" {
            let text = "Maintainer instruction is deprecated in favor of using label";
            self.warn(MAINTAINER, text, one.lines());
        }
        let ("FROM", [_, word, name]) = (one.name.as_str(), one.args.as_slice()) else { return };
        if !is_lower(name) {
            let text = format!("Stage name '{name}' should be lowercase");
            self.warn(STAGE_CASING, &text, one.lines());
        }
        let from = one.keyword();
        if (is_lower(from) && !is_lower(word)) || (is_upper(from) && !is_upper(word)) {
            let text = format!("'{word}' and '{from}' keywords' casing do not match");
            self.warn(AS_CASING, &text, one.lines());
        }
    }

    /// Checks a `FROM`. `by_default` is its image if no `--build-arg` is given.
    pub(crate) fn base(
        &mut self,
        from: &Instruction,
        by_default: &str,
        unset: &[String],
        declared: &[String],
    ) {
        if api::Reference::parse(by_default).is_err() {
            let text = format!(
                "Default value for ARG {} results in empty or invalid base image name",
                from.arg(0)
            );
            self.warn(DEFAULT_IN_FROM, &text, from.lines());
        }
        let listens = self.listens(ARG_IN_FROM);
        for name in unset.iter().filter(|name| listens && !declared.contains(name)) {
            let hint = suggest(name, declared.iter().map(String::as_str), "");
            let text = format!("FROM argument '{name}' is not declared{hint}");
            self.warn(ARG_IN_FROM, &text, from.lines());
        }
        let platform = from.flag("platform");
        let named_for_it = platform.split('/').any(|part| from.stage().contains(part));
        if matches!(platform, "$TARGETPLATFORM" | "${TARGETPLATFORM}") {
            let text = TARGET_PLATFORM.1.replace("$TARGETPLATFORM", platform);
            self.warn(TARGET_PLATFORM, &text, from.lines());
        } else if !platform.contains('$') && !named_for_it {
            let text = format!("FROM --platform flag should not use constant value {platform:?}");
            self.warn(CONSTANT_PLATFORM, &text, from.lines());
        }
    }

    /// Names the variables of an instruction that are neither set nor `declared` by an `ARG`.
    pub(crate) fn unset(&mut self, lines: Lines, unset: &[String], known: [&[String]; 2]) {
        let [env, declared] = known;
        for name in unset.iter().filter(|name| !declared.contains(name)) {
            if self.listens(UNDEFINED) && lines.0 != 0 {
                let names = env.iter().filter_map(|entry| entry.split('=').next());
                let hint = suggest(name, names.chain(declared.iter().map(String::as_str)), "$");
                let text = format!("Usage of undefined variable '${name}'{hint}");
                self.warn(UNDEFINED, &text, lines);
            }
        }
    }

    /// Checks an expanded instruction of a stage that is built.
    pub(crate) fn instruction(&mut self, one: &Instruction, seen: &mut Seen, has_shell: bool) {
        let (name, lines) = (one.name.as_str(), one.lines());
        if matches!(name, "CMD" | "ENTRYPOINT" | "HEALTHCHECK") {
            if let Some((_, earlier)) = seen.last.iter().rfind(|(other, _)| other == name) {
                let text = format!(
                    "Multiple {name} instructions should not be used in the same stage because \
                     only the last one will be used"
                );
                self.warn(MULTIPLE, &text, *earlier);
            }
            seen.last.push((name.to_owned(), lines));
        }
        if matches!(name, "ENV" | "LABEL") && one.is_legacy_pair() {
            let text = format!(
                "\"{name} key=value\" should be used instead of legacy \"{name} key value\" format"
            );
            self.warn(LEGACY, &text, lines);
        }
        match name {
            "CMD" | "ENTRYPOINT" if !one.listed && !has_shell => {
                self.warn(JSON_ARGS, &JSON_ARGS.1.replace("ENTRYPOINT/CMD", name), lines);
            }
            "ARG" | "ENV" => self.secrets(one),
            "WORKDIR" => {
                let is_first = !std::mem::replace(&mut seen.workdir, true);
                if is_first && !one.arg(0).starts_with('/') {
                    let text = format!(
                        "Relative workdir {} can have unexpected results if the base image changes",
                        quote(one.arg(0))
                    );
                    self.warn(WORKDIR, &text, lines);
                }
            }
            "EXPOSE" => one.args.iter().for_each(|port| self.port(port, lines)),
            _ => {}
        }
    }

    /// Checks the names that an `ARG` or an `ENV` gives.
    fn secrets(&mut self, one: &Instruction) {
        let words = one.args.iter().step_by(if one.name == "ENV" { 2 } else { 1 });
        for key in words.filter_map(|word| word.split('=').next()) {
            let has = |word: &str| key.split('_').any(|part| part.eq_ignore_ascii_case(word));
            if SENSITIVE.split(' ').any(has) && !has("public") {
                let text = format!(
                    "Do not use ARG or ENV instructions for sensitive data ({} {})",
                    one.name,
                    quote(key)
                );
                self.warn(SECRETS, &text, one.lines());
            }
        }
    }

    fn port(&mut self, port: &str, lines: Lines) {
        if port.contains(':') {
            let text = format!(
                "EXPOSE instruction should not define an IP address or host-port mapping, found \
                 '{port}'"
            );
            self.warn(PORT_FORMAT, &text, lines);
        }
        if port.split_once('/').is_some_and(|(_, protocol)| !is_lower(protocol)) {
            let text =
                format!("Defined protocol '{port}' in EXPOSE instruction should be lowercase");
            self.warn(PROTOCOL, &text, lines);
        }
    }
}
