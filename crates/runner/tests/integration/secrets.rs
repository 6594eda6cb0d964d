//! Random secrets under random names reach no report, and no link without the user's knowledge.

use crate::common;
use rehearsal::passwords::{Examples, fields};
use std::fs;
use std::path::Path;
use test_support::dice::Dice;

/// `¶` is a name and `§` a secret. Each stands right above the line that a fix changes.
const PLACES: [&str; 12] = [
    "environment:\n      ¶: §",
    "environment:\n      - ¶=§",
    "environment: {¶: '§'}",
    "environment: [\"¶=a §\"]",
    "environment:\n      ¶: |\n        first\n        §",
    "environment:\n      ¶: ${¶:-§}",
    "environment:\n      ¶: https://example.org/a/§?b=c",
    "labels:\n      ¶: §",
    "logging:\n      options: {¶: §}",
    "x-¶: [§]",
    "# ¶ was §",
    "init: true # §",
];

fn random(dice: &mut Dice, signs: &str, length: usize) -> String {
    (0..length).map(|_| char::from(dice.pick(signs.as_bytes()))).collect()
}

fn secret(dice: &mut Dice) -> String {
    let signs = dice.pick(&["bcdfghjklmnpqrstvwxz", "0123456789abcdef", "ABCDEFGHijklmnop2345_-"]);
    let length = 8 + dice.index(32);
    "k".to_owned() + &random(dice, signs, length)
}

/// A stack in which every service needs a fix, and its secrets.
fn planted(dice: &mut Dice, places: &[&str]) -> (String, Vec<String>) {
    let (mut stack, mut secrets) = ("services:\n".to_owned(), Vec::new());
    for (number, place) in places.iter().enumerate() {
        let name = "V".to_owned() + &random(dice, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_", 9);
        let secret = secret(dice);
        let line = place.replace('¶', &name).replace('§', &secret);
        stack += &format!("  s{number}:\n    image: nginx\n    {line}\n");
        stack += "    deploy: {restart_policy: {condition: none}}\n";
        secrets.push(secret);
    }
    (stack, secrets)
}

#[test]
fn no_format_of_a_report_has_a_planted_secret() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("secrets");
    fs::create_dir_all(&folder).unwrap();
    for seed in test_support::sweep::sample(4, 0..48) {
        let dice = &mut Dice::new(seed);
        let places = &PLACES[usize::try_from(seed / 4 + seed * 3).unwrap() % 10..][..3];
        let (mut stack, mut secrets) = planted(dice, places);
        // This service prints its variable and an argument, so the report quotes them.
        let [variable, argument] = [secret(dice), secret(dice) + "12345"];
        stack += &format!(
            "  loud:\n    image: alpine\n    environment: {{X: {variable}}}\n    \
             command: [sh, -c, 'echo said $$X {argument}; exit 1']\n    \
             deploy: {{restart_policy: {{max_attempts: 1}}}}\n"
        );
        secrets.extend([variable, argument]);
        let file = folder.join(format!("{seed}.yml"));
        fs::write(&file, &stack).unwrap();
        let format = ["text", "json", "github", "sarif"][usize::try_from(seed % 4).unwrap()];
        let mut program = common::program();
        program.arg("rehearse").arg(&file).args(["--cluster", "1 manager", "--format", format]);
        let output = program.output().unwrap();
        let report = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(report.contains("said") && report.contains("condition: none"), "{stack}{report}");
        let leaked = secrets.iter().find(|it| report.to_lowercase().contains(&it.to_lowercase()));
        assert_eq!(leaked, None, "{stack}{report}");
    }
}

#[test]
fn a_planted_secret_is_replaced_in_a_link_or_listed() {
    let (mut replaced, mut listed) = (0, 0);
    for seed in test_support::sweep::sample(200, 0..2000) {
        let (mut stack, secrets) = planted(&mut Dice::new(seed), &PLACES);
        // Docker reads neither a broken file nor a second document, but the link holds both.
        stack = [stack.clone(), format!("\t{stack}"), format!("a: b\n---\n{stack}")]
            [seed as usize % 3]
            .clone();
        let text = Examples::default().replace_in(&stack).0.unwrap_or(stack);
        let private = fields(&text).into_iter().filter(|field| !field.is_harmless);
        let values = String::from_iter(private.map(|field| &text[field.span]));
        for secret in secrets {
            assert_eq!(text.contains(&secret), values.contains(&secret), "{secret} in {text}");
            *(if text.contains(&secret) { &mut listed } else { &mut replaced }) += 1;
        }
    }
    assert!(replaced > 0 && listed > 0);
}
