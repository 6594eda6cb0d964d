//! Go's `fmt`, for a template's `print`, `println` and `printf`.

use crate::eval::{MAX_BYTES, TOO_LARGE};
use crate::types::{self, Type};
use crate::value::Val;
use serde_json::Value;

/// One `%-5.2f` of a format.
#[derive(Clone, Copy)]
struct Directive<'f> {
    /// All of it behind the `%`.
    text: &'f str,
    flags: &'f str,
    width: usize,
    precision: Option<usize>,
    verb: char,
}

const PLAIN: Directive = Directive { text: "v", flags: "", width: 0, precision: None, verb: 'v' };

fn plain(value: &Val) -> String {
    // Without a width, no result is too large.
    PLAIN.argument(value).unwrap_or_default()
}

/// Go puts a blank between two values if neither is a text.
pub(crate) fn print(args: &[Val]) -> String {
    let (mut out, mut follows_text) = (String::new(), true);
    for value in args {
        if !follows_text && !value.json.is_string() {
            out.push(' ');
        }
        follows_text = value.json.is_string();
        out += &plain(value);
    }
    out
}

pub(crate) fn println(args: &[Val]) -> String {
    Vec::from_iter(args.iter().map(plain)).join(" ") + "\n"
}

pub(crate) fn printf(mut format: &str, args: &[Val]) -> Result<String, String> {
    let (mut out, mut args) = (String::new(), args.iter());
    while let Some((before, behind)) = format.split_once('%') {
        out += before;
        let Some((directive, rest)) = Directive::read(behind) else {
            format = "%!(NOVERB)";
            break;
        };
        format = rest;
        if directive.verb == '%' {
            out.push('%');
            continue;
        }
        match args.next() {
            Some(value) => append(&mut out, &directive.argument(value)?)?,
            None => out += &format!("%!{}(MISSING)", directive.verb),
        }
    }
    out += format;
    let extra = Vec::from_iter(args.map(with_type));
    if !extra.is_empty() {
        out += &format!("%!(EXTRA {})", extra.join(", "));
    }
    Ok(out)
}

/// The first directive of a format that the lab would print otherwise than Go.
pub(crate) fn unmodelled(mut format: &str) -> Option<String> {
    loop {
        let (_, behind) = format.split_once('%')?;
        let (directive, rest) = Directive::read(behind)?;
        let is_lacking = directive.flags.contains('#') || "*[eEgGOUp".contains(directive.verb);
        if is_lacking && directive.text != "g" {
            return Some(format!("%{}", directive.text));
        }
        format = rest;
    }
}

fn append(out: &mut String, text: &str) -> Result<(), String> {
    out.push_str(text);
    if out.len() > MAX_BYTES { Err(TOO_LARGE.to_owned()) } else { Ok(()) }
}

fn with_type(value: &Val) -> String {
    if value.json.is_null() {
        return "<nil>".to_owned();
    }
    format!("{}={}", value.type_name(), types::show(&value.json, value.of, true))
}

/// Takes the digits from the beginning of a text. Rust's formatter takes no greater number.
fn take_number(text: &mut &str) -> usize {
    let rest = text.trim_start_matches(|next: char| next.is_ascii_digit());
    let number = text.strip_suffix(rest).and_then(|digits| digits.parse::<u16>().ok());
    *text = rest;
    number.unwrap_or(0).into()
}

impl<'f> Directive<'f> {
    /// The directive with which the text behind a `%` begins, and the rest of that text.
    fn read(text: &'f str) -> Option<(Self, &'f str)> {
        let mut rest = text.trim_start_matches(['-', '+', ' ', '0', '#']);
        let flags = text.strip_suffix(rest)?;
        let (width, mut precision) = (take_number(&mut rest), None);
        if let Some(behind) = rest.strip_prefix('.') {
            rest = behind;
            precision = Some(take_number(&mut rest));
        }
        let verb = rest.chars().next()?;
        rest = rest.strip_prefix(verb)?;
        Some((Self { text: text.strip_suffix(rest)?, flags, width, precision, verb }, rest))
    }

    fn argument(self, value: &Val) -> Result<String, String> {
        if self.verb == 'T' {
            return Ok(self.padded("", &value.type_name()));
        }
        // Go follows a pointer to a structure, but no pointer within it.
        if value.of.is_pointer() && value.json.is_object() {
            return Ok(format!("&{}", self.value(&value.json, value.of.behind())?));
        }
        self.value(&value.json, value.of)
    }

    /// A directive applies to each element of a list, a map or a structure.
    fn value(self, json: &Value, of: Type) -> Result<String, String> {
        let Some(Compound { open, members, close }) = self.compound(json, of) else {
            let value = Val { json: json.clone(), of };
            let unfit = || format!("%!{}({})", self.verb, with_type(&value));
            return Ok(self.scalar(&value).unwrap_or_else(unfit));
        };
        let mut out = open.to_owned();
        for (at, Member { label, value }) in members.iter().enumerate() {
            if at > 0 {
                out.push(' ');
            }
            if let Some(label) = label {
                out += &format!("{label}:");
            }
            append(&mut out, &self.value(&value.json, value.of)?)?;
        }
        Ok(out + close)
    }

