//! How the tests start Chromium.

/// What Chromium needs to run without a screen, also as root and in a container, and without
/// asking its makers' servers for anything.
pub const ARGS: [&str; 11] = [
    "--headless",
    // The page follows the browser's language, and the tests read the course's own.
    "--accept-lang=pt-BR",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    // Each start would spend two seconds on an address bar and a spare process that no test uses.
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess",
];
