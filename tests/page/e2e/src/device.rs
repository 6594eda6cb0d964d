//! A worse device or network than the test's own.
//!
//! The network is made worse in the test's server: Chromium's emulation does not reach a worker.

use std::io::{self, Write};
use std::net::TcpStream;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::json;

use crate::Journey;

/// Bytes that pass a slow line at once.
const PIECE: usize = 4096;

/// The line between the server and the browser, which all connections share.
#[derive(Default)]
pub(crate) struct Line(Mutex<Quality>);

#[derive(Default)]
struct Quality {
    /// Answers for addresses with one of these in them are cut off.
    blocked: Vec<String>,
    /// Answers for addresses with this in them wait.
    held: Option<String>,
    /// Bytes a second, and the time until an answer begins.
    slow: Option<(u32, Duration)>,
    /// When the bytes that were given to the line will have passed.
    free_at: Option<Instant>,
    /// How many requests have come, the lost ones too.
    requests: usize,
    /// Its request is counted like `requests`.
    cut: Option<Cut>,
    allows_caching: bool,
    /// The errors that are still to be given, each with a text that its address has in it.
    errors: Vec<(String, Vec<u8>)>,
}

/// Where a line breaks.
#[derive(Clone, Copy, Debug)]
pub struct Cut {
    /// The first request that is lost. The next one to come has the number 1.
    pub request: usize,
    /// Whether half of its answer still arrives.
    pub is_midway: bool,
}

impl Quality {
    fn holds(&self, address: &str) -> bool {
        self.held.as_ref().is_some_and(|piece| address.contains(piece))
    }

    /// Counts a request, and gives what arrives of its answer.
    fn pass(&mut self, address: &str, answer: &[u8]) -> Vec<u8> {
        self.requests += 1;
        if let Some(place) = self.errors.iter().position(|(piece, _)| address.contains(piece)) {
            let (_, error) = self.errors.remove(place);
            return error;
        }
        let mut answer = if self.allows_caching { cacheable(answer) } else { answer.to_vec() };
        match self.cut {
            _ if self.blocked.iter().any(|piece| address.contains(piece)) => answer.clear(),
            Some(Cut { request, is_midway: true }) if request == self.requests => {
                answer.truncate(answer.len() / 2);
            }
            Some(Cut { request, .. }) if request <= self.requests => answer.clear(),
            Some(_) | None => {}
        }
        answer
    }
}

/// An answer that a browser may use for ten minutes, like those of GitHub Pages.
fn cacheable(answer: &[u8]) -> Vec<u8> {
    const OURS: &[u8] = b"no-cache";
    match answer.windows(OURS.len()).position(|window| window == OURS) {
        Some(at) => [&answer[..at], b"max-age=600", &answer[at + OURS.len()..]].concat(),
        None => answer.to_vec(),
    }
}

impl Line {
    fn quality(&self) -> MutexGuard<'_, Quality> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends the answer for an address.
    pub(crate) fn send(&self, address: &str, bytes: &[u8], mut to: &TcpStream) -> io::Result<()> {
        while self.quality().holds(address) {
            sleep(Duration::from_millis(50));
        }
        let bytes = self.quality().pass(address, bytes);
        let latency = self.quality().slow.map(|(_, latency)| latency);
        sleep(latency.unwrap_or_default());
        for piece in bytes.chunks(PIECE) {
            let passed = self.take_turn(piece.len());
            sleep(passed.saturating_duration_since(Instant::now()));
            to.write_all(piece)?;
        }
        Ok(())
    }

    /// When so many more bytes will have passed.
    fn take_turn(&self, bytes: usize) -> Instant {
        let mut quality = self.quality();
        let Some((speed, _)) = quality.slow else { return Instant::now() };
        // A thread that wakes a little late must not make the line slower.
        let begin = Instant::now() - Duration::from_millis(20);
        let begin = quality.free_at.map_or(begin, |free| free.max(begin));
        let takes = Duration::from_secs_f64(bytes as f64 / f64::from(speed));
        *quality.free_at.insert(begin + takes)
    }
}

impl Journey {
    /// Makes requests fail whose address has one of these texts in it. Each call replaces the list.
    pub fn block(&self, pieces: &[&str]) {
        self.line.quality().blocked = pieces.iter().map(|piece| (*piece).to_owned()).collect();
    }

    /// Holds back the answers for addresses with this text in them. `None` releases them.
    pub fn hold(&self, piece: Option<&str>) {
        self.line.quality().held = piece.map(str::to_owned);
    }

    /// Has the host answer one coming request, whose address has this text in it, with an error.
    /// Each line of `headers` ends with CR and LF.
    pub fn refuse_once(&self, piece: &str, status: u16, headers: &str) {
        let error = format!(
            "HTTP/1.1 {status} Error\r\n{headers}Content-Length: 0\r\nConnection: close\r\n\r\n"
        );
        self.answer_once(piece, &error);
    }

    /// Like [`Self::refuse_once`], with a whole HTTP response.
    pub fn answer_once(&self, piece: &str, response: &str) {
        self.line.quality().errors.push((piece.to_owned(), response.into()));
    }

    /// The texts given to [`Self::refuse_once`] that no request has had yet.
    pub fn unmet_refusals(&self) -> Vec<String> {
        self.line.quality().errors.iter().map(|(piece, _)| piece.clone()).collect()
    }

    /// Breaks the line at a coming request. With `None` it is whole again.
    pub fn cut(&self, cut: Option<Cut>) {
        let mut quality = self.line.quality();
        quality.cut = cut.map(|cut| Cut { request: quality.requests + cut.request, ..cut });
    }

    /// Whether the cut has cost a request yet.
    pub fn is_cut(&self) -> bool {
        let quality = self.line.quality();
        quality.cut.is_some_and(|cut| cut.request <= quality.requests)
    }

    /// Breaks the line now, and empties the browser's HTTP cache.
    ///
    /// # Errors
    /// When the browser is no Chromium.
    pub fn go_offline(&self) -> Result<()> {
        self.cut(Some(Cut { request: 1, is_midway: false }));
        self.devtools("Network.clearBrowserCache", &json!({})).map(drop)
    }

    /// How many requests the server has had.
    pub fn requests(&self) -> usize {
        self.line.quality().requests
    }

    /// Lets the browser keep answers as it keeps those of GitHub Pages.
    pub fn allow_caching(&self) {
        self.line.quality().allows_caching = true;
    }

    /// Limits the line to so many bytes a second, with so many milliseconds before each answer.
    /// With `None` it is as fast as it can be.
    pub fn limit_line(&self, slow: Option<(u32, u64)>) {
        self.line.quality().slow = slow.map(|(speed, ms)| (speed, Duration::from_millis(ms)));
    }

    /// From the next page on, the page notes in `window.longestPause` the most milliseconds for
    /// which its thread was busy at a stretch, if that was above 50.
    ///
    /// # Errors
    /// When the browser is no Chromium.
    pub fn watch_pauses(&self) -> Result<()> {
        let source = "window.longestPause = 0; new PerformanceObserver((tasks) => { \
            for (const task of tasks.getEntries()) \
                window.longestPause = Math.max(window.longestPause, task.duration); \
            }).observe({ type: 'longtask' })";
        self.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }))
            .map(drop)
    }

    /// Makes the page's thread so many times slower; 1 is its own speed.
    ///
    /// # Errors
    /// When the browser is no Chromium.
    pub fn slow_down(&self, times: u32) -> Result<()> {
        self.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": times })).map(drop)
    }
}
