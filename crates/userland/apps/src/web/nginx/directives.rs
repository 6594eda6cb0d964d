//! The directives that nginx knows, and the place and form that each must have.

use super::config::Directive;
use crate::web::findings::Findings;
use std::collections::BTreeMap;

const TABLE: &str = include_str!("directives.txt");

/// The version that brought the directive `http2`, and removed `ssl`.
const HTTP2_SINCE: [u32; 3] = [1, 25, 1];

/// The kind of block in which a directive stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Context {
    Main,
    Events,
    Http,
    Server,
    Location,
    Upstream,
    ServerIf,
    If,
    Limit,
    /// A table such as `map`, or a block of which the lab knows nothing.
    Unread,
}

impl Context {
    /// The context inside a block that stands in this one.
    pub(super) fn inside(self, block: &str) -> Self {
        match block {
            _ if self == Self::Unread => Self::Unread,
            "events" => Self::Events,
            "http" => Self::Http,
            "server" => Self::Server,
            "location" => Self::Location,
            "upstream" => Self::Upstream,
            "if" if self == Self::Server => Self::ServerIf,
            "if" => Self::If,
            "limit_except" => Self::Limit,
            _ => Self::Unread,
        }
    }

    fn in_table(word: &str) -> Self {
        match word {
            "main" => Self::Main,
            "server-if" => Self::ServerIf,
            "limit" => Self::Limit,
            block => Self::Main.inside(block),
        }
    }
}

#[derive(Clone, Copy, Default)]
enum Type {
    #[default]
    Text,
    Flag,
    Number,
    Size,
    Time,
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_time(text: &str) -> bool {
    let mut units = text.split(|letter: char| letter.is_ascii_digit() || letter == ' ');
    text.starts_with(|letter: char| letter.is_ascii_digit())
        && units.all(|unit| matches!(unit, "" | "ms" | "s" | "m" | "h" | "d" | "w" | "M" | "y"))
}

impl Type {
    fn check(self, name: &str, value: &str) -> Result<(), String> {
        let small = value.to_ascii_lowercase();
        match self {
            Self::Flag if small != "on" && small != "off" => Err(format!(
                "invalid value \"{value}\" in \"{name}\" directive, it must be \"on\" or \"off\""
            )),
            Self::Number if !is_number(value) => {
                Err(format!("\"{name}\" directive invalid number"))
            }
            Self::Size if !is_number(small.strip_suffix(['k', 'm', 'g']).unwrap_or(value)) => {
                Err(format!("\"{name}\" directive invalid value"))
            }
            Self::Time if !is_time(value) => Err(format!("\"{name}\" directive invalid value")),
            Self::Text | Self::Flag | Self::Number | Self::Size | Self::Time => Ok(()),
        }
    }
}

/// What the lab says about a valid directive.
#[derive(Clone, Copy, Default)]
enum Remark {
    #[default]
    None,
    WithoutEffect,
    WithoutEffectUnlessOff,
    Unchecked,
}

#[derive(Clone, Default)]
struct Form {
    contexts: Vec<Context>,
    least: usize,
    most: usize,
    is_block: bool,
    is_single: bool,
    arguments: Type,
    remark: Remark,
}

impl Form {
    fn read(contexts: &str, count: &str, traits: &str) -> Self {
        let (least, most) = count.split_once('-').unwrap_or((count, count));
        let mut form = Self {
            contexts: contexts.split(' ').map(Context::in_table).collect(),
            least: least.parse().unwrap_or(0),
            most: most.parse().unwrap_or(usize::MAX),
            ..Self::default()
        };
        for word in traits.split(' ') {
            match word {
                "block" => form.is_block = true,
                "once" => form.is_single = true,
                "flag" => form.arguments = Type::Flag,
                "number" => form.arguments = Type::Number,
                "size" => form.arguments = Type::Size,
                "time" => form.arguments = Type::Time,
                "noted" => form.remark = Remark::WithoutEffect,
                "unless-off" => form.remark = Remark::WithoutEffectUnlessOff,
                "unchecked" => form.remark = Remark::Unchecked,
                _ => assert_eq!(word, "-", "a trait in directives.txt"),
            }
        }
        form
    }

    fn check(&self, directive: &Directive, opens: bool) -> Result<(), String> {
        let Directive { name, args, .. } = directive;
        if opens && !self.is_block {
            return Err(format!("directive \"{name}\" is not terminated by \";\""));
        }
        if self.is_block && !opens {
            return Err(format!("directive \"{name}\" has no opening \"{{\""));
        }
        if !(self.least..=self.most).contains(&args.len()) {
            return Err(format!("invalid number of arguments in \"{name}\" directive"));
        }
        args.iter().try_for_each(|value| self.arguments.check(name, value))
    }
}

/// The directives of one version.
pub(super) struct Directives {
    forms: BTreeMap<&'static str, Vec<Form>>,
    /// A loaded module may bring any directive and any variable.
    pub(super) has_modules: bool,
}

impl Directives {
    pub(super) fn of(version: [u32; 3]) -> Self {
        let lacking = if version < HTTP2_SINCE { "http2" } else { "ssl" };
        let mut forms: BTreeMap<_, Vec<Form>> = BTreeMap::new();
        for line in TABLE.lines().filter(|line| !line.starts_with('#')) {
            let columns: Vec<&str> = line.split(" | ").collect();
            let [contexts, count, traits, names] = columns[..] else { continue };
            let form = Form::read(contexts, count, traits);
            for name in names.split(' ').filter(|name| *name != lacking) {
                forms.entry(name).or_default().push(form.clone());
            }
        }
        Self { forms, has_modules: false }
    }

    /// Whether a block may hold a directive only once.
    pub(super) fn is_single(&self, name: &str) -> bool {
        self.forms.get(name).is_some_and(|forms| forms.iter().all(|form| form.is_single))
    }

    /// `opens` says that a block follows the directive.
    pub(super) fn check(
        &mut self,
        directive: &Directive,
        context: Context,
        opens: bool,
        findings: &mut Findings,
    ) -> Result<(), String> {
        let name = directive.name.as_str();
        self.has_modules |= name == "load_module";
        let Some(forms) = self.forms.get(name) else {
            if !self.has_modules {
                return Err(format!("unknown directive \"{name}\""));
            }
            findings.unchecked(name);
            return Ok(());
        };
        let Some(form) = forms.iter().find(|form| form.contexts.contains(&context)) else {
            return Err(format!("\"{name}\" directive is not allowed here"));
        };
        form.check(directive, opens)?;
        match form.remark {
            Remark::None => {}
            Remark::WithoutEffectUnlessOff if directive.arg(0) == "off" => {}
            Remark::WithoutEffect | Remark::WithoutEffectUnlessOff => findings.without_effect(name),
            Remark::Unchecked => findings.unchecked(name),
        }
        Ok(())
    }
}
