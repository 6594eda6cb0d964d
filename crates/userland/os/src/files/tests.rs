//! Tests of the tree of files.

use super::*;

const T: Timestamp = Timestamp(5);

#[test]
fn files_are_shared_until_one_side_writes() {
    let mut one = FileTree::new();
    one.mkdir_all("/etc/conf.d", T).unwrap();
    one.write("/etc/hosts", b"a".to_vec(), T).unwrap();
    let mut two = one.clone();
    two.append("/etc/hosts", b"b", T).unwrap();
    assert_eq!(one.read("/etc/hosts").unwrap().as_slice(), b"a");
    assert_eq!(two.read("/etc/../etc/./hosts").unwrap().as_slice(), b"ab");
    assert_eq!(one.list("/etc").unwrap(), ["conf.d", "hosts"]);
}

#[test]
fn errors_have_the_systems_words() {
    let mut tree = FileTree::new();
    tree.write("/f", Vec::new(), T).unwrap();
    tree.mkdir("/d", T).unwrap();
    tree.write("/d/x", Vec::new(), T).unwrap();
    assert_eq!(tree.read("/nope"), Err(Errno::NoEnt));
    assert_eq!(tree.read("/d"), Err(Errno::IsDir));
    assert_eq!(tree.read("/f/x"), Err(Errno::NotDir));
    assert_eq!(tree.write("/nope/x", Vec::new(), T), Err(Errno::NoEnt));
    assert_eq!(tree.mkdir("/d", T), Err(Errno::Exist));
    assert_eq!(tree.remove_dir("/d", T), Err(Errno::NotEmpty));
    assert_eq!(tree.remove_file("/d", T), Err(Errno::IsDir));
    assert_eq!(tree.rename("/d", "/d/e", T), Err(Errno::Inval));
    tree.set_read_only(true);
    assert_eq!(tree.touch("/x", T), Err(Errno::ReadOnly));
    assert_eq!(Errno::NoEnt.to_string(), "No such file or directory");
}

#[test]
fn names_end_where_the_system_ends_them() {
    let mut tree = FileTree::new();
    let (name, deep) = ("n".repeat(256), "/d".repeat(2048));
    assert_eq!(tree.mkdir(&format!("/{name}"), T), Err(Errno::NameTooLong));
    assert_eq!(tree.mkdir_all(&deep, T), Err(Errno::NameTooLong));
    assert_eq!(tree.mkdir_all(&deep[2..], T), Err(Errno::NoSpace));
    assert!(tree.is_dir(&deep[..200]) && tree.read(&deep) == Err(Errno::NameTooLong));
    assert!(!tree.exists(&deep[..202]));
}

#[test]
fn moving_replaces_a_file() {
    let mut tree = FileTree::new();
    tree.write("/a", b"1".to_vec(), T).unwrap();
    tree.write("/b", b"2".to_vec(), T).unwrap();
    tree.rename("/a", "/b", T).unwrap();
    assert!(!tree.exists("/a"));
    assert_eq!(tree.read("/b").unwrap().as_slice(), b"1");
}
