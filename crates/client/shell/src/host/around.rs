//! The lab's words for what lies around the machines: `dominio` and `substituir`.

use super::{Start, done, failed, noted, refused};
use crate::desk::Desk;
use crate::words::{already_so, unknown_machine};
use crate::world;
use api::note;
use lab::registry::Reference;

impl Desk {
    /// Lists the names of the public DNS, points one at a machine or an address, or forgets one.
    pub(super) fn domain(&mut self, word: &str, args: &[String]) -> Start {
        match args {
            [] if self.lab.domains().next().is_some() => done(self.domain_list()),
            [name, target] if target == "-" => match self.lab.remove_domain(name) {
                true => done(""),
                false => refused(already_so(), 1),
            },
            [name, target]
                if lab::is_domain(name) && self.lab.domains().count() < lab::MOST_DOMAINS =>
            {
                let of_machine =
                    self.lab.machine(target).map(|it| world::address_of(&self.lab, it));
                let typed = target.parse::<std::net::Ipv4Addr>().ok().map(|it| it.to_string());
                let Some(address) = of_machine.or(typed) else {
                    return refused(unknown_machine(target), 1);
                };
                self.lab.set_domain(name, address);
                done("")
            }
            _ => {
                let machine = world::name_of(&self.lab, world::Machine(0));
                refused(note!("note.word.no-domain", word, machine), 2)
            }
        }
    }

    fn domain_list(&self) -> String {
        let width = self.lab.domains().map(|(name, _)| name.len()).max().unwrap_or(0);
        let line = |(name, address): (&str, &str)| {
            let machine = self.lab.resolve(address).map(|it| world::name_of(&self.lab, it));
            format!("{name:width$}  A  {address}  {}", machine.unwrap_or_default())
                .trim_end()
                .to_owned()
                + "\n"
        };
        self.lab.domains().map(line).collect()
    }

    /// Gives an image that the lab does not know a stand-in.
    pub(super) fn stand_in(&mut self, word: &str, args: &[String]) -> Start {
        let [image] = args else {
            return refused(note!("note.word.no-image", word), 2);
        };
        match Reference::parse(image) {
            Err(_) => failed(format!("{image}: invalid reference format\n"), 1),
            Ok(reference) if self.lab.has_image(&reference) => {
                refused(note!("note.word.has-image", image), 1)
            }
            Ok(reference) => {
                if let Some(gone) = self.lab.gone_image(&reference) {
                    return refused(gone, 1);
                }
                self.lab.add_stand_in(&reference);
                noted(note!("note.word.stand-in", image))
            }
        }
    }
}
