//! ZIPs as each system writes them reach terminals and grades, and what stays out says why.

use super::{Sitting, graded, remarks, sheet_rows};
use authoring::archive::{pack, unpack};
use authoring::file_import::{Handed, MAX_ALL, MAX_EACH, MAX_FILES, choose_with_reasons};
use authoring::skipped_file::{Omissions, Reason};
use lesson::format::encoding::{FIRST_BYTES, decode, is_binary};
use std::io::Read;

const ENCRYPTED: u16 = 1;
const UTF8: u16 = 1 << 11;
const DEFLATE: u16 = 8;
const BZIP2: u16 = 12;
const ANA: &str = "Ana_1_assignsubmission_file";

/// Letters as they are typed, as macOS stores them, and in code page 850.
const LETTERS: [(char, &str, u8); 14] = [
    ('á', "a\u{301}", 0xa0),
    ('à', "a\u{300}", 0x85),
    ('ã', "a\u{303}", 0xc6),
    ('ç', "c\u{327}", 0x87),
    ('ê', "e\u{302}", 0x88),
    ('ë', "e\u{308}", 0x89),
    ('ñ', "n\u{303}", 0xa4),
    ('õ', "o\u{303}", 0xe4),
    ('Ã', "A\u{303}", 0xc7),
    ('Ç', "C\u{327}", 0x80),
    ('Í', "I\u{301}", 0xd6),
    ('Ó', "O\u{301}", 0xe0),
    ('º', "º", 0xa7),
    (' ', " ", b' '),
];

/// The fields of a ZIP's entry. Our own packer would refuse or mend the odd ones.
#[derive(Clone, Default)]
struct Entry {
    name: Vec<u8>,
    extra: Vec<u8>,
    flags: u16,
    method: u16,
    mode: u16,
    checksum: u32,
    size: usize,
    packed: Vec<u8>,
}

fn checksum(bytes: &[u8]) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(bytes);
    crc.sum()
}

fn stored(name: impl AsRef<[u8]>, bytes: &[u8]) -> Entry {
    let (name, packed) = (name.as_ref().to_vec(), bytes.to_vec());
    Entry { name, packed, checksum: checksum(bytes), size: bytes.len(), ..Entry::default() }
}

fn deflated(name: impl AsRef<[u8]>, bytes: &[u8]) -> Entry {
    let mut packed = Vec::new();
    let mut encoder = flate2::read::DeflateEncoder::new(bytes, flate2::Compression::fast());
    encoder.read_to_end(&mut packed).unwrap();
    Entry { method: DEFLATE, packed, ..stored(name, bytes) }
}

fn short(number: usize) -> [u8; 2] {
    u16::try_from(number).unwrap().to_le_bytes()
}

fn long(number: usize) -> [u8; 4] {
    u32::try_from(number).unwrap().to_le_bytes()
}

fn zip(entries: &[Entry]) -> Vec<u8> {
    let (mut files, mut directory) = (Vec::new(), Vec::new());
    for Entry { name, extra, flags, method, mode, checksum, size, packed } in entries {
        let kind = [20, *flags, *method, 0, 0].map(u16::to_le_bytes).concat();
        let sizes = [checksum.to_le_bytes(), long(packed.len()), long(*size)].concat();
        let header = [&kind[..], &sizes, &short(name.len()), &short(extra.len())].concat();
        let place = [&[0; 8][..], &mode.to_le_bytes(), &long(files.len())].concat();
        directory.extend([&b"PK\x01\x02\x14\x03"[..], &header, &place, name, extra].concat());
        files.extend([&b"PK\x03\x04"[..], &header, name, extra, packed].concat());
    }
    let counts = [0, 0, entries.len(), entries.len()].map(short).concat();
    let place = [directory.len(), files.len()].map(long).concat();
    [&files[..], &directory, b"PK\x05\x06", &counts, &place, &[0, 0]].concat()
}

fn unicode_path(raw: &str, path: &str) -> Vec<u8> {
    let checksum = checksum(raw.as_bytes()).to_le_bytes();
    [&b"up"[..], &short(5 + path.len()), &[1], &checksum, path.as_bytes()].concat()
}

fn noise(seed: usize, length: usize) -> Vec<u8> {
    let mut state = support::fnv(&long(seed));
    let next = || {
        state = support::fnv(&state.to_le_bytes());
        state.to_le_bytes()[4]
    };
    std::iter::repeat_with(next).take(length).collect()
}

fn on_terminal(zip: &[u8]) -> (Vec<String>, Omissions) {
    let (chosen, omissions) = choose_with_reasons(Handed::all_in_zip(zip).unwrap());
    (chosen.into_iter().map(|file| file.path).collect(), omissions)
}

fn teachers(file: &str) -> Vec<u8> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/lessons/teacher");
    std::fs::read(format!("{folder}/{file}")).unwrap()
}

fn anas_work() -> Vec<u8> {
    Sitting::new(1).by("Ana", "").to_text().into()
}

