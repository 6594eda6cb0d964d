//! Lines that Docker takes, and reads otherwise than they were meant: ports as an image, an option
//! as the container's command, a value that means nothing.

use crate::coaching::slip::{TABLE, path_of, swapped};
use crate::tongue::say;
use locale::Tongue;
use shell::Finished;

/// What a constraint can ask of a node, without the `node.` that goes before it.
const OF_NODE: &[&str] = &["role", "hostname", "id", "ip"];

/// Images that need no more than their name.
const IMAGES: &[&str] = &[
    "alpine", "busybox", "ubuntu", "debian", "centos", "bash", "nginx", "httpd", "redis", "python",
];

/// Images that end at once without a program.
const SHELLS: &[&str] = &["alpine", "busybox", "ubuntu", "debian", "centos", "bash"];

/// The word that Docker read otherwise than it was meant, if the line tells that.
pub(crate) fn misread(last: &Finished, tongue: Tongue) -> Option<String> {
    of_copying(last, tongue).or_else(|| of_words(last, tongue)).or_else(|| {
        let line = docker::canonical(&last.words)?;
        of_values(&line.words, tongue).or_else(|| of_image(&line.words, tongue))
    })
}

/// A line of the text that was copied with its gap, or without its pipe.
fn of_copying(last: &Finished, tongue: Tongue) -> Option<String> {
    let words = last.words.get(1..).filter(|_| last.failed())?;
    let mut parts = words.iter().flat_map(|word| word.split([':', '=']));
    if let Some(gap) =
        parts.find(|part| ["___", "MÁQUINA", "NÓ", "PORTA", "SERVIÇO", "IMAGEM"].contains(part))
    {
        return Some(say!(
            tongue,
            "`{gap}` só marca o lugar. Troque `{gap}` pelo nome ou pelo valor de verdade.",
            "`{gap}` only marks a place. Replace `{gap}` with the real name or value."
        ));
    }
    let inside = words.iter().any(|word| ["exec", "run"].contains(&word.as_str()));
    (!inside && words.iter().any(|word| word == "grep"))
        .then(|| say!(tongue, "Falta o `|` antes do `grep`.", "The `|` before `grep` is missing."))
}

/// The misreadings that the typed words alone tell.
fn of_words(last: &Finished, tongue: Tongue) -> Option<String> {
    if last.exit == 35 && last.words.first().is_some_and(|word| word == "curl") {
        return Some(say!(
            tongue,
            "Essa porta responde, mas não aceita `https`. Acesse com `http://`, ou sem nada antes \
             do nome do nó.",
            "This port answers, but it does not support `https`. Use `http://`, or put nothing \
             before the node's name."
        ));
    }
    let words: Vec<&str> = last.words.iter().map(String::as_str).collect();
    if let ["curl", .., host, port] = words.as_slice()
        && !host.contains(['-', ':'])
        && port.parse::<u16>().is_ok()
    {
        return Some(say!(
            tongue,
            "Separe a máquina e a porta com dois-pontos, sem espaço: `{host}:{port}`.",
            "Join the machine and the port with a colon, without a space: `{host}:{port}`."
        ));
    }
    // with `-s` it does not say so itself
    if last.exit == 6
        && last.stderr.is_empty()
        && let ["curl", .., address] = words.as_slice()
    {
        let host = address.rsplit("//").next().unwrap_or(address).split([':', '/']).next()?;
        // capitals stand for a name in an example
        host.bytes().find(u8::is_ascii_lowercase)?;
        let machine = &last.machine;
        return Some(say!(
            tongue,
            "O {machine} não consegue resolver o nome `{host}`: não há máquina chamada assim.",
            "{machine} cannot resolve the name `{host}`: there is no machine called that."
        ));
    }
    // `docker inspect` alone takes names only
    let ["docker", "inspect", kind, _, ..] = words.as_slice() else { return None };
    let path = path_of(&[kind, "inspect"]).filter(|path| path.contains(' '))?;
    Some(swapped(path, tongue))
}

/// Values of options that Docker takes, though they mean nothing.
fn of_values(words: &[String], tongue: Tongue) -> Option<String> {
    if let Some(label) = words.iter().find_map(|word| word.strip_prefix("--label-add="))
        && !label.contains('=')
    {
        return Some(say!(
            tongue,
            "`{label}` virou um rótulo sem valor. Separe o nome e o valor com um sinal de igual.",
            "`{label}` became a label without a value. Separate the name and the value with an \
             equals sign."
        ));
    }
    if words.iter().any(|word| word.starts_with("--secret=/")) {
        return Some(say!(
            tongue,
            "`--secret` recebe o nome do secret, como em `docker secret ls`, e não um caminho.",
            "`--secret` takes the secret's name, as in `docker secret ls`, not a path."
        ));
    }
    let tag = words.iter().find_map(|word| word.strip_prefix("--image="));
    if let Some(tag) = tag.filter(|tag| tag.bytes().all(|b| b.is_ascii_digit() || b == b'.')) {
        return Some(say!(
            tongue,
            "`{tag}` é só a tag. Em `--image`, escreva o nome da imagem, dois-pontos e a tag.",
            "`{tag}` is only the tag. `--image` takes the image name, a colon and the tag."
        ));
    }
    let limits = words.iter().filter_map(|word| {
        let value = word.strip_prefix("--constraint=").or(word.strip_prefix("--constraint-add="));
        value?.split(['=', '!']).next()
    });
    let of_node = |key: &&str| {
        let group = key.split('.').next().unwrap_or_default();
        OF_NODE.contains(key) || key.contains('.') && ["labels", "platform"].contains(&group)
    };
    limits.map(str::trim).find(of_node).map(|key| {
        say!(
            tongue,
            "Na restrição, escreva `node.{key}`. O swarm não reconhece `{key}` sem `node.` na \
             frente.",
            "In a constraint, write `node.{key}`. The swarm does not recognize `{key}` without \
             `node.` in front."
        )
    })
}

