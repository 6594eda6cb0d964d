//! Draws and digests that must never change: saved runs and shared links replay by them.

use sim::{Streams, digest};

#[test]
fn draws_are_pinned() {
    let mut streams = Streams::new(42);
    let stream = streams.stream("net");
    let words: Vec<u32> = (0..4).map(|_| stream.next_u32()).collect();
    let long = stream.next_u64();
    let ranges: Vec<u64> = (0..8).map(|_| stream.range(10, 20)).collect();
    let picks: Vec<_> = (0..4).filter_map(|_| stream.pick(1_000)).collect();
    let mut order: Vec<u32> = (0..8).collect();
    stream.shuffle(&mut order);
    let mut bytes = [0; 5];
    stream.fill(&mut bytes);
    let coins: Vec<bool> = (0..6).map(|_| stream.chance(1, 3)).collect();
    let got = format!("{words:?} {long} {ranges:?} {picks:?} {order:?} {bytes:?} {coins:?}");
    let pinned = "[2998435466, 1319126606, 1558453348, 172244749] 11911971583941851017 \
        [11, 13, 10, 14, 11, 12, 10, 12] [187, 459, 905, 212] [7, 3, 2, 1, 5, 4, 6, 0] \
        [31, 81, 205, 65, 147] [false, false, false, true, false, true]";
    assert_eq!(got, pinned);
}

#[test]
fn digests_are_pinned() {
    let value = ("tick", Some(3u8), None::<u8>, vec![1u32, 2]);
    assert_eq!(digest(&value), 10_284_707_600_992_709_876);
}
