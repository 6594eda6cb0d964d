//! Names that every command's module uses.

pub(crate) use crate::command::{Args, COMMAND as COMMAND_DEFAULTS, Command};
pub(crate) use crate::effect;
pub(crate) use crate::flags::{Flag, Kind, Parsed, flag, short};
pub(crate) use crate::format::listing::{Listing, Row};
pub(crate) use crate::format::units;
pub(crate) use crate::message::{Message, MessageKind};
pub(crate) use crate::objects;
pub(crate) use crate::script::{Cx, Flow, confused, error_text, exit, fail, not_found_text};
pub(crate) use crate::wording::local;
pub(crate) use api::{ApiError, Noun, Release, Request, Response};