/// Misreadings in the image's place and behind it.
fn of_image(words: &[String], tongue: Tongue) -> Option<String> {
    let path = ["docker run", "docker service create", "docker create"]
        .into_iter()
        .find(|path| path.split(' ').eq(words.iter().take(path.split(' ').count())))?;
    let mut rest = words.iter().skip(path.split(' ').count()).skip_while(|w| w.starts_with("--"));
    let swallowed = words.iter().filter_map(|word| word.split_once("=-"));
    if let Some((flag, value)) = swallowed.into_iter().find(|(flag, value)| {
        flag.starts_with("--") && value.starts_with(|c: char| c == '-' || c.is_ascii_lowercase())
    }) {
        return Some(say!(
            tongue,
            "`{flag}` ficou sem valor, e o Docker leu `-{value}` como se fosse o valor.",
            "`{flag}` has no value of its own, so Docker read `-{value}` as its value."
        ));
    }
    let image = rest.next()?;
    let verb = path.rsplit(' ').next().unwrap_or_default();
    if let Some(right) = path_of(&[image, verb]).filter(|right| right.contains(' ')) {
        return Some(swapped(right, tongue));
    }
    if image.bytes().all(|b| b.is_ascii_digit() || b == b':') {
        return Some(say!(
            tongue,
            "Sem `-p` antes, `{image}` foi lido como nome de imagem. Separe as duas portas com \
             dois-pontos, sem espaço.",
            "Without `-p` before it, `{image}` was read as an image's name. Separate the two \
             ports with a colon and no spaces."
        ));
    }
    let after: Vec<&str> = rest.map(String::as_str).collect();
    let named = words.iter().any(|word| word.starts_with("--name="));
    if after.last().is_some_and(|last| names_image(last))
        && !named
        && !names_image(image)
        && !IMAGES.contains(&image.as_str())
    {
        return Some(say!(
            tongue,
            "Sem `--name` antes, `{image}` foi lido como a imagem.",
            "Without `--name` before it, `{image}` was read as the image."
        ));
    }
    let typed_into = words.iter().any(|word| ["--interactive", "--tty"].contains(&word.as_str()));
    let behind = !typed_into && words.iter().any(|w| w == "--detach");
    let behind = behind || path == "docker service create";
    if after.is_empty() && behind && SHELLS.contains(&image.split(':').next().unwrap_or(image)) {
        return Some(say!(
            tongue,
            "O contêiner de `{image}` termina logo se não tiver um programa para rodar. Escreva o \
             programa depois da imagem. Para repetir o nome, remova antes o que você criou.",
            "`{image}` exits at once if it has no program to run. Add one after the image. To use \
             the name again, first remove what you created."
        ));
    }
    if let ["sh" | "bash"] = after.as_slice()
        && !typed_into
    {
        let shell = after.concat();
        return Some(say!(
            tongue,
            "`{shell}` depois da imagem substitui o programa dela. Sem um terminal, esse shell \
             termina logo.",
            "`{shell}` after the image replaces its program. Without a terminal, that shell exits \
             at once."
        ));
    }
    of_program(&after, tongue).or_else(|| of_late_option(path, image, &after, tongue))
}

/// Whether a word can only be an image: it has a tag, or who published it.
fn names_image(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_lowercase())
        && word.contains([':', '/'])
        && !word.contains("://")
}

/// A program that the container cannot run as it stands.
fn of_program(after: &[&str], tongue: Tongue) -> Option<String> {
    if after.last().is_some_and(|last| *last == "sleep") {
        return Some(say!(
            tongue,
            "`sleep` sem um tempo depois dele termina na hora, com erro. Informe o tempo, como \
             `3` ou `1d`.",
            "`sleep` without a time after it ends at once, with an error: say how long, like `3` \
                or `1d`."
        ));
    }
    if let [shell, flag, program, more, ..] = after
        && ["sh", "bash"].contains(shell)
        && *flag == "-c"
        && !program.contains(' ')
    {
        return Some(say!(
            tongue,
            "Sem aspas, `sh -c` só recebe `{program}`, e `{more}` se perde. Ponha o comando \
             inteiro entre aspas.",
            "Without quotes `sh -c` gets only `{program}`, and `{more}` is lost: the whole \
             program goes between quotes."
        ));
    }
    let word = after.first().filter(|word| ["exit", "cd", "export"].contains(*word))?;
    Some(say!(
        tongue,
        "`{word}` faz parte do shell e não é um programa. No contêiner, use-o dentro de `sh -c \
         \"…\"`.",
        "`{word}` is part of the shell, not a program: in the container it goes inside `sh -c \
         \"…\"`."
    ))
}

/// An option of Docker's behind the image.
fn of_late_option(path: &str, image: &str, after: &[&str], tongue: Tongue) -> Option<String> {
    let option = after.first().filter(|word| word.starts_with('-'))?;
    let name = option.split('=').next().unwrap_or(option);
    let known = TABLE.iter().any(|row| {
        row.command == path.trim_start_matches("docker ")
            && (row.flag == name || row.short.is_some_and(|short| name == format!("-{short}")))
    });
    known.then(|| {
        say!(
            tongue,
            "`{name}` veio depois da imagem, `{image}`, e virou comando do contêiner. As opções \
             do Docker vêm antes da imagem.",
            "`{name}` came after the image, `{image}`, and became the container's command. \
             Docker's options come before the image."
        )
    })
}
