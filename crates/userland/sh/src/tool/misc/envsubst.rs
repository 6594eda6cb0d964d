//! `envsubst`: puts the values of exported variables into a text.

use crate::tool::Ctx;

/// Bytes of the result.
const MAX_BYTES: usize = 16 << 20;

/// The name that a text begins with, as `NAME` or `{NAME}`, and what follows it.
fn name(text: &str) -> Option<(&str, &str)> {
    let inner = text.strip_prefix('{').unwrap_or(text);
    let end = inner.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(inner.len());
    let (name, rest) = inner.split_at(end);
    let rest = if text.starts_with('{') { rest.strip_prefix('}')? } else { rest };
    name.starts_with(|c: char| !c.is_ascii_digit()).then_some((name, rest))
}

/// The first word, if there is one, names the only variables that are replaced. The exit status.
pub(in crate::tool) fn envsubst(ctx: &mut Ctx<'_>, text: &str) -> i32 {
    let (variables, words) = (ctx.env.exported(), ctx.words);
    let is_wanted = |own: &str| {
        words
            .get(1)
            .is_none_or(|list| list.split('$').skip(1).filter_map(name).any(|it| it.0 == own))
    };
    let mut pieces = text.split('$');
    ctx.print(pieces.next().unwrap_or_default());
    for piece in pieces {
        let found = name(piece).filter(|(name, _)| is_wanted(name));
        let value = |name| variables.get(name).map_or("", String::as_str);
        let (value, rest) = found.map_or(("$", piece), |(name, rest)| (value(name), rest));
        ctx.print([value, rest].concat());
        if ctx.out.len() > MAX_BYTES {
            ctx.out.clear();
            ctx.complain(
                api::not_modelled(api::note!("note.sh.output", most = "16 MiB"))
                    .behind("envsubst: "),
            );
            return 1;
        }
    }
    0
}
