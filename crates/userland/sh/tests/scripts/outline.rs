//! Quoting and outlining a line agree with the shell that runs it.

use crate::host::Host;
use sh::{Options, Outline, quote};
use test_support::dice::Dice;

const SIGNS: &str = "ab1 \t'\"\\$`|&;<>()*?[]{},~#!=-çã🐳";

fn argument(dice: &mut Dice) -> String {
    let signs = Vec::from_iter(SIGNS.chars());
    (0..dice.below(7)).map(|_| dice.pick(&signs)).collect()
}

/// One of the ways in which a person protects a text from the shell.
fn spelling(text: &str, dice: &mut Dice) -> String {
    let escaped = |is_special: fn(char) -> bool| {
        String::from_iter(
            text.chars().flat_map(|c| is_special(c).then_some('\\').into_iter().chain([c])),
        )
    };
    match dice.below(3) {
        0 if !text.is_empty() => escaped(|c| !c.is_alphanumeric()),
        1 => format!("\"{}\"", escaped(|c| "\"\\$`".contains(c))),
        _ => quote(text),
    }
}

#[test]
fn the_outline_has_the_words_that_the_shell_passes_on() {
    let mut host = Host::new(Options::default());
    for seed in 0..300 {
        let mut dice = Dice::new(seed);
        let arguments = Vec::from_iter((0..=dice.below(4)).map(|_| argument(&mut dice)));
        let written = Vec::from_iter(arguments.iter().map(|it| spelling(it, &mut dice)));
        let blank = dice.pick(&[" ", "  ", "\t", " \\\n "]);
        let line = format!("A=é true; printf '<%s>' {} 2>&1 | cat # b", written.join(blank));

        let printed = String::from_iter(arguments.iter().map(|it| format!("<{it}>")));
        assert_eq!(host.line(&line), printed, "{line}");
        let calls = Outline::of(&line).calls;
        assert_eq!(Vec::from_iter(calls.iter().map(|it| it.program())), ["true", "printf", "cat"]);
        assert_eq!(calls[1].words[2..], arguments, "{line}");
        assert_eq!(calls[1].written(&line)[2..], written, "{line}");
    }
}

#[test]
fn a_call_knows_where_it_stands() {
    let line = "while true; do a $(b -q) `c` <in | d; done >out; cat <<E\ne; f\nE\ng 'h";
    let outline = Outline::of(line);
    let marked = |has: fn(&sh::Call) -> bool| {
        Vec::from_iter(outline.calls.iter().filter(|it| has(it)).map(sh::Call::program)).join(" ")
    };
    assert_eq!(marked(|_| true), "true a b c d cat g");
    assert_eq!(marked(|it| it.is_in_while), "true a b c d");
    assert_eq!(marked(|it| it.is_nested), "b c");
    assert_eq!(marked(|it| it.is_piped && it.writes == ["out"]), "d");
    assert_eq!(marked(|it| it.reads == ["in"] && it.words[1..] == ["$(b -q)", "$(c)"]), "a");
    assert!(outline.ends_in_quotes);
}
