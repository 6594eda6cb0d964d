//! The reference of the lesson format, as Markdown for the guide. The words and columns come from
//! the parser's own lists, and each column's example is read from a running lab.

mod words;

use crate::lint::steps::COLUMN_VALUES;
use lesson::checks::columns;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::{Lesson, ready_workbench};
use lesson_text::Words;
use locale::{Language, Text, text};
use words::TABLES;

/// A lab with one object of each kind.
const SAMPLE: &str = "---\nid: x\ncluster: 1 manager\nseed: 1\n---\n```setup
root@node1 $ docker run -d --name solto -p 9090:80 -v dados:/dados nginx
root@node1 $ docker network create -d overlay interna
root@node1 $ echo a | docker secret create senha -; echo a | docker config create pagina -
root@node1 $ docker service create --name web -p 8080:80 -p mode=host,target=80,published=81 \\
> --network interna --secret senha --config pagina --constraint node.role==manager \\
> --label com.docker.stack.namespace=loja nginx
root@node1 $ docker service update --env-add COR=azul web
```\n";

/// The whole reference in a language that has a guide.
#[must_use]
pub fn markdown(language: Language) -> String {
    let table = |title: Text, head: Text| {
        format!("\n### {}\n\n| {} |\n|---|---|---|\n", title.of(language), head.of(language))
    };
    let mut out = String::new();
    for (title, words) in TABLES {
        out.push_str(&table(title, text!("reference.head-of-words")));
        for (word, example, meaning) in words {
            out.push_str(&format!(
                "| `{word}` | `{}` | {} |\n",
                example.replace('|', "\\|"),
                meaning.of(language)
            ));
        }
    }
    out.push_str(&table(text!("reference.columns"), text!("reference.head-of-columns")));
    let workbench = ready_workbench(&Lesson::read("", SAMPLE).0, 1);
    for (word, kind) in Kind::ALL {
        let all = facts(kind, &workbench).unwrap_or_default();
        let name = kind.name().of(language);
        out.push_str(&format!("| **`{word}`** ({name}) | `{word} count >= 1` | |\n"));
        for column in columns::names(kind).filter(|column| *column != "id") {
            let values = all.iter().filter_map(|fact| fact.field(column));
            let value = values.filter(|value| !value.is_empty()).min_by_key(String::len);
            let drawn = column.ends_with("-id")
                || ["container", "content", "code", "ca"].contains(&column)
                || column.ends_with("-token");
            let test = match value.filter(|_| !drawn) {
                Some(value) => format!("{column} == {value:?}"),
                None => format!("{column} != \"\""),
            };
            let example = if kind == Kind::Swarm {
                format!("swarm {test}")
            } else {
                format!("{word}[{test}] exists")
            };
            let known = COLUMN_VALUES.iter().find(|row| (row.0, row.1) == (kind, column));
            let known = known.map(|row| row.2.join(", ")).unwrap_or_default();
            out.push_str(&format!("| `{column}` | `{example}` | {known} |\n"));
        }
    }
    let examples = if language == Language::English { include_str!("examples.en.txt") } else { "" };
    Words::read(examples).unwrap_or_default().names.in_prose(&out)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint::steps::PLACES;
    use lesson::checks::condition::Condition;
    use lesson::format::{grammar, header, transcript};

    /// Words that the parser knows and the reference lacks.
    fn missing() -> Vec<&'static str> {
        let known = [
            &header::KEYS[..],
            &grammar::OPENERS,
            &grammar::FOLLOWERS,
            &PLACES,
            &transcript::VERBS,
        ];
        let listed = |word: &&str| {
            TABLES
                .iter()
                .flat_map(|table| table.1)
                .any(|row| row.0.trim_matches(['@', ':']) == *word)
        };
        known.concat().into_iter().filter(|word| !listed(word)).collect()
    }

    /// A lesson that has an example of the reference in its proper place.
    fn lesson_with(example: &str) -> Result<Lesson, Vec<lesson::Diagnostic>> {
        let only = |fits: bool| if fits { example } else { "" };
        let key = only(example.split(' ').next().unwrap().ends_with(':'));
        let (verb, rule) = (only(example.starts_with('@')), only(example.starts_with("when ")));
        let line = only([key, verb, rule].concat().is_empty());
        let head = if line.starts_with("next ") { "ran \"ls\"\n" } else { "" };
        let line = [head, line].concat();
        let text = format!(
            "---\nid: x\ncluster: 3 machines\n{key}\n---\n## A\n```ask\nid quantos\n```\n\
             ```check\nstep a\nlet s = service web\n{line}\n```\n```solution\n{verb}\n```\n\
             ```feedback\nwhen lost leader\n  A.\n{rule}\n  B.\n```\n"
        );
        Lesson::parse("", &text)
    }

    #[test]
    fn every_word_has_an_example_that_the_parser_reads() {
        assert_eq!(missing(), Vec::<&str>::new());
        for row in markdown(Language::default())
            .replace("\\|", "|")
            .lines()
            .filter(|row| row.contains("` |"))
        {
            let example = row.split('`').nth(3).unwrap();
            assert_eq!(lesson_with(example).err(), None, "{example}");
        }
    }

    #[test]
    fn every_kind_of_condition_has_an_example() {
        // To refuse an unknown variant, serde lists all that there are.
        let refusal = serde_json::from_str::<Condition>("\"?\"").unwrap_err().to_string();
        let mut lacking: Vec<&str> = refusal.split('`').skip(3).step_by(2).collect();
        assert!(lacking.contains(&"Exists"), "{refusal}");
        for (_, example, _) in TABLES.iter().flat_map(|table| table.1) {
            let step = lesson_with(example).unwrap().steps.remove(0);
            // The first line and the first rule are not the example's.
            let lines = step.check.lines.iter().skip(1).map(|line| &line.conditions);
            for condition in
                lines.chain(step.feedback.iter().skip(1).map(|rule| &rule.when)).flatten()
            {
                let written = serde_json::to_value(condition).unwrap();
                lacking.retain(|kind| written != *kind && written.get(kind).is_none());
                let word = example.trim_start_matches("when ").split([' ', '[']).next().unwrap();
                let is_kind =
                    condition.kind().is_some() || matches!(condition, Condition::Follows { .. });
                let is_known = grammar::OPENERS.contains(&word) || is_kind;
                assert!(is_known, "`OPENERS` lacks `{word}`");
            }
        }
        assert!(lacking.is_empty(), "words.rs has no example of {lacking:?}");
    }
}
