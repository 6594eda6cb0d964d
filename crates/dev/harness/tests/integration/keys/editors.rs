//! The present keys of vi and nano, and Tab.

use super::{MACHINE, press, view, workbench};
use terminal::{MachineFile, Workbench, WorkbenchInput};

const PATH: &str = "/root/a";

/// The edited file, with `|` for each line break.
pub(crate) fn file(workbench: &Workbench) -> String {
    let file = MachineFile { machine: MACHINE.into(), path: PATH.into() };
    workbench.file_text(&file).unwrap().replace('\n', "|")
}

fn edited(program: &str, text: &str, keys: &str) -> Workbench {
    let mut workbench = workbench();
    let content = (text.replace('|', "\n") + "\n").into_bytes();
    workbench.input(WorkbenchInput::PutFile {
        machine: MACHINE.into(),
        path: PATH.into(),
        content,
    });
    press(&mut workbench, &format!("{program} a<Enter>"));
    workbench.advance(10_000);
    press(&mut workbench, keys);
    workbench
}

#[test]
fn vi_leaves_the_text_and_the_cursor_as_vim_does() {
    for row in include_str!("vim.tsv").lines().filter(|row| !row.starts_with('#')) {
        let [text, keys, expected] = Vec::from_iter(row.split('\t')).try_into().unwrap();
        let workbench = edited("vi", text, &format!("{keys}i@<Escape>ZZ"));
        assert_eq!(file(&workbench), expected, "{keys}");
    }
}

#[test]
fn undo_in_vi_takes_a_whole_command_back() {
    for (keys, expected) in [
        ("cwx<Enter>y<Escape>u", "abc def|b|c|"),
        ("xdGu", "bc def|b|c|"),
        ("xyy3p2u", "abc def|b|c|"),
        ("cwxyz<Escape>u<Ctrl-R>", "xyz def|b|c|"),
    ] {
        assert_eq!(file(&edited("vi", "abc def|b|c", &format!("{keys}ZZ"))), expected, "{keys}");
    }
}

#[test]
fn vi_names_what_it_lacks_and_runs_nothing_of_the_rest() {
    for (keys, named) in [
        ("ciwxyz", "ci"),
        ("Vjdd", "V"),
        ("Rx<Enter>x", "R"),
        ("\"add", "\""),
        ("3ix", "3i"),
        ("r<Left>x", "r<Left>"),
        ("<Ctrl-K>x", "^K"),
        ("i<Ctrl-O>dd", "^O"),
        (":w <Tab>x", "<Tab>"),
        (":s/abc def/x/<Enter>", ":s/abc def/x/"),
        (":set paste<Enter>", ":set paste"),
        ("yG99999p", "99999p"),
    ] {
        let mut workbench = edited("vi", "abc def|ghi", keys);
        let status = view(&workbench).status_line().unwrap();
        assert!(status.starts_with(&api::not_modelled(named).plain()), "{keys}: {status}");
        press(&mut workbench, "<Escape>xZZ");
        assert_eq!(file(&workbench), "bc def|ghi|", "{keys}");
    }
}

/// GNU nano 7.2 wrote these files.
#[test]
fn nano_pastes_the_last_run_of_cuts_again_and_again() {
    for (keys, expected) in [
        ("<Ctrl-K><Ctrl-K><Ctrl-U><Ctrl-U>", "aa|bb|aa|bb|cc|dd|"),
        ("<Ctrl-K><Down><Ctrl-K><Ctrl-U>", "bb|cc|dd|"),
        ("<Ctrl-K><Ctrl-U><Ctrl-K><Ctrl-U><Ctrl-U>", "aa|bb|bb|cc|dd|"),
    ] {
        assert_eq!(file(&edited("nano", "aa|bb|cc|dd", &format!("{keys}<Ctrl-S>"))), expected);
    }
}

#[test]
fn tab_completes_behind_sudo_watch_and_a_line_break() {
    for (typed, added) in [
        ("sud", "o "),
        ("sudo dock", "er "),
        ("sudo -u root systemctl rest", "art "),
        ("watch -d -n 1 sudo docker serv", "ice "),
        ("echo sudo dock", ""),
        ("docker \\\n  serv", "ice "),
        ("cd\ndock", "er "),
    ] {
        let mut workbench = workbench();
        workbench.input(WorkbenchInput::Insert { machine: MACHINE.into(), text: typed.into() });
        press(&mut workbench, "<Tab>");
        assert_eq!(view(&workbench).line, [typed, added].concat());
    }
}
