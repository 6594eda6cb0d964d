//! Writes an opened file again, with the teacher's edits and nothing else changed.

use super::{CheckLine, Heading, Line, Role, Source, find, joined, prose, scopes};
use crate::draft::write::{self, fence, labelled};
use crate::recorder::finish::Planned;
use crate::recorder::offers::{free_line, free_words};
use crate::recorder::{OutlineStep, Recording, drawn};
use lesson_text::lines::is_choice;
use std::collections::BTreeSet;

impl Line {
    pub(super) fn set(&mut self, text: &str, line_end: &str) {
        self.saved = text.replace('\n', line_end);
    }

    pub(super) fn add_above(&mut self, text: &str, line_end: &str) {
        self.saved.insert_str(0, &text.replace('\n', line_end));
    }

    pub(super) fn add_below(&mut self, text: &str, line_end: &str) {
        if !text.is_empty() && !self.saved.is_empty() && !self.saved.ends_with('\n') {
            self.saved.push_str(line_end);
        }
        self.saved.push_str(&text.replace('\n', line_end));
    }
}

impl Source {
    pub(in crate::recorder) fn rewritten(&self, edited: &Recording, plan: &[Planned]) -> String {
        let opened = self.outline();
        let origins = Vec::from_iter(plan.iter().map(|planned| planned.take.origin));
        let is_in_order = origins.iter().copied().eq((0..self.sections.len()).map(Some));
        let gone =
            Vec::from_iter((0..self.sections.len()).filter(|at| !origins.contains(&Some(*at))));
        let gone_ids =
            Vec::from_iter(gone.iter().map(|at| self.lesson.steps[*at].check.id.as_str()));

        let mut text = joined(&self.new_head(edited, &gone_ids));
        let mut ending = Vec::new();
        let mut expected = Some(0);
        for (place, planned) in plan.iter().enumerate() {
            let Some(origin) = planned.take.origin else {
                self.append(&mut text, &self.new_section(planned, place + 1));
                expected = None;
                continue;
            };
            let mut section = self.sections[origin].clone();
            self.edit(&mut section, planned, &opened.steps[origin]);
            let mut freed = &free_words(&planned.outline.offers, edited.is_mystery)
                - &free_words(&opened.steps[origin].offers, self.lesson.is_mystery);
            freed.retain(|word| !self.lesson.steps[origin].check.free.contains(word));
            self.add_to_check(&mut section, free_line(freed));
            let number = (!is_in_order).then_some(place + 1);
            self.edit_heading(&mut section, planned, &opened.steps[origin], number);
            scopes::forget(&mut section, &gone_ids, self.line_end);
            if origin + 1 == self.sections.len() && place + 1 < plan.len() {
                ending.extend(take_out(&mut section, &[Role::Closing]));
            }
            if expected.replace(origin + 1) == Some(origin) {
                text.push_str(&joined(&section));
            } else {
                self.append(&mut text, &joined(&section));
            }
        }
        for origin in gone {
            let mut section = self.sections[origin].clone();
            scopes::drop_own_rules(&mut section);
            scopes::forget(&mut section, &gone_ids, self.line_end);
            ending
                .extend(take_out(&mut section, &[Role::Preparation, Role::Scoped, Role::Closing]));
        }
        for piece in ending {
            self.append(&mut text, &piece);
        }
        text + &self.attachments
    }

    /// Adds a piece that stood elsewhere, behind an empty line.
    fn append(&self, text: &mut String, piece: &str) {
        while !text.ends_with(&["\n", self.line_end].concat()) {
            text.push_str(self.line_end);
        }
        text.push_str(piece);
    }

    fn new_head(&self, edited: &Recording, gone: &[&str]) -> Vec<Line> {
        let mut head = self.head.clone();
        let title = edited.outline.title.trim().replace('\n', " ");
        if title != self.lesson.title {
            self.set_key(&mut head, "title", &title);
            let same = format!("# {}", self.lesson.title);
            for line in head.iter_mut().filter(|line| line.role == Role::Title) {
                if line.meant.trim() == same {
                    line.set(&format!("# {title}\n"), self.line_end);
                }
            }
        }
        if edited.is_mystery != self.lesson.is_mystery {
            self.set_key(&mut head, "clues", if edited.is_mystery { "no" } else { "yes" });
        }
        prose::write(&mut head, &edited.outline.intro, self.line_end);
        scopes::forget(&mut head, gone, self.line_end);
        if let Some(last) = head.last_mut() {
            for file in edited.given_files() {
                last.add_below(&(write::file(file) + "\n"), self.line_end);
            }
        }
        head
    }

    fn set_key(&self, head: &mut [Line], key: &str, value: &str) {
        let written = format!("{key}: {value}\n");
        let mut header = head.iter_mut().filter(|line| line.role == Role::Header);
        let Some(end) = header.next_back() else { return };
        let has_key = |line: &&mut Line| {
            line.meant.split(':').next().is_some_and(|own| own.trim_end().eq_ignore_ascii_case(key))
        };
        match header.rfind(has_key) {
            Some(line) => line.set(&written, self.line_end),
            None => end.add_above(&written, self.line_end),
        }
    }

    /// A file whose steps have no numbers gets none.
    fn numbered(&self, number: usize) -> Option<usize> {
        let mut headings = self.sections.iter().filter_map(|section| find(section, Role::Heading));
        headings.any(|line| Heading::of(&line.meant).number.is_some()).then_some(number)
    }