#[test]
fn each_systems_zip_reaches_a_terminal_without_an_alarm() {
    for (file, expected) in [
        ("explorer.zip", ["lição/configuração.txt", "lição/stack.yml"]),
        ("powershell.zip", ["aula/site/index.html", "aula/stack.yml"]),
        ("macos.zip", ["mac/configuração.txt", "mac/stack.yml"]),
    ] {
        let (paths, omissions) = on_terminal(&teachers(file));
        assert_eq!(paths, expected);
        assert_eq!(omissions.told(), None, "{file}");
    }
}

#[test]
fn explorer_gives_no_student_a_foreign_name() {
    let names = ["Aluno Não Padrão", "Aluno Três", "Aluno Um"];
    let unpacked = unpack(&teachers("class-explorer.zip"), |_| true).unwrap();
    let mut files = Vec::new();
    // Short works take the place of the ZIP's own, whose replays would each need a swarm.
    for (number, ((path, _), name)) in (1..).zip(unpacked.iter().zip(names)) {
        files.push(super::file(path, &Sitting::new(number).by(name, "")));
    }
    let report = graded(&files);
    assert_eq!(Vec::from_iter(report.rows.iter().map(|row| &row.name)), names);
    assert_eq!(remarks(&report), [""; 3]);
}

#[test]
fn any_two_accents_come_out_as_they_are_typed() {
    for (one, one_apart, one_byte) in LETTERS {
        for (other, other_apart, other_byte) in LETTERS {
            let path = format!("a/b{one}{other}c");
            let apart = format!("a/b{one_apart}{other_apart}c");
            let ways = [
                stored([b'a', b'/', b'b', one_byte, other_byte, b'c'], b""),
                stored([b'a', b'\\', b'b', one_byte, other_byte, b'c'], b""),
                Entry { flags: UTF8, ..stored(path.replace('/', "\\"), b"") },
                stored(format!("./{path}"), b""),
                stored(&apart, b""),
                Entry { extra: unicode_path("a/b__c", &path), ..stored("a/b__c", b"") },
                Entry { extra: unicode_path("former", "former"), ..stored(&path, b"") },
            ];
            let expected = vec![(path.clone(), Ok(Vec::new())); ways.len()];
            assert_eq!(unpack(&zip(&ways), |_| true), Ok(expected));
            assert_eq!(Handed::new(&apart, Ok(Vec::new())).path, path);
        }
    }
    for path in ["aula – 1", "урок", "🐳"] {
        let (paths, _) = on_terminal(&zip(&[stored(path, b"")]));
        assert_eq!(paths, [path]);
    }
}

/// Entries of every kind, each with the reason for which it must stay out.
fn kinds() -> Vec<(Entry, Option<Reason>)> {
    let text = deflated("a", b"services:\n");
    let pointer = b"version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n";
    vec![
        (text.clone(), None),
        (deflated("a", &noise(1, 2000)), None),
        (deflated("a", b""), None),
        (Entry { method: DEFLATE, ..stored("a", b"") }, None),
        (deflated("a", &[0; MAX_EACH + 1]), Some(Reason::TooLarge { most: MAX_EACH })),
        (Entry { flags: ENCRYPTED, ..text.clone() }, Some(Reason::Encrypted)),
        (Entry { method: BZIP2, ..text.clone() }, Some(Reason::UnknownCompression)),
        (Entry { checksum: 1, ..text.clone() }, Some(Reason::Damaged)),
        (Entry { size: 2, ..text.clone() }, Some(Reason::Damaged)),
        (Entry { packed: vec![0xff], ..text.clone() }, Some(Reason::Damaged)),
        (Entry { mode: 0o120_777, ..text }, Some(Reason::Link)),
        (stored("a", pointer), Some(Reason::LfsPointer)),
        (stored("..\\a", b""), Some(Reason::UnsafePath)),
        (stored("/etc/a", b""), Some(Reason::UnsafePath)),
        (stored("a/".repeat(12), b""), Some(Reason::LongPath)),
    ]
}

#[test]
fn each_file_of_a_generated_zip_comes_or_gets_its_own_reason() {
    let kinds = kinds();
    let unmentioned = ["b\\", "./", "__MACOSX/._a", "b/.DS_Store", "b/._a", "b\\Thumbs.db"];
    for seed in 0..50 {
        let mut entries = unmentioned.map(|name| stored(name, b"")).to_vec();
        let mut expected = std::collections::BTreeMap::new();
        for (number, draw) in noise(seed, 12).into_iter().enumerate() {
            let (entry, reason) = kinds[usize::from(draw) % kinds.len()].clone();
            let name = format!("{}{number}", String::from_utf8_lossy(&entry.name));
            expected.insert(name.replace('\\', "/"), reason);
            entries.push(Entry { name: name.into(), ..entry });
        }
        let (paths, omissions) = on_terminal(&zip(&entries));
        let taken = paths.into_iter().map(|path| (path, None));
        let others = omissions.iter().map(|(path, reason)| (path.to_owned(), Some(reason)));
        assert_eq!(expected, taken.chain(others).collect(), "{seed}");
    }
}

