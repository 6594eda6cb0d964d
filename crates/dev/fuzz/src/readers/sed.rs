//! Scripts of `sed`, with their regular expressions.

use super::{Dialect, Subject};

#[rustfmt::skip] // one crumb a line would fill a page
const CRUMBS: &[&str] = &[
    "\\", "/", "{", "}", ";", "\n", "!", ",", "$", "^", "*", "&", "[", "]", "[[:", "\\(", "\\)",
    "(", ")", "\\{", "\\}", "|", "+", "~", "\\1", "\\9", "\\x", "\\xff", "\\o777", "\\c", "\\U",
    "0", "99999999999999999999", "N", "D", "G", "H", "x", "q", "l", "y/", "s/", "a\\", "é",
];

pub(super) const SUBJECT: Subject = Subject {
    setup: &[r"printf 'image: nginx:1.25\r\nports:\n\n  - 80:80\n# ol\351 é\naaaaaaaaaaaa' > in"],
    dialects: &[
        Dialect {
            path: "/root/text",
            line: "sed -f text in > out",
            sound: &[
                r"s/\r$//",
                r"1s/^\xEF\xBB\xBF//;s/[\t ]*$//",
                r"s|\(image: \)\([a-z]*\):.*|\1\U\2\E:latest|g",
                "/^#/d;/^$/d",
                r":a;N;$!ba;s/\n/,/g",
                "/ports/,+2{s/80/8080/2;p}",
                "1!G;h;$!d",
                r"$!N;/^\(.*\)\n\1$/!P;D",
                r"y/abc\r/ABC\n/;l;=",
                "2i\\\n  before\n$a after\n3,4c changed",
                r"0,/a\{2,5\}/s//<&>/;1~2n",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["s/", r"\(", "a", r"\)", "/b/"],
                ["s/", r"\(", "a", r"*\)", "*b//"],
                ["s/a", "*", "", "", "//"],
                ["s/", "a*", "b", "", "//"],
                ["s/", "[", "", "]", "//"],
                ["", "{", "p", "}", ""],
                ["", "s/.*/&&/;", "", "", ""],
                ["", "G;h;", "", "", ""],
                ["s/./", "&", "/g", ";s//&/", ""],
                [":a;", "p;", "s/^/x/;", "", "ta"],
                ["y/", "a", "/", "b", "/"],
            ],
        },
        Dialect {
            path: "/root/text",
            line: "sed -E -i.old -f text in",
            sound: &[
                r"s/([0-9]+):([0-9]+)/\2:\1/",
                r"s/^[[:space:]]+|[[:space:]]+$//g",
                r"/^(image|ports):/I!d",
                r":a;s/(a)\1/\1/;ta",
                r"s/\b(\w)(\w*)/\u\1\2/g;5q",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["s/", "(", "a|aa", ")+", "b//"],
                ["s/", "(a?)", "", "a", "//"],
                ["s/(", "a|", "b", "", ")*c//"],
                ["s/a{", "9", "}", "{2}", "//"],
                ["s/(a*)", r"\1*", "b", "", "//"],
            ],
        },
    ],
};
