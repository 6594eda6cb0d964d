//! A small lesson with every kind of passage, cut and translated.

use super::*;

const LESSON: &str = r#"---
id: loja
title: A loja
lang: pt-BR
draw:
  loja: [loja, banco]
---
## 1. Crie

Crie a `loja`, que é
uma loja.

```ask
id banco
Qual?
- banco: Este
```
```check
step loja
let banco = service[name == loja_banco] as "Há" -> Falta
  -> isso.
answer banco == banco
done Feito.
```
```hint
if loja == banco
1. Uma
   dica.
2. Outra.
```
```solution
# Por isso.
root@node1 $ printf 'Bom dia\nloja' > {loja}/{banco.name} lojas
```
```feedback
step loja
when ran "loja*" -> Não
  é essa.
when lost leader
  Feito.
```
"#;

fn words(original: &str, texts: &[(&str, &str)]) -> Words {
    let key = |text| passages(original).iter().find(|it| it.text == text).unwrap().key();
    let texts: String = texts.iter().map(|(old, new)| format!("{} = {new}\n", key(*old))).collect();
    Words::read(&format!("name loja = shop\nname banco = db\nname Bom dia = Hello\n{texts}"))
        .unwrap()
}

#[test]
fn a_lesson_is_cut_into_what_a_person_reads() {
    let texts: Vec<String> = passages(LESSON).into_iter().map(|it| it.text).collect();
    let expected = "A loja|1. Crie|Crie a `loja`, que é uma loja.|Qual?|Este|Há|Falta isso.|Feito.|\
        Uma dica.|Outra.|Por isso.|Não é essa.|Feito.";
    assert_eq!(texts.join("|"), expected);
}

#[test]
fn a_translation_has_its_own_words_and_names_around_the_same_checks() {
    let texts = [("A loja", "Shop: one"), ("Há", "It \"is\""), ("Falta isso.", "No `loja`.")];
    let words = words(LESSON, &texts);
    let Translated { text, origins } = translate(LESSON, "en", &words, &words.names);
    for line in [
        "id: loja\ntitle: \"Shop: one\"\nlang: en\ndraw:\n  loja: [shop, db]\n",
        "\nCrie a `shop`, que é uma loja.\n\n```ask\nid banco\nQual?\n- db: Este\n",
        "step loja\nlet banco = service[name == shop_db] as \"It \\\"is\\\"\" -> No `shop`.\n",
        "answer banco == db\ndone Feito.\n```\n```hint\nif loja == db\n1. Uma dica.\n2. Outra.\n",
        "$ printf 'Hello\\nshop' > {loja}/{banco.name} lojas\n",
        "step loja\nwhen ran \"shop*\" -> Não é essa.\nwhen lost leader\n  Feito.\n```\n",
    ] {
        assert!(text.contains(line), "{line}\n{text}");
    }
    let done = text.lines().position(|line| line.starts_with("done")).unwrap();
    assert_eq!(LESSON.lines().nth(origins[done] as usize - 1), Some("done Feito."));
    assert_eq!(origins.len(), text.lines().count());
    assert_eq!(translate(&LESSON.replace('\n', "\r\n"), "en", &words, &words.names).text, text);
}

#[test]
fn a_changed_sentence_leaves_its_translation_stale_and_a_rewrapped_one_does_not() {
    let words = words(LESSON, &[("Uma dica.", "A hint."), ("Outra.", "Another.")]);
    let changed = LESSON.replace("Uma\n   dica.", "Uma dica.").replace("Outra.", "Mais uma.");
    let stale: Vec<&str> = words.stale(&passages(&changed)).map(|it| it.1.as_str()).collect();
    assert_eq!(stale, ["Another."]);
    let file = words.updated(&changed, "Old:");
    assert!(
        file.contains(" = A hint.\n# Mais uma.\n") && file.ends_with(" = Another.\n"),
        "{file}"
    );
    assert_eq!(Words::read(&file).unwrap().updated(&changed, "Old:"), file);
}

#[test]
fn a_translators_comments_stay_with_their_entries() {
    let file = words(LESSON, &[("Outra.", "Another.")]).updated(LESSON, "Old:");
    let entry = file.lines().find(|line| line.ends_with("Another.")).unwrap();
    let file =
        format!("# Mine.\n{}\n# The end.\n", file.replace(entry, &format!("# Why.\n{entry}")));
    assert_eq!(Words::read(&file).unwrap().updated(LESSON, "Old:"), file);
    let changed = LESSON.replace("Outra.", "Mais uma.");
    let later = Words::read(&file).unwrap().updated(&changed, "Old:");
    assert!(later.ends_with(&format!("# Old:\n# Why.\n{entry}\n\n# The end.\n")), "{later}");
    assert_eq!(Words::read(&later).unwrap().updated(&changed, "Old:"), later);
}

#[test]
fn a_long_text_is_wrapped_and_read_as_it_was() {
    let long = "# a \\\\n b ".repeat(40);
    let words = words(LESSON, &[("Outra.", &long)]);
    let file = words.updated(LESSON, "");
    assert!(file.lines().all(|line| line.chars().count() <= 120));
    assert_eq!(Words::read(&file), Ok(words));
}

#[test]
fn a_drawing_keeps_its_shapes() {
    let drawing = "<svg><text x=\"1\">nó <tspan>2</tspan></text><path d=\"M0\"/></svg>\n";
    let words = words(drawing, &[("nó", "a < b")]);
    assert_eq!(
        translate(drawing, "en", &words, &words.names).text,
        drawing.replace("nó", "a &lt; b")
    );
}

#[test]
fn a_stamp_changes_with_the_text_and_not_with_its_line_ends() {
    assert_eq!(stamp("a\r\nb"), stamp("a\nb"));
    assert_ne!(stamp("a"), stamp("b"));
}

#[test]
fn code_ends_at_as_many_backticks_as_began_it() {
    let names = words(LESSON, &[]).names;
    assert_eq!(
        names.in_prose("loja ``Host(`loja`)`` loja `banco"),
        "loja ``Host(`shop`)`` loja `banco"
    );
}
