//! The free lab's list of the services that do not work, each with its cause and what to do.

use crate::lessons;
use crate::shared::{Destination, Intent};
use crate::widgets::prose::{self, Context};
use crate::widgets::{self, coloured, send};
use locale::{say, text};
use rehearsal::diagnosis::{Diagnosis, FileLine, Kind};
use wire::Path;
use yew::prelude::*;

pub(super) fn list(context: &Context, all: &[Diagnosis]) -> Html {
    // With several, their causes are seen at a glance.
    let card = |own| card(context, own, all.len() == 1);
    html! {
        <div class="diagnoses" data-diagnoses={all.len().to_string()}>
            <h2 role="status">{ say!(context.language => "page.diagnoses", count = all.len()) }</h2>
            { for all.iter().map(card) }
        </div>
    }
}

fn card(context: &Context, diagnosis: &Diagnosis, is_open: bool) -> Html {
    let Diagnosis { subject, kind, sentence, evidence, place, advice, machine, .. } = diagnosis;
    let language = context.language;
    let is_certain = !kind.is_lab_limit() && !matches!(kind, Kind::Unknown | Kind::WaitsForPeer);
    let (colour, icon) = if is_certain { ("c-err", "err") } else { ("c-2", "help") };
    let lesson = lesson_about(*kind).and_then(lessons::find);
    html! {
        <details key={subject.as_str()} open={is_open} data-diagnosis={subject.clone()}>
            <summary>
                { coloured(colour, icon, 15) }
                <span><b>{ subject }</b>{ " " }{ prose::with_code(sentence) }</span>
                { widgets::icon("down", 12) }
            </summary>
            if !evidence.is_empty() { <pre data-evidence="">{ evidence.join("\n") }</pre> }
            { place.as_ref().map(|place| file_line(context, place)) }
            <p>{ prose::with_code(advice) }</p>
            if let Some(line) = &diagnosis.fix {
                { prose::command(context, machine, line) }
            } else if let Some(line) = &diagnosis.inspection {
                <p class="c-2 small">{ text!(language => "page.diagnosis.inspect") }</p>
                { prose::command(context, machine, line) }
            }
            if let Some(lesson) = lesson {
                <p class="small"><a href={Destination::lesson(lesson.file).address()}
                    target="_blank">
                    { say!(language => "page.diagnosis.lesson", title = lesson.title()) }</a></p>
            }
        </details>
    }
}

fn file_line(context: &Context, FileLine { file, number, text }: &FileLine) -> Html {
    let name = file.path.rsplit('/').next().unwrap_or_default();
    let path = Path { machine: file.machine.clone(), path: file.path.clone() };
    html! {
        <button type="button" class="line" data-file-line={format!("{name}:{number}")}
            onclick={send(&context.dispatch, Intent::OpenFile(path, Some(*number)))}>
            <span>{ say!(context.language => "page.diagnosis.open-line", name, number) }</span>
            <code>{ text }</code>
        </button>
    }
}

/// The lesson that teaches a cause. A limit of the simulator has none.
const fn lesson_about(kind: Kind) -> Option<&'static str> {
    use Kind::*;
    Some(match kind {
        UnsetVariable | Refused => "do-compose-para-a-stack.md",
        MissingSecret | MissingConfig | ChangedContents => "secrets-e-configs.md",
        MissingNetwork => "erro-declared-as-external.md",
        NoLeader => "perder-o-quorum.md",
        Constraint => "constraints.md",
        Reservation | OutOfMemory => "quanto-cabe-em-um-no.md",
        HostPort => "conflito-de-porta.md",
        NoNode => "erro-no-suitable-node.md",
        NoAddress | NoCommonNetwork | UnknownHost => "overlay-e-dns.md",
        MistypedImage | MissingImage | LocalImage | MissingLogin | PullFails => "a-imagem-certa.md",
        MissingPath => "erro-bind-source-path-does-not-exist.md",
        OldApi => "erro-client-version-is-too-old.md",
        WrongCheckPort | MissingCheckProgram | Unhealthy => "atualizar-sem-derrubar.md",
        Rejected | Crashes | Unknown => "o-servico-nao-sobe.md",
        Ends => "jobs.md",
        WrongPort | LoopbackOnly => "malha-todo-no-responde.md",
        CallsItself | DatabaseRefuses => "o-app-nao-conecta-no-banco.md",
        WrongUpstreamPort | WrongPortLabel | MisplacedLabels | ProxyOnWorker | NotRouted => {
            "not-found-e-bad-gateway.md"
        }
        WrongProxyNetwork => "gateway-timeout.md",
        UnknownImage | NotModelled | WaitsForPeer => return None,
    })
}
