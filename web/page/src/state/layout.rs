//! On a small screen the thing in use gets the room. The [`Layout`] decides what stands around it,
//! and `web/style/small.css` only draws that decision.

use super::State;
use crate::platform::viewport::Viewport;
use crate::shared::{Mode, Screen, Shared, Tab};

/// A touch screen that is no higher, and has a cursor, is taken to show a keyboard. A phone that is
/// turned with its keyboard up has no earlier height to compare with.
const ABOVE_KEYBOARD: u32 = 400;

/// A lower window has no room for a pane between its bars.
const LOWEST: u32 = 340;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Layout {
    pub(crate) activity: Activity,
    pub(crate) bars: Bars,
}

/// What the student does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Reading,
    Typing,
    Editing,
    Browsing,
    Watching,
}

/// What becomes of the bars and the coach around the pane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Bars {
    Whole,
    /// Above a keyboard they are one line, which can open the step below itself.
    Folded,
    /// They scroll with the page, as at a large zoom.
    Scrolling,
}

impl Activity {
    /// Its name in `data-activity`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Reading => "reading",
            Self::Typing => "typing",
            Self::Editing => "editing",
            Self::Browsing => "browsing",
            Self::Watching => "watching",
        }
    }
}

impl Bars {
    /// Its name in `data-bars`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Whole => "whole",
            Self::Folded => "folded",
            Self::Scrolling => "scrolling",
        }
    }
}

/// What the page knows of its window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Window {
    pub(crate) small: Option<Viewport>,
    /// The greatest height at the present width, which is the one without a keyboard.
    tallest: u32,
    /// The student has opened the step from the folded bars.
    pub(crate) shows_step: bool,
}

impl Window {
    pub(super) fn follow(&mut self, small: Option<Viewport>) {
        let (before, now) = (self.small.unwrap_or_default(), small.unwrap_or_default());
        let earlier = if before.width == now.width { self.tallest } else { 0 };
        self.tallest = now.height.max(earlier);
        self.small = small;
        self.shows_step &= self.has_keyboard();
    }

    /// No browser says whether its keyboard is up. Its own bars take less than a quarter.
    fn has_keyboard(&self) -> bool {
        let Some(small) = self.small.filter(|small| small.has_cursor) else { return false };
        small.height < self.tallest * 3 / 4 || small.is_touch && small.height <= ABOVE_KEYBOARD
    }

    /// A large window has no layout of this kind, and neither has a screen without panes.
    pub(crate) fn layout(&self, shared: &Shared) -> Option<Layout> {
        let small = self.small.filter(|_| shared.screen == Screen::Lab)?;
        let activity = match shared.tab {
            Tab::Lesson => Activity::Reading,
            Tab::Terminal => Activity::Typing,
            Tab::Map if shared.mode == Mode::Files => Activity::Editing,
            Tab::Map if shared.mode == Mode::Browser => Activity::Browsing,
            Tab::Map => Activity::Watching,
        };
        // A menu with a field hangs from a bar, and would go with it.
        let bars = if self.has_keyboard() && shared.menu.is_none() {
            Bars::Folded
        } else if small.height < LOWEST {
            Bars::Scrolling
        } else {
            Bars::Whole
        };
        Some(Layout { activity, bars })
    }
}

impl State {
    /// Whether the open tab shows an editor: the page's own, nano or vi.
    pub(crate) fn shows_editor(&self) -> bool {
        let Shared { tab, mode, frame, .. } = &self.shared;
        let mut terminals = frame.terminals.iter();
        match tab {
            Tab::Lesson => false,
            Tab::Map => *mode == Mode::Files,
            Tab::Terminal => terminals.any(|(name, it)| *name == self.terminal.open && it.edits()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bars_fold_for_a_keyboard_and_for_nothing_else() {
        let mut window = Window::default();
        assert_eq!(window.layout(&Shared::default()), None);
        for (scene, width, height, has_cursor, is_touch, bars) in [
            ("a phone", 390, 844, false, true, Bars::Whole),
            ("the browser's own bar comes", 390, 740, true, true, Bars::Whole),
            ("the keyboard rises", 390, 464, true, true, Bars::Folded),
            ("the phone is turned", 844, 214, true, true, Bars::Folded),
            ("the keyboard goes", 844, 390, false, true, Bars::Whole),
            ("Back hides the keyboard, and leaves the cursor", 390, 844, true, true, Bars::Whole),
            ("a zoom of 200 %", 683, 384, true, false, Bars::Whole),
            ("a zoom of 400 %", 320, 256, true, false, Bars::Scrolling),
        ] {
            window.follow(Some(Viewport { width, height, top: 0, has_cursor, is_touch }));
            assert_eq!(window.layout(&Shared::default()).unwrap().bars, bars, "{scene}");
        }
    }
}
