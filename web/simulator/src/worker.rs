//! Hands each order of the page to the open lab or to a tool.

use crate::host;
use crate::open_lab::OpenLab;
use crate::tools::{Tools, building, writing};
use lesson::work::Deed;
use wire::{News, Order};

/// Everything behind the page.
#[derive(Default)]
pub(crate) struct Worker {
    /// Another lab replaces this one whole.
    pub(crate) lab: OpenLab,
    /// These outlive every lab.
    tools: Tools,
}

impl Worker {
    /// Carries an order out, and gives its answer.
    pub(crate) fn run(&mut self, order: Order) -> Vec<News> {
        let mut news = Vec::new();
        if self.lab.is_reopening() && order.is_time() {
            self.lab.reopen_on();
        } else {
            self.lab.give_way_to(&order);
            self.carry_out(order, &mut news);
        }
        news.extend(self.lab.take_news());
        news
    }

    fn carry_out(&mut self, order: Order, news: &mut Vec<News>) {
        let Self { lab, tools } = self;
        match order {
            Order::Start { work, foreign } => *lab = OpenLab::start(&work, foreign),
            Order::StopHere => lab.stop_here(),
            Order::Language(language) => lab.speak(language),

            Order::Advance(us) => lab.pass_steadily(us),
            Order::Auto(ms) => lab.pass_automatically(ms),
            Order::Follow(ms) => lab.follow(u64::from(ms)),
            Order::Skip(to) => lab.hurry_to(to),
            Order::NextEvent => lab.next_event(),

            Order::Input(input) => lab.take_input(input),
            Order::ConfirmedPaste(input) => lab.act(Deed::Input(input)),
            Order::Traffic(switch) => lab.act(Deed::Traffic(switch)),
            Order::Answer { id, value } => lab.act(Deed::Answer { id, value }),
            Order::Hint => lab.act(Deed::Hint),
            Order::SkipStep => lab.act(Deed::Skip),
            Order::Solution => lab.note_solution(),
            Order::ShowMe => lab.show_me(),
            Order::TurnPage => lab.turn_page(),
            Order::Quote(message, open) => lab.quote(&message, open),
            Order::Put(machine, files) => lab.put_files(&machine, files),
            Order::Accept { terminal, block, what } => lab.accept(terminal, block, what),
            Order::Fetched(addresses, replies) => lab.fetched(&addresses, replies),

            Order::Undo => lab.undo(),
            Order::Redo => lab.redo(),
            Order::StepStart => lab.back_to_step(),
            Order::Search => news.extend(lab.search()),
            Order::GoBack => lab.go_back(),
            Order::RecoverFiles => lab.recover_files(),
            Order::Travel(to) => lab.travel(to),
            Order::Choose(branch) => lab.choose(branch),
            Order::Review => lab.begin_review(),

            Order::Customer(of, at) => lab.show_customer(of, at),
            Order::Why(picked) => lab.screen.pick(picked),
            Order::Open(path) => lab.screen.open = path,
            Order::Pack(folder) => host::tell(lab.packed(&folder)),
            Order::Recall(sight) => lab.recall(sight),
            Order::ShareSight(sight) => lab.share_sight(sight),
            Order::Share(form) => lab.share(form),
            Order::Outside => lab.outside(),

            Order::Count(input) => tools.class.count(input),
            Order::Export(export) => news.extend(tools.class.export(&export)),
            Order::HandOut(text) => tools.last_opened.hand_out(&text),
            Order::Certify(input) => tools.class.certify(input),
            Order::Build(own, way) => building::build(&own, way),
            Order::Draft(origin) => news.push(writing::draft(origin, &lab.source)),
            Order::AddStep(recipe, text) => news.push(writing::add_step(recipe, &text)),
            Order::Check(file, text) => news.extend(tools.last_opened.check(&file, text)),
            Order::Look(file, text) => news.push(tools.proofs.look(&file, text)),
            Order::Prove(file, text) => tools.proofs.prove(&file, text),
            Order::Import(file, text, beside) => tools.proofs.import(file, &text, beside),
            Order::Record(asked) => tools.recorder.answer(asked, lab, &tools.proofs),
            Order::Rehearse(asked) => news.extend(tools.rehearser.answer(asked, lab.desk())),
        }
    }
}