    fn compound(self, json: &Value, of: Type) -> Option<Compound> {
        if json.is_array() || of.is_list() {
            let items = json.as_array().into_iter().flatten();
            let members = items.map(|item| Member::new(None, item, of.element())).collect();
            return Some(Compound { open: "[", members, close: "]" });
        }
        if of.is_map() || json.is_object() && of == Type::Unknown {
            let mut map = json.as_object().cloned().unwrap_or_default();
            map.sort_keys();
            let members =
                map.iter().map(|(key, item)| Member::new(self.text(key), item, of.element()));
            return Some(Compound { open: "map[", members: members.collect(), close: "]" });
        }
        let has_names = self.verb == 'v' && self.flags.contains('+');
        let mut members = Vec::new();
        for field in of.fields() {
            let found = field.key.map_or(Some(json), |key| json.get(key));
            let label = has_names.then(|| field.name.to_owned());
            members.push(Member::new(label, found.unwrap_or(&field.of.zero()), field.of));
        }
        (!members.is_empty()).then_some(Compound { open: "{", members, close: "}" })
    }

    /// A single value, unless the verb does not fit its type.
    fn scalar(self, value: &Val) -> Option<String> {
        let shown = types::show(&value.json, value.of, true);
        let has_words = matches!(value.of.behind(), Type::Duration | Type::FileMode);
        match (&value.json, self.verb) {
            (Value::String(_) | Value::Null, 's' | 'q' | 'x' | 'X') if value.of == Type::Bytes => {
                let bytes = types::unbase64(value.json.as_str().unwrap_or(""));
                self.text(&String::from_utf8_lossy(&bytes))
            }
            (Value::String(_) | Value::Object(_), _) => self.text(&shown),
            (Value::Number(_), 's' | 'q' | 'x' | 'X') if has_words => self.text(&shown),
            (_, 'v') | (Value::Bool(_), 't') => Some(self.padded("", &shown)),
            (Value::Number(number), _) if number.is_f64() || value.of == Type::Float => {
                self.float(number.as_f64()?)
            }
            (Value::Number(number), _) => self.integer(number.as_i64()?),
            _ => None,
        }
    }

    fn text(self, text: &str) -> Option<String> {
        let text: String = text.chars().take(self.precision.unwrap_or(usize::MAX)).collect();
        let body = match self.verb {
            's' | 'v' => text,
            'q' => crate::quote(&text),
            'x' => text.bytes().map(|byte| format!("{byte:02x}")).collect(),
            'X' => text.bytes().map(|byte| format!("{byte:02X}")).collect(),
            _ => return None,
        };
        Some(self.padded("", &body))
    }

    fn integer(self, number: i64) -> Option<String> {
        let letter = u32::try_from(number).ok().and_then(char::from_u32);
        let letter = letter.unwrap_or(char::REPLACEMENT_CHARACTER);
        let size = number.unsigned_abs();
        let digits = match self.verb {
            'c' => return Some(self.padded("", &letter.to_string())),
            'q' => return Some(self.padded("", &crate::quote_char(letter))),
            'd' => size.to_string(),
            'b' => format!("{size:b}"),
            'o' => format!("{size:o}"),
            'x' => format!("{size:x}"),
            'X' => format!("{size:X}"),
            _ => return None,
        };
        let least = self.precision.unwrap_or(0);
        Some(self.padded(self.sign(number < 0), &format!("{digits:0>least$}")))
    }

    fn float(self, number: f64) -> Option<String> {
        if self.verb == 'g' {
            return Some(Val::new(number).show());
        }
        let digits = format!("{:.*}", self.precision.unwrap_or(6), number.abs());
        matches!(self.verb, 'f' | 'F').then(|| self.padded(self.sign(number < 0.0), &digits))
    }

    fn sign(self, is_negative: bool) -> &'static str {
        if is_negative {
            return "-";
        }
        ["+", " "].into_iter().find(|sign| self.flags.contains(sign)).unwrap_or("")
    }

    fn padded(self, sign: &str, body: &str) -> String {
        let room = self.width.saturating_sub(sign.len() + body.chars().count());
        if self.flags.contains('-') {
            return [sign, body, &" ".repeat(room)].concat();
        }
        if self.flags.contains('0') {
            return [sign, &"0".repeat(room), body].concat();
        }
        [&" ".repeat(room), sign, body].concat()
    }
}

/// A list, a map or a structure, taken apart.
struct Compound {
    open: &'static str,
    members: Vec<Member>,
    close: &'static str,
}

struct Member {
    /// A map's key or a field's name.
    label: Option<String>,
    value: Val,
}

impl Member {
    fn new(label: Option<String>, json: &Value, of: Type) -> Self {
        Self { label, value: Val { json: json.clone(), of } }
    }
}
