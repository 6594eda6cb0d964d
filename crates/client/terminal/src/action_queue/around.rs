//! The lab's words for what lies around the machines: `dominio` and `substituir`.

use crate::lab_commands::{already_so, unknown_machine};
use crate::launch::Start;
use crate::session::At;
use crate::workbench::Workbench;
use api::{Complaint, Note, note};
use host::{done, machine, refused};
use lab::registry::Reference;
use lab::{Behaviour, Printed};

/// The spellings of the option that makes a stand-in fail.
const FAILS: [&str; 3] = ["--falha", "--fail", "--falla"];

impl Workbench {
    /// Lists the names of the public DNS, points one at a machine or an address, or forgets one.
    pub(crate) fn domain(&mut self, word: &str, args: &[String]) -> Start {
        match args {
            [] if self.lab.domains().next().is_some() => done(self.domain_list()),
            [name, target] if target == "-" => match self.lab.remove_domain(name) {
                true => done(""),
                false => refused(already_so(), 1),
            },
            [name, target]
                if lab::is_domain(name) && self.lab.domains().count() < lab::MAX_DOMAINS =>
            {
                let of_machine =
                    self.lab.machine(target).map(|it| machine::address_of(&self.lab, it));
                let typed = target.parse::<std::net::Ipv4Addr>().ok().map(|it| it.to_string());
                let Some(address) = of_machine.or(typed) else {
                    return refused(unknown_machine(target), 1);
                };
                self.lab.set_domain(name, address);
                done("")
            }
            _ => {
                let machine = machine::name_of(&self.lab, lab::Machine(0));
                refused(note!("note.word.no-domain", word, machine), 2)
            }
        }
    }

    fn domain_list(&self) -> String {
        let width = self.lab.domains().map(|(name, _)| name.len()).max().unwrap_or(0);
        let line = |(name, address): (&str, &str)| {
            let machine = self.lab.resolve(address).map(|it| machine::name_of(&self.lab, it));
            format!("{name:width$}  A  {address}  {}", machine.unwrap_or_default())
                .trim_end()
                .to_owned()
                + "\n"
        };
        self.lab.domains().map(line).collect()
    }

    /// Gives stand-ins to the named images, or else to those that the terminal has offered last.
    pub(crate) fn stand_in(&mut self, at: At, word: &str, args: &[String]) -> Start {
        let (options, mut images): (Vec<_>, Vec<_>) =
            args.iter().cloned().partition(|arg| arg.starts_with('-'));
        if args.is_empty() {
            images = self.offered_images(at);
        }
        if images.is_empty() || options.iter().any(|option| !FAILS.contains(&option.as_str())) {
            return refused(note!("note.word.no-image", word), 2);
        }
        let behaviour = if options.is_empty() { Behaviour::Serves } else { Behaviour::Fails };
        let mut said = Printed::default();
        for image in &images {
            match self.add_stand_in(image, behaviour) {
                Ok(note) => said.notes.push(note),
                Err(why) => {
                    said.complain(why);
                    said.status = 1;
                }
            }
        }
        if args.is_empty() {
            said.notes.push(note!("note.word.after-stand-in"));
        }
        self.withdraw_offers();
        Start::Done(said)
    }

    fn add_stand_in(&mut self, image: &str, behaviour: Behaviour) -> Result<Note, Complaint> {
        let reference =
            Reference::parse(image).map_err(|_| format!("{image}: invalid reference format"))?;
        if self.lab.has_real_image(&reference) {
            return Err(note!("note.word.has-image", image).into());
        }
        if let Some(gone) = self.lab.gone_image(&reference) {
            return Err(gone.into());
        }
        self.lab.add_stand_in(&reference, behaviour);
        Ok(match behaviour {
            Behaviour::Serves => note!("note.word.stand-in", image),
            Behaviour::Fails => note!("note.stand-in.fails", image),
        })
    }
}
