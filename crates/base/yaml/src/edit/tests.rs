//! Exact edits, and random ones on the same texts.

use super::{line_of, rewrite};
use crate::Dialect;
use serde_json::{Value, json};
use test_support::dice::Dice;

const DIALECTS: [Dialect; 2] = [Dialect::Stack, Dialect::Stack29];

/// Each text has to become the second one when it is asked for that one's value.
const EDITS: &[(&str, &str)] = &[
    ("é: ação  # só\nb: 'x'\nc: \"x\"\n", "é: pão  # só\nb: 'it''s'\nc: \"z\"\n"),
    ("---\na: one\n  two # c\nb: x\n", "---\na: \"yes\" # c\nb: 2\n"),
    ("a:\n    b: 1 # c\n\n# d\nd: 1\n", "a:\n    b: 1 # c\n    e:\n        f: x\n\n# d\nd: 1\n"),
    ("a:\n  b: 1\n  # c: 2\n", "a:\n  b: 1\n  # c: 2\nvolumes:\n  d:\n  e: {}\n"),
    ("deploy: # c\nb: ~ # d\n", "deploy: # c\n  e: 1\nb: # d\n  - node.hostname == node2\n"),
    ("a: {}\nb: # c\n  - x\n", "a:\n  d: 1\nb: [] # c\n"),
    ("a:\n- x\nb: 1\n", "a:\n- x\n- z\nb: 1\nc:\n- d: 1\n  e: 2\n"),
    ("a:\n  # c\n  - p # p\n  - q\n  - r # r\n", "a:\n  - o\n  # c\n  - p # p\n  - r # r\n"),
    ("a:\n  - 80:80 # c\n", "a:\n  - target: 80 # c\n    mode: host\n"),
    ("a:\n  - b: 1\n    c: 2\n  - - x\n", "a:\n  - c: 2\n  - - w\n    - x\n"),
    ("a: 1\n# c\nb: 2\nd:\n  e: 1\n", "# c\nb: 2\n"),
    ("a: { order: x }\nb: [\"80:80\"]\n", "a: { order: z, c: [1] }\nb: [\"80:80\", \"81\"]\n"),
    ("a: [p, q, r] # c\nb: {c, d: }\n", "a: [q] # c\nb: {c: 1, d: \"x,z\" }\n"),
    ("a: [b: 1, c]\n", "a: [{b: 2}, c]\n"),
    ("a: [\n  p, # p\n  q # q\n]\n", "a: [\n  q, # q\n  r\n]\n"),
    ("a: [\n  p, # p\n]\n", "a: [\n  p, # p\n  q,\n]\n"),
    ("{\n\t\"a\": 1,\n\t\"b\": 2\n}\n", "{\n\t\"a\": 1\n}\n"),
    ("{\"a\":null}\n", "{\"a\":{\"b\": \"x\"}, \"c\": null}\n"),
    ("a: | # c\n    x\n\nb: >-\n  x\n", "a: | # c\n    x\n    z\n\nb: >-\n  z\nc: 1\n"),
    ("a:\n  b: |+\n    # x\n\nc: 1\n", "a:\n  b: |+\n    # x\n\n  d: 1\nc: 1\n"),
    ("a: &a\n  b: 1\nc: *a # c\n", "a: &a\n  b: 1\nc: # c\n  <<: *a\n  b: 2\n"),
    ("a: &a {b: 1}\nc: [*a]\n", "a: &a {b: 1}\nc: [{<<: *a, d: 2}]\n"),
    ("a: &a {b: [x]}\nc:\n  <<: *a\n", "a: &a {b: [x]}\nc:\n  <<: *a\n  b:\n    - x\n    - z\n"),
    ("a: &a {b: 1, c: 2}\nd:\n  <<: [*a]\n  e: 3\n", "a: &a {b: 1, c: 2}\nd:\n  c: 2\n  e: 3\n"),
    ("a: &a\n  b: 1\nc:\n  <<: *a\n", "a: &a\n  b: 2\nc:\n  <<: *a\n  b: 1\n"),
    ("a: &a x\nb: *a\n", "a: &a z\nb: x\n"),
    (
        "labels:\n  # c\n  - 'p=1' # p\nb: 1\n",
        "b: 1\ndeploy:\n  labels:\n    # c\n    - 'p=1' # p\n",
    ),
    ("a:\n  # c\n  - 'p' # p\nb:\n  - q\n", "b:\n  - q\n  # c\n  - 'p' # p\n"),
    ("a:\n  p: 'x' # p\n  q: 1\n", "a:\n  q: 1\nb:\n  p: 'x' # p\n"),
];

