//! The tools beside the lab. Each owns its state, and may only read the open lab.

pub(crate) mod building;
mod class;
mod hand_out;
mod recording;
mod rehearsing;
mod revision;
pub(crate) mod writing;

#[derive(Default)]
pub(crate) struct Tools {
    pub(crate) class: class::Folder,
    pub(crate) last_opened: hand_out::LastOpened,
    pub(crate) validations: writing::Validations,
    pub(crate) recorder: recording::Recorder,
    pub(crate) rehearser: rehearsing::Rehearser,
    pub(crate) revision: revision::Revision,
}
