//! Texts for the shell: expressions of `$(( ))`, and scripts with its other nested forms.

use super::{Dialect, Subject};

pub(super) const SUBJECT: Subject = Subject {
    setup: &["n=7; list=(1 2 3); sum='n + 1'; ping=pong; pong=ping; declare -A ports=([web]=80)"],
    dialects: &[EXPRESSIONS, SCRIPTS],
};

#[rustfmt::skip] // one crumb a line would fill a page
const EXPRESSIONS: Dialect = Dialect {
    path: "/root/expression",
    line: "echo $(( $(< expression) ))",
    sound: &[
        "(1 + 2) * 3 - 8 / 2 % 5",
        "n > 3 && n != 9 ? 2 ** 10 : -1",
        "n++, n += 2, n <<= 1, --n",
        "0x1f | 010 ^ 2#101 & ~10#09",
        "list[0] + list[n - 6] * list[-1], list[5] = ports[web]++",
        "!sum || 8000 + RANDOM % 1000 >= 8000",
        "0 && 1 / 0",
    ],
    crumbs: &[
        "(", ")", "[", "]", "?", ":", ",", "=", "++", "--", "**", "<<", "/0", "%-1", "#", "0x", "!",
        "ping", "list", "ports[", "9223372036854775807", "-9223372036854775808", "é", "\r",
    ],
    hostile: &[
        ["", "(", "1", ")", ""],
        ["", "(", "", "", ""],
        ["", "- ", "1", "", ""],
        ["", "!~", "1", "", ""],
        ["", "1?", "1", ":0", ""],
        ["", "0?0:", "1", "", ""],
        ["", "2**", "1", "", ""],
        ["", "n=", "1", "", ""],
        ["", "list[", "0", "]", ""],
        ["", "1||1&&1|1^1&1==1<1<<1+1*(", "1", ")", ""],
        ["", "sum+", "ping", "", ""],
        ["", "list[n++]=1,", "1", "", ""],
        ["", "9", "", "", ""],
    ],
};

#[rustfmt::skip] // as above
const SCRIPTS: Dialect = Dialect {
    path: "/root/script",
    line: "bash script",
    sound: &[
        "a=(x 'y z' [5]=w); a+=(v); for i in \"${!a[@]}\"; do echo \"${a[i]:-none}\"; done",
        "declare -A m=([k]=v); m[j]+=w; unset 'm[k]'; echo ${#m[@]} \"${m[@]^^}\"; declare -p m",
        "p=/a/b.tar.gz; echo ${p##*/} ${p%.*} ${p//a/$(echo `echo b`)} ${p:1:-2} ${u:=${p/#?/x}}",
        "while read -ra w; do echo \"${w[@]:1}\"; done < <(echo a b); cat <(echo c) > >(wc -l)",
        "f() { local l=(\"$@\"); (echo ${l[-1]}) | cat; }; if ! f {a,b}{1..3}; then false; fi",
        "[[ ! -v x && ( v1 =~ ^v([0-9])$ || a == b* ) ]] && echo ${BASH_REMATCH[1]} $PIPESTATUS",
        "case $((1 + 1)) in 1) ;; *) for ((i = 0; i < 2; i++)); do cat <<E\n$i\nE\ndone;; esac",
        "export A=1; sudo -E -u root B=2 printenv A B; sudo su - -c pwd; mapfile -t m < script",
    ],
    crumbs: &[
        "(", ")", "((", "))", "${", "}", "{", "[", "]", "[@]", "$(", "<(", ">(", "`", "\"", "'",
        "\\", "=(", "+=", "!", "#", ":", ",", "..", ";", ";&", "&", "|", "<<", "\n", "\r", "é",
        "-1", "9223372036854775807", "-9223372036854775808", " sudo ", " select ", "@(",
    ],
    hostile: &[
        ["echo ", "${x:-", "a", "}", ""],
        ["echo ", "\"${x/a/", "a", "}\"", ""],
        ["echo ", "${a[", "0", "]}", ""],
        ["echo ", "$(echo ", "a", ")", ""],
        ["echo ", "$((", "1", "))", ""],
        ["cat ", "<(cat ", "script", ")", " | wc -c"],
        ["", "a=($(", "true", "))", ""],
        ["", "a[", "0", "]", "=1"],
        [": ", "{a,", "b", "}", ""],
        [": ", "{a,b}", "", "", ""],
        [": ", "{", "", "", ""],
        [": ", "{1..9999} ", "", "", ""],
        ["", "if ", "true", "; then :; fi", ""],
        ["", "until ", "true", "; do break; done", ""],
        ["", "{ ", "true", "; }", ""],
        ["", "( ", "true", " )", ""],
        ["", "(", "true", ") ", ""],
        ["", "f() ", "{ :; }", "", ""],
        ["", "case a in a) ", "true", ";; esac", ""],
        ["", "for ((;$(", "true", ");)); do :; done", ""],
        ["", "cat <<E\n$(", "true", "\nE\n)", ""],
        ["[[ ", "! ", "a", "", " ]]"],
        ["[[ ", "( ", "a", " )", " ]]"],
        ["", "! ", "true", "", ""],
        ["", "false && ", "true", "", ""],
        ["", "true | ", "true", "", ""],
        ["", "sudo command nohup ", "true", "", ""],
        ["x=ab; ", "x=$x$x; ", "echo ${#x}", "", ""],
        ["x=ab; ", "x=${x//a/$x}; ", "echo ${#x}", "", ""],
        ["a=(1); ", "a+=(\"${a[@]}\"); ", "echo ${#a[@]}", "", ""],
        ["set -- a; ", "set -- \"$@\" \"$@\"; ", "echo $#", "", ""],
        ["v0=1; ", "declare v$((++i))=v$((i - 1))+v$((i - 1)); ", "echo $((v$i))", "", ""],
    ],
};