fn read(text: &str, dialect: Dialect) -> Value {
    Value::Object(crate::read(text.as_bytes(), dialect, "").unwrap())
}

fn as_saved(text: &str) -> [String; 4] {
    [text.into(), text.replace('\n', "\r\n"), format!("\u{feff}{text}"), text.trim_end().into()]
}

#[test]
fn edits_keep_the_rest_of_the_text() {
    for (before, after) in EDITS {
        for (before, after) in as_saved(before).into_iter().zip(as_saved(after)) {
            for dialect in DIALECTS {
                assert_eq!(rewrite(&before, &read(&after, dialect), dialect), Some(after.clone()));
            }
        }
    }
}

#[test]
fn a_key_moves_behind_a_merge_that_would_win() {
    let text = "a: &a {b: 1}\nc:\n  b: 2\n  <<: *a\n";
    let wanted = json!({"a": {"b": 1}, "c": {"b": 3}});
    let [old, new] = DIALECTS.map(|dialect| rewrite(text, &wanted, dialect).unwrap());
    assert_eq!(old, "a: &a {b: 1}\nc:\n  <<: *a\n  b: 3\n");
    assert_eq!(new, text.replace('2', "3"));
}

#[test]
fn what_cannot_be_done_is_refused() {
    for text in ["", "a: [", "- b", "a: &a 1\nb: *a", "b: !!str 2"] {
        assert_eq!(rewrite(text, &json!({"b": 1}), Dialect::Stack), None, "{text}");
    }
}

#[test]
fn lines_are_found_through_aliases_and_merges() {
    for text in as_saved("# é\na: &a\n  b: 1\n  c: {d: 1}\ne:\n  <<: [*a]\n  b: 2\nf: *a\n") {
        assert_eq!(line_of(&text, &["e", "b"]), (2, 7));
        assert_eq!(line_of(&text, &["e", "c", "d"]), (3, 4));
        assert_eq!(line_of(&text, &["f", "b", "z"]), (2, 3));
        assert_eq!(line_of(&text, &["z", "a"]), (0, 1));
    }
}

fn change(dice: &mut Dice, value: &mut Value, top: bool) {
    let new = json!([null, 1.5, "", "no", "é, #: '", "p\nq\n", {}, [], {"k": [{"l": 1}]}, ["x"]]);
    let (new, act) = (new[dice.index(10)].clone(), dice.index(8));
    let size = super::parts(value).len();
    let at = dice.index(size);
    match (value, act) {
        (Value::Object(map), 0) if size > 1 => {
            map.shift_remove(&map.keys().nth(at).unwrap().clone());
        }
        (Value::Object(map), 3..) if size > 0 => {
            change(dice, map.values_mut().nth(at).unwrap(), false)
        }
        (Value::Object(map), _) if top || act == 1 => drop(map.insert(format!("k{at}"), new)),
        (Value::Array(list), 0 | 1) if size > 0 => drop(list.remove(at)),
        (Value::Array(list), 2 | 3) => list.insert(dice.index(size + 1), new),
        (Value::Array(list), 5..) if size > 0 => change(dice, &mut list[at], false),
        (value, _) => *value = new,
    }
}

#[test]
fn random_changes_read_back() {
    let mut dice = Dice::new(1);
    for text in EDITS.iter().flat_map(|(before, after)| [*before, *after]).flat_map(as_saved) {
        for dialect in DIALECTS.repeat(4) {
            let mut wanted = read(&text, dialect);
            (0..=dice.index(3)).for_each(|_| change(&mut dice, &mut wanted, true));
            match rewrite(&text, &wanted, dialect) {
                Some(new) => assert_eq!(read(&new, dialect), wanted),
                // The anchor may be gone, or no longer be a mapping that can be merged.
                None => {
                    assert!(text.contains("&a") && !wanted["a"].is_object(), "{text:?} {wanted}")
                }
            }
        }
    }
}

#[test]
fn mistyped_texts_neither_panic_nor_hang() {
    let (mut dice, typos) = (Dice::new(2), "[]{},:-?&*!|#'\" \n\ré".chars().collect::<Vec<_>>());
    for (before, after) in EDITS.repeat(20) {
        let mut letters: Vec<char> = before.chars().collect();
        letters.insert(dice.index(letters.len()), typos[dice.index(typos.len())]);
        let (text, wanted) = (String::from_iter(letters), read(after, Dialect::Stack));
        assert!(line_of(&text, &["a", "b"]).0 <= 2);
        let new = rewrite(&text, &wanted, Dialect::Stack);
        assert!(new.is_none_or(|new| read(&new, Dialect::Stack) == wanted));
    }
}