#[test]
fn a_damaged_byte_never_changes_a_file_in_silence() {
    let text = b"services:\n  web:\n";
    let whole = zip(&[deflated("a", text), stored("b", text)]);
    for place in 0..whole.len() {
        for bits in [1, 0x80, 0xff] {
            let mut damaged = whole.clone();
            damaged[place] ^= bits;
            let files = Handed::all_in_zip(&damaged).unwrap_or_default();
            assert!(files.into_iter().flat_map(|file| file.bytes).all(|bytes| bytes == text));
        }
    }
}

#[test]
fn a_folder_is_told_which_limit_it_has_met() {
    let file = |path: &str, size| Handed::new(path, Ok(vec![b'x'; size]));
    for (fitting, size, reason) in [
        (MAX_FILES, 1, Reason::TooMany { most: MAX_FILES }),
        (MAX_ALL / MAX_EACH, MAX_EACH, Reason::NoRoom { most: MAX_ALL }),
    ] {
        let files = (0..=fitting).map(|number| file(&number.to_string(), size));
        let (_, omissions) = choose_with_reasons(files.collect());
        assert_eq!(Vec::from_iter(omissions.iter()), [(&*fitting.to_string(), reason)]);
    }
    let mut files =
        ["nó", "no\u{301}", "a/.git/", "a/.DS_Store"].map(|path| file(path, 0)).to_vec();
    files.extend(["a.png", "b.png"].map(|path| file(path, MAX_EACH + 1)));
    let (_, omissions) = choose_with_reasons(files);
    let told = "Ficaram de fora: nó (já veio outro arquivo com o mesmo nome); a.png, b.png (mais \
        de 100 kB por arquivo); a/.git/ (pasta gerada por um programa).";
    assert_eq!(omissions.told().unwrap(), told);
}

#[test]
fn the_first_bytes_tell_a_picture_from_a_text_in_any_encoding() {
    assert!((0..200).all(|seed| is_binary(&noise(seed, FIRST_BYTES))));
    let text = "Três réplicas\n".repeat(200);
    assert!(is_binary(&[b"\xff\xd8\xff\xe1", text.as_bytes()].concat()));
    let marked = |text: &str, order: fn(u16) -> [u8; 2]| {
        Vec::from_iter([0xfeff].into_iter().chain(text.encode_utf16()).flat_map(order))
    };
    for order in [u16::to_le_bytes, u16::to_be_bytes] {
        assert_eq!(decode(&marked(&text, order)).as_ref(), Ok(&text));
    }
    let wide = marked(&String::from_utf8(anas_work()).unwrap(), u16::to_le_bytes);
    let class = pack(&[(format!("{ANA}/foto.jpg"), wide)]).unwrap();
    assert_eq!(sheet_rows(&graded(&[("turma.zip".into(), class)])), [",Ana,10.0"]);
}

#[test]
fn videos_take_no_room_from_a_work_but_texts_do() {
    let class_with = |beginning: &[u8]| {
        // Each claims a size that it does not have, and together they would fill the room.
        let sizes = [32_000_000; 8].into_iter().chain((0..20).rev().map(|power| 1 << power));
        let other = deflated(format!("{ANA}/a.mp4"), beginning);
        let mut entries = Vec::from_iter(sizes.map(|size| Entry { size, ..other.clone() }));
        entries.push(deflated(format!("{ANA}/a.json"), &anas_work()));
        graded(&[("turma.zip".into(), zip(&entries))])
    };
    assert_eq!(sheet_rows(&class_with(&noise(1, 9000))), [",Ana,10.0"]);
    assert!(remarks(&class_with(&[b'a'; 9000])).concat().contains("o total passaria"));
}

#[test]
fn a_long_video_in_a_students_own_zip_does_not_cost_the_grade() {
    let video = Entry { packed: vec![0; 33_000_000], ..stored("a.mp4", b"") };
    let own = zip(&[video, deflated("a.json", &anas_work())]);
    let class = zip(&[stored(format!("{ANA}/a.zip"), &own)]);
    assert_eq!(sheet_rows(&graded(&[("turma.zip".into(), class)])), [",Ana,10.0"]);
}

#[test]
fn the_teacher_learns_why_a_work_cannot_be_read() {
    for name in ["a.json", "a.json.txt"] {
        let work = deflated(format!("{ANA}/{name}"), &anas_work());
        for (entry, words) in [
            (Entry { flags: ENCRYPTED, ..work.clone() }, "tem senha"),
            (Entry { method: BZIP2, ..work.clone() }, "compressão"),
            (Entry { checksum: 1, ..work }, "danificado"),
        ] {
            let said = remarks(&graded(&[("turma.zip".into(), zip(&[entry]))]));
            assert!(matches!(&said[..], [only] if only.contains(words)), "{said:?}");
        }
    }
}