    fn new_section(&self, planned: &Planned, number: usize) -> String {
        let mut step = planned.step.clone();
        step.solution = drawn::in_entries(&step.solution, &planned.take.drawn);
        let heading = Heading { marks: "## ", number: self.numbered(number), words: &step.heading };
        let section = step.below(heading.written(), &mut BTreeSet::new());
        section.replace('\n', self.line_end)
    }

    /// `number` is the step's place, if the steps no longer stand as they did.
    fn edit_heading(
        &self,
        section: &mut [Line],
        planned: &Planned,
        opened: &OutlineStep,
        number: Option<usize>,
    ) {
        let is_reworded = planned.outline.heading != opened.heading;
        let words = planned.step.heading.as_str();
        let [first, ..] = section else { return };
        if first.role != Role::Heading {
            // Only a first step can do without a heading.
            if is_reworded || number.is_some_and(|number| number > 1) {
                first.add_above(&format!("## {words}\n\n"), self.line_end);
            }
            return;
        }
        let was = Heading::of(&first.meant);
        let number = was.number.map(|own| number.unwrap_or(own));
        if is_reworded || number != was.number {
            let written = Heading { number, words, ..was }.written().replace('\n', self.line_end);
            // A new text may stand below the heading already.
            let length = first.saved.find('\n').map_or(first.saved.len(), |end| end + 1);
            first.saved.replace_range(..length, &written);
        }
    }

    fn edit(&self, section: &mut [Line], planned: &Planned, opened: &OutlineStep) {
        prose::write(section, &planned.outline.text, self.line_end);
        self.edit_check(section, planned, opened);
        if planned.take.is_recorded() {
            self.replace_solution(section, planned);
        }
        if let Some(address) = &planned.take.traffic {
            take_out(section, &[Role::Traffic]);
            self.add_block(section, &fence("traffic", address));
        }
    }

    fn edit_check(&self, section: &mut [Line], planned: &Planned, opened: &OutlineStep) {
        let mut unwritten = Vec::from_iter(planned.outline.ticked());
        let mut as_opened = opened.offers.iter();
        let mut is_unticked = false;
        for line in
            section.iter_mut().filter(|line| matches!(line.role, Role::Condition | Role::Sequel))
        {
            is_unticked &= line.role == Role::Sequel;
            if line.is_offered()
                && let Some(was) = as_opened.next()
            {
                let place = unwritten.iter().position(|offer| offer.condition == was.condition);
                let now = place.map(|place| unwritten.remove(place));
                is_unticked = now.is_none();
                if let Some(now) = now.filter(|now| now.sentence != was.sentence) {
                    let CheckLine { indent, condition, rest, .. } = CheckLine::of(&line.meant);
                    let reworded =
                        format!("{indent}{}{rest}\n", labelled(condition, &now.sentence));
                    line.set(&reworded, self.line_end);
                }
            }
            if is_unticked {
                line.saved.clear();
            }
        }
        let is_new = |binding: &&String| {
            let condition = CheckLine::of(binding).condition;
            section.iter().all(|line| CheckLine::of(&line.meant).condition != condition)
        };
        let mut added = Vec::from_iter(planned.take.lets.iter().filter(is_new).cloned());
        added.extend(unwritten.iter().map(|offer| labelled(&offer.condition, &offer.sentence)));
        self.add_to_check(section, added);
        for rule in unwritten.iter().filter_map(|offer| offer.rule.as_deref()) {
            self.add_block(section, &fence("feedback", rule));
        }
    }

    fn add_to_check(&self, section: &mut [Line], added: impl IntoIterator<Item = String>) {
        let is_above = |line: &&mut Line| {
            let is_id = line.role == Role::Check && line.meant.trim_start().starts_with("step ");
            is_id || matches!(line.role, Role::Condition | Role::Sequel)
        };
        if let Some(above) = section.iter_mut().rfind(is_above) {
            added.into_iter().for_each(|line| above.add_below(&format!("{line}\n"), self.line_end));
        }
    }

    fn replace_solution(&self, section: &mut [Line], planned: &Planned) {
        let solution = drawn::in_entries(&planned.step.solution, &planned.take.drawn);
        let written = write::transcript(&solution);
        for outdated in &planned.outdated {
            take_out(section, &[Role::Solution(*outdated)]);
        }
        let mut block =
            Vec::from_iter(section.iter_mut().filter(|line| line.role == Role::Solution(0)));
        let [_, inner @ .., closing] = block.as_mut_slice() else {
            return self.add_block(section, &fence("solution", &written));
        };
        inner.iter_mut().filter(|line| !is_choice(&line.meant)).for_each(|line| line.saved.clear());
        closing.add_above(&written, self.line_end);
    }

    /// Adds a block behind the step's check.
    fn add_block(&self, section: &mut [Line], block: &str) {
        if let Some(end) = section.iter_mut().rfind(|line| line.role == Role::Check) {
            end.add_below(&format!("\n{block}"), self.line_end);
        }
    }
}

/// Removes the stretches with these roles, each with the empty line below it, and returns them.
fn take_out(section: &mut [Line], roles: &[Role]) -> Vec<String> {
    let mut taken = Vec::new();
    let mut follows_taken = false;
    for stretch in section.chunk_by_mut(|above, below| above.role == below.role) {
        if follows_taken && stretch[0].saved.trim().is_empty() {
            stretch[0].saved.clear();
        }
        follows_taken = roles.contains(&stretch[0].role);
        if follows_taken {
            taken.push(joined(stretch));
            stretch.iter_mut().for_each(|line| line.saved.clear());
        }
    }
    taken.retain(|text| !text.is_empty());
    taken
}
