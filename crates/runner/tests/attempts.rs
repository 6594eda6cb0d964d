//! What learners do wrong, as `tests/lessons/attempts` holds it, is answered with its cause.

use rig::spread;
use runner::attempts;
use std::path::Path;

#[test]
fn every_attempt_is_told_its_cause() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut files: Vec<_> = std::fs::read_dir(root.join("tests/lessons/attempts"))
        .expect("the folder of attempts")
        .map(|entry| entry.expect("a readable folder").path())
        .collect();
    files.sort();
    assert!(!files.is_empty());
    let played = spread::map(0, &files, |file| {
        let mut out = Vec::new();
        let good = attempts::run(&mut out, false, &root.join("lessons"), file);
        (good.expect("a readable file"), String::from_utf8_lossy(&out).into_owned())
    });
    for (good, out) in played {
        assert!(good, "{out}");
    }
}
