//! One stored sample of each kind of input, read in each format that has it.

use lab::Fault;
use lesson::work::stored::FORMAT;
use lesson::work::{Owned, UserInput};
use lesson::{Switch, Work};
use os::github::{Body, Download, File, Skipped, Source};
use terminal::browser::Address;
use terminal::{Browse, Key, LineEdit, MachineFile, Supply, WorkbenchInput};

pub(crate) struct Sample {
    /// The tests read it in this format and in all later ones.
    since: u32,
    json: String,
    pub(crate) input: UserInput,
}

fn node() -> String {
    "node1".to_owned()
}

fn sample(since: u32, json: &str, input: UserInput) -> Sample {
    Sample { since, json: json.to_owned(), input }
}

fn input(since: u32, json: &str, input: WorkbenchInput) -> Sample {
    sample(since, &format!(r#"{{"i":{json}}}"#), UserInput::Workbench(input))
}

fn keys() -> Vec<Sample> {
    let keys = [
        (r#"{"Char":"ç"}"#, Key::Char('ç')),
        (r#""Enter""#, Key::Enter),
        (r#""Backspace""#, Key::Backspace),
        (r#""Delete""#, Key::Delete),
        (r#""Left""#, Key::Left),
        (r#""Right""#, Key::Right),
        (r#""Up""#, Key::Up),
        (r#""Down""#, Key::Down),
        (r#""Home""#, Key::Home),
        (r#""End""#, Key::End),
        (r#""PageUp""#, Key::PageUp),
        (r#""PageDown""#, Key::PageDown),
        (r#""Tab""#, Key::Tab),
        (r#""BackTab""#, Key::BackTab),
        (r#""Escape""#, Key::Escape),
        (r#"{"Ctrl":"x"}"#, Key::Ctrl('x')),
        (r#"{"Alt":"b"}"#, Key::Alt('b')),
        (r#""CtrlLeft""#, Key::CtrlLeft),
        (r#""CtrlRight""#, Key::CtrlRight),
        (r#""CtrlBackspace""#, Key::CtrlBackspace),
        (r#""CtrlDelete""#, Key::CtrlDelete),
        (r#"{"Click":[2,7]}"#, Key::Click(2, 7)),
        (r#""AltBackspace""#, Key::AltBackspace),
    ];
    let pressed = |(json, key)| {
        let json = format!(r#"{{"Key":{{"machine":"node1","key":{json}}}}}"#);
        input(1, &json, WorkbenchInput::Key { machine: node(), key })
    };
    keys.map(pressed).into()
}

fn faults() -> Vec<Sample> {
    let faults = [
        (r#"{"PowerOff":"node1"}"#, Fault::PowerOff(node())),
        (r#"{"PowerOn":"node1"}"#, Fault::PowerOn(node())),
        (r#"{"Freeze":"node1"}"#, Fault::Freeze(node())),
        (r#"{"Thaw":"node1"}"#, Fault::Thaw(node())),
        (r#"{"Cut":"node1"}"#, Fault::Cut(node())),
        (r#"{"Heal":"node1"}"#, Fault::Heal(node())),
        (r#"{"Slow":["node1",300]}"#, Fault::Slow(node(), 300)),
        (r#"{"Split":[["node1"],[]]}"#, Fault::Split(vec![vec![node()], vec![]])),
        (r#""Unsplit""#, Fault::Unsplit),
        (r#"{"DaemonStop":"node1"}"#, Fault::DaemonStop(node())),
        (r#"{"DaemonStart":"node1"}"#, Fault::DaemonStart(node())),
        (r#"{"DaemonKill":"node1"}"#, Fault::DaemonKill(node())),
        (
            r#"{"KillContainer":{"service":"web","slot":2}}"#,
            Fault::KillContainer { service: "web".into(), slot: 2 },
        ),
        (r#"{"PullFail":"nginx"}"#, Fault::PullFail("nginx".into())),
        (r#"{"PullWork":"nginx"}"#, Fault::PullWork("nginx".into())),
        (r#""RegistryOff""#, Fault::RegistryOff),
        (r#""RegistryOn""#, Fault::RegistryOn),
        (r#"{"Fill":"node1"}"#, Fault::Fill(node())),
        (r#"{"Empty":"node1"}"#, Fault::Empty(node())),
        (r#"{"Close":["node1",2377]}"#, Fault::Close(node(), 2377)),
        (r#"{"Open":["node1",2377]}"#, Fault::Open(node(), 2377)),
    ];
    let caused =
        |(json, fault)| input(1, &format!(r#"{{"Fault":{json}}}"#), WorkbenchInput::Fault(fault));
    faults.map(caused).into()
}

fn browsing() -> Vec<Sample> {
    let post = Browse::Post { to: "/vote".into(), form: "a=1".into() };
    let browsing = [
        (2, r#"{"Open":"node1:80"}"#, Browse::Open("node1:80".into())),
        (2, r#"{"Follow":"/a"}"#, Browse::Follow("/a".into())),
        (2, r#"{"Post":{"to":"/vote","form":"a=1"}}"#, post),
        (2, r#""Reload""#, Browse::Reload),
        (2, r#""Back""#, Browse::Back),
        (2, r#""Trust""#, Browse::Trust),
        (5, r#""Reconnect""#, Browse::Reconnect),
    ];
    let done = |(since, json, browse)| {
        input(since, &format!(r#"{{"Browse":{json}}}"#), WorkbenchInput::Browse(browse))
    };
    browsing.map(done).into()
}

fn download() -> Sample {
    let json = concat!(
        r#"{"Supply":{"Files":{"source":{"repository":"a/b","branch":"main","file":null},"#,
        r#""files":[{"path":"run","is_executable":true,"body":{"Text":"ls"}},"#,
        r#"{"path":"logo","is_executable":false,"body":{"Bytes":[255]}}],"#,
        r#""skipped":{"named":["big"],"more":3}}}}"#
    );
    let download = Download {
        source: Source { repository: "a/b".into(), branch: "main".into(), file: None },
        files: vec![
            File { path: "run".into(), is_executable: true, body: Body::Text("ls".into()) },
            File { path: "logo".into(), is_executable: false, body: Body::Bytes(vec![255]) },
        ],
        skipped: Skipped { named: vec!["big".into()], more: 3 },
    };
    input(5, json, WorkbenchInput::Supply(Supply::Files(download.into())))
}

fn edit() -> Sample {
    let json =
        r#"{"Edit":{"machine":"node1","move_before":-2,"deleted":3,"text":"é","move_after":1}}"#;
    let edit = LineEdit { move_before: -2, deleted: 3, text: "é".into(), move_after: 1 };
    input(7, json, WorkbenchInput::Edit { machine: node(), edit })
}

fn inputs() -> Vec<Sample> {
    let (machine, path, text) = (node, || "/a".to_owned(), || "ls".to_owned());
    vec![
        input(
            1,
            r#"{"Text":{"machine":"node1","text":"ls"}}"#,
            WorkbenchInput::Text { machine: machine(), text: text() },
        ),
        input(
            1,
            r#"{"Line":{"machine":"node1","line":"ls"}}"#,
            WorkbenchInput::Line { machine: machine(), line: text() },
        ),
        input(
            1,
            r#"{"Insert":{"machine":"node1","text":"ls"}}"#,
            WorkbenchInput::Insert { machine: machine(), text: text() },
        ),
        input(
            1,
            r#"{"Interrupt":{"machine":"node1"}}"#,
            WorkbenchInput::Interrupt { machine: node() },
        ),
        input(1, r#"{"Eof":{"machine":"node1"}}"#, WorkbenchInput::Eof { machine: node() }),
        input(
            1,
            r#"{"Request":{"host":"node1","port":80,"path":"/a","from":null}}"#,
            WorkbenchInput::Request { host: node(), port: 80, path: path(), from: None },
        ),
        input(
            1,
            r#"{"Resize":{"machine":"node1","columns":80,"rows":24}}"#,
            WorkbenchInput::Resize { machine: machine(), columns: 80, rows: 24 },
        ),
        input(1, r#""Tidy""#, WorkbenchInput::Tidy),
        input(1, r#"{"AddMachine":{"name":"node1"}}"#, WorkbenchInput::AddMachine { name: node() }),
        input(
            1,
            r#"{"PutFile":{"machine":"node1","path":"/a","content":[108,115]}}"#,
            WorkbenchInput::PutFile { machine: machine(), path: path(), content: text().into() },
        ),
        input(
            2,
            r#"{"SaveFile":{"machine":"node1","path":"/a","text":"ls"}}"#,
            WorkbenchInput::SaveFile { machine: machine(), path: path(), text: text() },
        ),
        input(
            5,
            r#"{"Supply":{"StandIns":["a/b"]}}"#,
            WorkbenchInput::Supply(Supply::StandIns(vec!["a/b".into()])),
        ),
        download(),
        edit(),
    ]
}

fn others() -> Vec<Sample> {
    let file = MachineFile { machine: node(), path: "/a".into() };
    let address = Address { is_secure: true, host: node(), port: 443, path: "/".into() };
    vec![
        sample(
            1,
            r#"{"a":{"id":"q","value":"3"}}"#,
            UserInput::Answer { id: "q".into(), value: "3".into() },
        ),
        sample(1, r#""h""#, UserInput::Hint),
        sample(2, r#""k""#, UserInput::Skip),
        sample(
            5,
            r#"{"o":{"text":{"file":{"machine":"node1","path":"/a"},"text":"ls"}}}"#,
            UserInput::Own(Owned::Text { file, text: "ls".into() }),
        ),
        sample(5, r#"{"o":{"steps":2}}"#, UserInput::Own(Owned::Steps(2))),
        sample(
            5,
            r#"{"t":{"On":{"is_secure":true,"host":"node1","port":443,"path":"/"}}}"#,
            UserInput::Traffic(Switch::On(address)),
        ),
        sample(5, r#"{"t":"Off"}"#, UserInput::Traffic(Switch::Off)),
    ]
}

pub(crate) fn samples() -> Vec<Sample> {
    [keys(), faults(), browsing(), inputs(), others()].into_iter().flatten().collect()
}

#[test]
fn each_kind_of_input_is_read_in_each_format_and_written_the_same() {
    for Sample { since, json, input } in samples() {
        let inputs =
            format!(r#""acts":[{{"t":5,"d":{json},"s":{{"q":true,"m":{{"a":"b"}}}},"c":true}}]"#);
        for format in since..=FORMAT {
            let text = format!(r#"{{"enxame":{format},"lesson":"","head":{{"seed":1}},{inputs}}}"#);
            let work = Work::from_text(&text).unwrap();
            assert_eq!(work.inputs[0].input, input, "{text}");
            assert!(work.to_text().contains(&inputs), "{}", work.to_text());
        }
    }
}

#[test]
fn the_header_and_the_record_keep_their_names() {
    let head =
        r#""seed":1,"text":"t","edition":2,"free":[1,3],"are_servers":true,"docker":"29.7","#;
    let build = r#""build":{"version":"1.3.0","commit":null}"#;
    let rest = concat!(
        r#""acts":[],"now":3,"seen":4,"name":"Ana","key":"12","record":{"#,
        r#""student":{"name":"Bia","key":"13"},"begun":{"ms":5,"zone":-180},"last":null,"steps":["#,
        r#"{"id":"a","hints":1,"solution":true,"wrong":2,"ended":{"ms":6,"zone":0},"answers":7}]"#,
        r#"},"passed":1}"#
    );
    let text = format!(r#"{{"enxame":6,"lesson":"a.md","head":{{{head}{build}}},{rest}"#);
    let written = Work::from_text(&text).unwrap().to_text();
    for part in [r#""lesson":"a.md""#, head, build, rest] {
        assert!(written.contains(part), "{part} is not in {written}");
    }
}
