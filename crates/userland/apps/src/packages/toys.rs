//! `cowsay` and `figlet`, which tutorials install to have something to install.
//!
//! **Left out:** their options, and figlet's fonts: its letters here are blocks of three by five.

/// Characters in a line of the balloon.
const BALLOON: usize = 39;

/// Large letters in a line of 80 columns.
const BANNER: usize = 11;

const COW: &str = r"        \   ^__^
         \  (oo)\_______
            (__)\       )\/\
                ||----w |
                ||     ||
";

const WHALE: &str = r#"    \
     \
      \
                    ##        .
              ## ## ##       ==
           ## ## ## ##      ===
       /""""""""""""""""___/ ===
  ~~~ {~~ ~~~~ ~~~ ~~~~ ~~ ~ /  ===- ~~~
       \______ o          __/
        \    \        __/
          \____\______/
"#;

/// Characters with their five rows. An octal digit is a row of three dots.
#[rustfmt::skip] // one character a line would fill a page
const FONT: &[(char, u16)] = &[
    ('A', 0o25755), ('B', 0o65656), ('C', 0o34443), ('D', 0o65556), ('E', 0o74647), ('F', 0o74644),
    ('G', 0o34553), ('H', 0o55755), ('I', 0o72227), ('J', 0o11152), ('K', 0o55655), ('L', 0o44447),
    ('M', 0o57755), ('N', 0o65555), ('O', 0o25552), ('P', 0o65644), ('Q', 0o25573), ('R', 0o65655),
    ('S', 0o34216), ('T', 0o72222), ('U', 0o55557), ('V', 0o55552), ('W', 0o55775), ('X', 0o55255),
    ('Y', 0o55222), ('Z', 0o71247), ('0', 0o75557), ('1', 0o26227), ('2', 0o61247), ('3', 0o61216),
    ('4', 0o55711), ('5', 0o74616), ('6', 0o34757), ('7', 0o71222), ('8', 0o75757), ('9', 0o75716),
    ('!', 0o22202), ('?', 0o61202), ('.', 0o00002), (',', 0o00024), ('-', 0o00700), (':', 0o02020),
];

/// What a toy prints. `None`: it has no words and waits for its `input`.
pub(super) fn run(name: &str, about: &str, args: &[String], input: Option<&str>) -> Option<String> {
    let mut words = Vec::new();
    let mut args = args.iter().map(String::as_str);
    while let Some(word) = args.next() {
        match word {
            "-f" | "-w" | "-W" => drop(args.next()),
            _ if word.starts_with('-') && words.is_empty() => {}
            _ => words.push(word),
        }
    }
    let text = if words.is_empty() { input?.to_owned() } else { words.join(" ") };
    Some(match name {
        "figlet" => wrap(&text, BANNER).iter().map(|line| banner(line)).collect(),
        _ => balloon(&wrap(&text, BALLOON)) + if about == "whale" { WHALE } else { COW },
    })
}

/// Lines of at most `width` characters. There is one at least.
fn wrap(text: &str, width: usize) -> Vec<Vec<char>> {
    let mut lines = vec![Vec::new()];
    let text: Vec<char> = text.chars().take(super::MAX_READ).collect();
    for word in text.split(|c| c.is_whitespace()).flat_map(|word| word.chunks(width)) {
        match lines.last_mut() {
            Some(line) if line.is_empty() => line.extend(word),
            Some(line) if line.len() + word.len() < width => line.extend([' '].iter().chain(word)),
            _ => lines.push(word.to_vec()),
        }
    }
    lines
}

fn balloon(lines: &[Vec<char>]) -> String {
    let width = lines.iter().map(Vec::len).max().unwrap_or(0);
    let mut text = format!(" {}\n", "_".repeat(width + 2));
    for (at, line) in lines.iter().enumerate() {
        let (left, right) = match (at == 0, at + 1 == lines.len()) {
            (true, true) => ('<', '>'),
            (true, false) => ('/', '\\'),
            (false, true) => ('\\', '/'),
            (false, false) => ('|', '|'),
        };
        text += &format!("{left} {:width$} {right}\n", line.iter().collect::<String>());
    }
    text + &format!(" {}\n", "-".repeat(width + 2))
}

fn banner(line: &[char]) -> String {
    let mut text = String::new();
    for row in (0..5).rev() {
        for letter in line {
            let glyph = FONT.iter().find(|it| it.0 == letter.to_ascii_uppercase());
            let bits = glyph.map_or(0, |(_, rows)| rows >> (3 * row));
            text.extend([4, 2, 1].map(|bit| if bits & bit == 0 { "  " } else { "██" }));
            text.push(' ');
        }
        text.truncate(text.trim_end_matches(' ').len());
        text.push('\n');
    }
    text + "\n"
}
