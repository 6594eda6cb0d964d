//! The offers under a line, once the learner accepts one: stand-ins, or files from GitHub.

use super::OpenLab;
use authoring::file_import::Handed;
use authoring::file_import::github::{Fetching, Reply, completed_by_zip, of_zip_with_reasons};
use lab::os::github::Download;
use lesson::work::UserInput;
use locale::say;
use support::Rc;
use terminal::{AfterOffer, Block, Supply, WorkbenchInput};
use wire::{FromWorker, Notice, Offered};

/// A line that lacks something.
struct Lacking {
    terminal: String,
    block: Rc<Block>,
}

/// A download under way, and the line that needs it.
pub(super) struct Fetch {
    line: Lacking,
    fetching: Fetching,
}

impl OpenLab {
    fn blocks_of(&self, terminal: &str) -> &[Rc<Block>] {
        self.workbench().terminal(terminal).map_or(&[], |view| &view.blocks)
    }

    fn tell_of_offer(&mut self, text: String) {
        self.out.push(FromWorker::Notice(Notice::Offer { text, has_failed: false }));
    }

    pub(crate) fn accept(&mut self, terminal: String, block: u64, what: Offered) {
        let Some(block) = self.blocks_of(&terminal).iter().find(|own| own.id == block).cloned()
        else {
            return;
        };
        let line = Lacking { terminal, block };
        let offer = &line.block.offer;
        match what {
            Offered::StandIns if !offer.images.is_empty() => {
                let told = say!("page.offer.stand-ins-done", images = offer.images.join(", "));
                self.supply(&line, Supply::StandIns(offer.images.clone()), told);
            }
            Offered::Files(source) if offer.sources.contains(&source) => {
                // A second click must not spend another of GitHub's few calls.
                if self.fetch.as_ref().is_some_and(|fetch| fetch.fetching.download.source == source)
                {
                    return;
                }
                self.tell_of_offer(say!("page.offer.fetching", address = source.address()));
                self.fetch_on(Fetch { line, fetching: Fetching::new(source) });
            }
            Offered::StandIns | Offered::Files(_) => {}
        }
    }

    /// Takes the replies that the page has fetched. Those for an abandoned download are dropped.
    pub(crate) fn fetched(&mut self, addresses: &[String], replies: Vec<Reply>) {
        let Some(mut fetch) = self.fetch.take_if(|fetch| fetch.fetching.addresses() == addresses)
        else {
            return;
        };
        if let Err(failure) = replies.into_iter().try_for_each(|reply| fetch.fetching.hear(reply)) {
            let text = failure.told(&fetch.fetching.download.source);
            return self.out.push(FromWorker::Notice(Notice::Offer { text, has_failed: true }));
        }
        self.fetch_on(fetch);
    }

    fn fetch_on(&mut self, fetch: Fetch) {
        let addresses = fetch.fetching.addresses();
        if addresses.is_empty() {
            self.tell_of_omissions(fetch.fetching.shortfall());
            return self.supply_files(&fetch.line, fetch.fetching.download);
        }
        self.out.push(FromWorker::Fetch(addresses));
        self.fetch = Some(fetch);
    }

    /// Takes a ZIP for the download that a line of this terminal lacks. Whether there was one.
    pub(super) fn supply_from_zip(&mut self, terminal: &str, zip: &[Handed]) -> bool {
        let with_download = |block: &Rc<Block>| {
            let mut sources = block.offer.sources.iter();
            let (download, omissions) =
                sources.find_map(|source| of_zip_with_reasons(source, zip))?;
            Some((Rc::clone(block), download, omissions))
        };
        let found = self.blocks_of(terminal).iter().rev().find_map(with_download);
        let Some((block, download, omissions)) = found else { return self.complete_from_zip(zip) };
        self.tell_of_omissions(omissions.told());
        self.supply_files(&Lacking { terminal: terminal.to_owned(), block }, download);
        true
    }

    /// Takes a ZIP in the place of a clone that came only in part. Whether there was one.
    fn complete_from_zip(&mut self, zip: &[Handed]) -> bool {
        let lab = self.workbench().lab();
        let completed = lab
            .fetched_sources()
            .find_map(|source| completed_by_zip(lab.download_of(source)?, zip));
        let Some((download, omissions)) = completed else { return false };
        self.tell_of_omissions(omissions.told());
        self.tell_of_offer(say!("github.completed", address = download.source.address()));
        self.act(UserInput::Workbench(WorkbenchInput::Supply(Supply::Files(download.into()))));
        true
    }

    fn supply_files(&mut self, line: &Lacking, download: Download) {
        let told = say!("page.offer.files-done", address = download.source.address());
        self.supply(line, Supply::Files(download.into()), told);
    }

    fn supply(&mut self, line: &Lacking, supply: Supply, told: String) {
        self.act(UserInput::Workbench(WorkbenchInput::Supply(supply)));
        if line.block.offer.after == AfterOffer::Wait {
            return self.tell_of_offer(told);
        }
        if !self.may_repeat(line) {
            return self.tell_of_offer(say!("page.offer.repeat", told));
        }
        self.tell_of_offer(told);
        let (machine, line) = (line.terminal.clone(), line.block.command.clone());
        self.act(UserInput::Workbench(WorkbenchInput::Line { machine, line }));
    }

    /// A line runs again only if it lacks nothing more, is the last one, and has left the terminal
    /// in the same folder and with an empty prompt. Otherwise it might now do something else.
    fn may_repeat(&self, Lacking { terminal, block }: &Lacking) -> bool {
        let Some(view) = self.workbench().terminal(terminal) else { return false };
        let Some(last) = view.blocks.last() else { return false };
        let is_last = last.id == block.id && last.command == block.command;
        is_last
            && last.offer.is_empty()
            && !view.busy
            && view.prompt == last.prompt
            && view.line.is_empty()
    }
}
