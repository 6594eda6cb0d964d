//! Shortens names, so that no two things get the same one.

/// A name of at most `room` characters: cut in the middle, so that the number at its end stays.
pub(crate) fn squeeze(name: &str, room: usize) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= room {
        return name.to_owned();
    }
    let tail = room.saturating_sub(1) / 2;
    let head = letters.iter().take(room.saturating_sub(1 + tail));
    head.chain(&['…']).chain(letters.iter().skip(letters.len() - tail)).collect()
}

/// A name in `room` characters, with a part that none of `all` other names has. Where no part is
/// its own, it gets its number among them.
pub(crate) fn shorten(name: &str, all: &[&str], room: usize) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= room {
        return name.to_owned();
    }
    let part = |from: usize, count: usize| String::from_iter(letters.iter().skip(from).take(count));
    let others = || all.iter().filter(|other| **other != name);
    let kept = room.saturating_sub(1);
    for tail_length in [0, kept, kept / 2] {
        let (head, tail) = (part(0, kept - tail_length), part(letters.len() - tail_length, kept));
        if !others().any(|other| other.starts_with(&head) && other.ends_with(&tail)) {
            return format!("{head}…{tail}");
        }
    }
    // A part that begins with a word is easier to read, so those are tried first.
    let starts = 1..letters.len() - kept + 1;
    let words = starts.clone().filter(|start| !letters[start - 1].is_alphanumeric());
    for start in words.chain(starts) {
        let middle = part(start, room.saturating_sub(2));
        if !others().any(|other| other.contains(&middle)) {
            return format!("…{middle}…");
        }
    }
    let number = format!("#{}", all.iter().take_while(|other| **other != name).count() + 1);
    part(0, room.saturating_sub(number.len())) + &number
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_keeps_its_number() {
        assert_eq!(squeeze("amazing_panini.12", 12), "amazin…ni.12");
        assert_eq!(squeeze("web.1", 12), "web.1");
    }

    #[test]
    fn twins_keep_what_tells_them_apart() {
        let all = ["pagamentos-producao-api-gateway", "pagamentos-homolog-api-gateway"];
        assert_eq!(all.map(|name| shorten(name, &all, 9)), ["…produca…", "…homolog…"]);
    }

    #[test]
    fn no_two_names_become_one_in_any_room() {
        let names: Vec<String> = (1..80).map(|number| format!("aaaa{number:b}aaaa")).collect();
        let all: Vec<&str> = names.iter().map(String::as_str).collect();
        for room in 3..16 {
            let short = all.iter().map(|name| shorten(name, &all, room));
            let short = std::collections::BTreeSet::from_iter(short);
            assert_eq!(short.len(), all.len(), "{short:?}");
            assert!(short.iter().all(|name| name.chars().count() <= room), "{short:?}");
        }
    }
}
