//! Programs of `awk`.

use super::{Dialect, Subject};

#[rustfmt::skip] // one crumb a line would fill a page
const CRUMBS: &[&str] = &[
    "(", ")", "{", "}", "[", "]", "\"", "/", "\\", "$", ";", ",", "\n", "=", "++", "-", "^", "%",
    "*", "?", ":", "~", "!", ">", " in ", "NF", "NR", "$0", "0", "-1", "1e99", ".5", "\\xff", "%c",
    "%99d", "999999999999999999999999999999999999999999", "next", "exit", "delete ", "else ", "é",
];

pub(super) const SUBJECT: Subject = Subject {
    setup: &[r"printf 'ID NAME REPLICAS\r\nab web 3/3\n\ncd db 0.5\nol\351 é aaaaaaaaaaaa' > in"],
    dialects: &[Dialect {
        path: "/root/text",
        line: "awk -v n=2 -f text in > out",
        sound: &[
            "NR > 1 { print $n, $NF }",
            r#"{ sub(/\r$/, ""); print }"#,
            r#"BEGIN { FS = "[ /]"; OFS = "\t" } { $1 = $1; print }"#,
            r#"{ sum += $3 } END { printf("%.2f %5d %s\n", sum / NR, NR ^ 2 % 3, -sum) }"#,
            "!seen[$1]++ && length($0) > 2",
            r#"{ k = split($3, part, /\//); for (i = 1; i <= k; i++) all[part[i], i] = i }"#,
            "{ n[$2]++ } END { for (k in n) if (k in n) print k; else delete n[k] }",
            r#"/web/, /db/ { gsub(/[a-z]/, "<&>"); print toupper(substr($0, 2, 9)) }"#,
            r#"match($0, /[0-9]+/) { print RSTART, index($0, "b") ? "yes" : int(1e3) }"#,
            "{ while (NF > 1) NF--; if ($1 ~ \"^a\") next; print }",
        ],
        crumbs: CRUMBS,
        hostile: &[
            ["{ print ", "(", "1", ")", " }"],
            ["{ print 1", "+1", "", "", " }"],
            ["{ print 1", " $1", "", "", " }"],
            ["{ print ", "!-", "1", "", " }"],
            ["{ print ", "$", "0", "", " }"],
            ["{ print 2", "^2", "", "", " }"],
            ["{ print ", "1?", "1", ":1", " }"],
            ["{ ", "a=", "1", "", " }"],
            ["{ ", "a[", "1", "]", " }"],
            ["", "{", "print", "}", ""],
            ["{ ", "if (0) x; else ", "y", "", " }"],
            ["{ ", "for (k in a) ", "a[k k]", "", " }"],
            ["{ s = $0; ", "s = s s; ", "print s", "", " }"],
            ["{ ", "gsub(/./, \"&&\"); ", "", "", " }"],
            ["{ printf \"%", "9", "s\", $", "9", " }"],
            ["{ $", "9", " = 1; NF = ", "9", " }"],
            ["/", "(", "a*", ")*", "b/"],
            ["BEGIN { while (1) a[i++] = \"", "x", "", "", "\" }"],
        ],
    }],
};
