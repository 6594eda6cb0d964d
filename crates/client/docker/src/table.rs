//! The table of all commands.

use crate::command::Command;
use crate::{
    builder, config, container, context, image, login, network, node, plugin, secret, service,
};
use crate::{stack, swarm, system, unmodelled, volume};

/// Lists commands by the first of their two or three words. Each list is a function of its own: the
/// page brings a group's commands and texts when one of them is typed.
macro_rules! table {
    ($($word:literal $list:ident => [$($command:expr),* $(,)?])*) => {
        const WORDS: &[&str] = &[$($word),*];

        /// The words of all commands, and the releases that have them.
        pub(crate) static PATHS: &[(&str, api::Releases)] =
            &[$($(($command.path, $command.releases)),*),*];

        /// The commands behind a first word; for "", those of one word.
        pub(crate) fn below(word: &str) -> Vec<&'static Command> {
            match word {
                $($word => {
                    fn $list() -> Vec<&'static Command> {
                        vec![$(&$command),*]
                    }
                    $list()
                })*
                _ => Vec::new(),
            }
        }
    };
}

/// All of them, in no particular order: help texts sort.
pub(crate) fn all() -> impl Iterator<Item = &'static Command> {
    WORDS.iter().flat_map(|word| below(word))
}

table! {
    "" short_names => [
        container::attach::LEGACY,
        container::commit::LEGACY,
        container::cp::LEGACY,
        container::create::LEGACY,
        container::diff::LEGACY,
        container::exec::LEGACY,
        container::kill::LEGACY,
        container::logs::LEGACY,
        container::ls::LEGACY,
        container::pause::LEGACY,
        container::port::LEGACY,
        container::rename::LEGACY,
        container::restart::LEGACY,
        container::rm::LEGACY,
        container::run::LEGACY,
        container::start::LEGACY,
        container::stats::LEGACY,
        container::stop::LEGACY,
        container::top::LEGACY,
        container::unpause::LEGACY,
        container::update::LEGACY,
        container::wait::LEGACY,
        image::history::LEGACY,
        image::ls::LEGACY,
        image::pull::LEGACY,
        image::rm::LEGACY,
        image::tag::LEGACY,
        login::LOGIN,
        login::LOGOUT,
        system::events::LEGACY,
        system::info::LEGACY,
        system::inspect::COMMAND,
        system::version::COMMAND,
        container::export::LEGACY,
        image::build::LEGACY,
        image::import::LEGACY,
        image::load::LEGACY,
        image::push::LEGACY,
        image::save::LEGACY,
        image::search::COMMAND,
        unmodelled::BAKE,
        unmodelled::CHECKPOINT,
        unmodelled::COMPLETION,
    ]
    "builder" builders => [
        image::build::OF_BUILDER,
        builder::PRUNE,
    ]
    "buildx" plugin_of_builds => [
        image::build::OF_BUILDX,
        builder::DU,
        builder::PRUNE_OF_BUILDX,
        crate::buildx::LS,
        crate::buildx::VERSION,
    ]
    "config" configs => [
        config::create::COMMAND,
        config::inspect::COMMAND,
        config::ls::COMMAND,
        config::rm::COMMAND,
    ]
    "container" containers => [
        container::attach::COMMAND,
        container::commit::COMMAND,
        container::cp::COMMAND,
        container::create::COMMAND,
        container::diff::COMMAND,
        container::exec::COMMAND,
        container::inspect::COMMAND,
        container::kill::COMMAND,
        container::logs::COMMAND,
        container::ls::COMMAND,
        container::pause::COMMAND,
        container::port::COMMAND,
        container::prune::COMMAND,
        container::rename::COMMAND,
        container::restart::COMMAND,
        container::rm::COMMAND,
        container::run::COMMAND,
        container::start::COMMAND,
        container::stats::COMMAND,
        container::stop::COMMAND,
        container::top::COMMAND,
        container::unpause::COMMAND,
        container::update::COMMAND,
        container::wait::COMMAND,
        container::export::COMMAND,
    ]
    "context" contexts => [
        context::INSPECT,
        context::LS,
        context::SHOW,
        context::USE,
        unmodelled::CONTEXT_CREATE,
        unmodelled::CONTEXT_EXPORT,
        unmodelled::CONTEXT_IMPORT,
        unmodelled::CONTEXT_RM,
        unmodelled::CONTEXT_UPDATE,
    ]
    "image" images => [
        image::history::COMMAND,
        image::inspect::COMMAND,
        image::ls::COMMAND,
        image::prune::COMMAND,
        image::pull::COMMAND,
        image::rm::COMMAND,
        image::tag::COMMAND,
        image::build::COMMAND,
        image::import::COMMAND,
        image::load::COMMAND,
        image::push::COMMAND,
        image::save::COMMAND,
    ]
    "manifest" manifests => [
        unmodelled::MANIFEST_ANNOTATE,
        unmodelled::MANIFEST_CREATE,
        unmodelled::MANIFEST_INSPECT,
        unmodelled::MANIFEST_PUSH,
        unmodelled::MANIFEST_RM,
    ]
    "network" networks => [
        network::connect::COMMAND,
        network::create::COMMAND,
        network::disconnect::COMMAND,
        network::inspect::COMMAND,
        network::ls::COMMAND,
        network::prune::COMMAND,
        network::rm::COMMAND,
    ]
    "node" nodes => [
        node::demote::COMMAND,
        node::inspect::COMMAND,
        node::ls::COMMAND,
        node::promote::COMMAND,
        node::ps::COMMAND,
        node::rm::COMMAND,
        node::update::COMMAND,
    ]
    "plugin" plugins => [
        plugin::LS,
        unmodelled::PLUGIN_CREATE,
        unmodelled::PLUGIN_DISABLE,
        unmodelled::PLUGIN_ENABLE,
        unmodelled::PLUGIN_INSPECT,
        unmodelled::PLUGIN_INSTALL,
        unmodelled::PLUGIN_PUSH,
        unmodelled::PLUGIN_RM,
        unmodelled::PLUGIN_SET,
        unmodelled::PLUGIN_UPGRADE,
    ]
    "secret" secrets => [
        secret::create::COMMAND,
        secret::inspect::COMMAND,
        secret::ls::COMMAND,
        secret::rm::COMMAND,
    ]
    "service" services => [
        service::create::COMMAND,
        service::inspect::COMMAND,
        service::logs::COMMAND,
        service::ls::COMMAND,
        service::ps::COMMAND,
        service::rm::COMMAND,
        service::rollback::COMMAND,
        service::scale::COMMAND,
        service::update::COMMAND,
    ]
    "stack" stacks => [
        stack::config::COMMAND,
        stack::deploy::COMMAND,
        stack::ls::COMMAND,
        stack::ps::COMMAND,
        stack::rm::COMMAND,
        stack::services::COMMAND,
    ]
    "swarm" swarms => [
        swarm::ca::COMMAND,
        swarm::init::COMMAND,
        swarm::join::COMMAND,
        swarm::join_token::COMMAND,
        swarm::leave::COMMAND,
        swarm::unlock::COMMAND,
        swarm::unlock_key::COMMAND,
        swarm::update::COMMAND,
    ]
    "system" systems => [
        system::df::COMMAND,
        system::events::COMMAND,
        system::info::COMMAND,
        system::prune::COMMAND,
    ]
    "trust" trusts => [
        unmodelled::TRUST_INSPECT,
        unmodelled::TRUST_REVOKE,
        unmodelled::TRUST_SIGN,
    ]
    "volume" volumes => [
        volume::create::COMMAND,
        volume::inspect::COMMAND,
        volume::ls::COMMAND,
        volume::prune::COMMAND,
        volume::rm::COMMAND,
        unmodelled::VOLUME_UPDATE,
    ]
}
