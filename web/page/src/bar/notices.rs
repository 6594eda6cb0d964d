//! What must be told, in strips under the bar: never a window over the page.

use super::handover::HandoverQuestion;
use super::{hand_in, questions, student};
use crate::lessons::title;
use crate::platform::worker::Simulator;
use crate::shared::{Intent, LabCommand, Notice, Reopen, Screen};
use crate::state::Action;
use crate::storage::Slot;
use crate::teaching::draft::Write;
use crate::widgets::{clock, coloured, finding, icon, send};
use crate::{files, rehearsing, teaching, timeline};
use api::Timestamp;
use gloo_timers::callback::Timeout;
use lesson::work::Student;
use locale::{Language, say, text};
use wire::files::Told;
use wire::{Form, Origin, Path};
use yew::prelude::*;

/// A notice of success stays so long. The longest has about thirty words.
const SUCCESS_MS: u32 = 15_000;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) notices: Vec<Notice>,
    pub(crate) dropping: bool,
    /// Whose work is shown.
    pub(crate) student: Option<Student>,
    /// The earlier instant that the page shows.
    pub(crate) past: Option<Timestamp>,
    /// The lab's clock stands, because nobody is there.
    pub(crate) stands: bool,
    pub(crate) simulator: Simulator,
    pub(crate) dispatch: Callback<Action>,
}

/// The strips under the bar.
#[component]
pub(crate) fn Notices(props: &Props) -> Html {
    let language = props.language;
    let successes = Vec::from_iter(props.notices.iter().filter(|own| own.expires()).cloned());
    let dispatch = props.dispatch.clone();
    use_effect_with(successes, move |successes| {
        let expire = move || dispatch.emit(Action::ExpireNotices);
        let timer = (!successes.is_empty()).then(|| Timeout::new(SUCCESS_MS, expire));
        move || drop(timer)
    });
    let time = |at: Timestamp| clock(at.0 / 1_000_000);
    html! {
        <div class="notices" role="status">
            if let Some(present) = &props.student {
                { student::line(language, present, "narrow", &props.dispatch) }
            }
            if props.dropping { <p class="banner">{ icon("book", 16) }
                { text!(props.language => "page.lesson-drop") }</p> }
            if props.stands {
                <p class="banner stands" data-clock-stands="">{ icon("pause", 16) }
                    { text!(language => "page.clock-stands") }</p>
            }
            { super::loading::failed(props.language, &props.simulator, &props.dispatch) }
            if let Some(at) = props.past {
                <div class="banner" data-past-notice="">
                    { coloured("c-2", "hist", 16) }
                    <div class="grow say-what">{ say!(language => "page.past", time = time(at)) }
                        { button(props, text!(language => "page.present"),
                            Action::Time(timeline::Action::Present)) }</div>
                </div>
            }
            { for props.notices.iter().enumerate().map(|(k, n)| notice(props, k, n)) }
        </div>
    }
}

fn button(props: &Props, label: &'static str, action: Action) -> Html {
    html! {
        <button type="button" class="btn s" data-do=""
            onclick={send(&props.dispatch, action)}>{ label }</button>
    }
}

fn replay_button(props: &Props, order: &LabCommand) -> Html {
    html! {
        <button type="button" class="btn s p" data-reply="replay"
            onclick={send(&props.dispatch, Action::labs(order.clone()))}>
            { text!(props.language => "page.replay-commands") }</button>
    }
}

fn notice(props: &Props, k: usize, notice: &Notice) -> Html {
    let language = props.language;
    let kept_at = |text: &'static str, slot: &Slot| {
        let open = button(
            props,
            text!(language => "page.open"),
            Action::labs(LabCommand::OpenSlot(slot.clone())),
        );
        html! { <><span>{ text }</span>{ open }</> }
    };
    let titles = |all: &[Slot]| Vec::from_iter(all.iter().map(|it| title(language, it))).join("; ");
    let inside = match notice {
        Notice::Common(notice) => common(props, notice),
        Notice::Corrupt { text } => html! {
            <>
                <span>{ text!(language => "page.corrupt") }</span>
                { button(props, text!(language => "page.download-aside"),
                    Action::Page(Intent::Download {
                        name: text!("page.file.copy").read().into(), text: text.clone() })) }
            </>
        },
        Notice::OnlyInFile(sentence) => span(sentence.clone()),
        Notice::NotMarkdown { file } => span(say!(language => "page.not-md", file)),
        Notice::BadWork { newer: true } => span(text!(language => "page.newer-work").to_owned()),
        Notice::BadWork { newer: false } => span(text!(language => "page.bad-work").to_owned()),
        Notice::BadCourse => span(text!(language => "page.bad-course").to_owned()),
        Notice::UnknownDocker { docker } => span(say!(language => "page.unknown-docker", docker)),
        Notice::UnknownLanguage { tag } => span(say!(language => "page.unknown-language", tag)),
        Notice::NotKeptHere => span(text!(language => "page.not-kept-here").to_owned()),
        Notice::UnknownLesson { file } => span(say!(language => "page.unknown-lesson", file)),
        Notice::MissingEdition => span(text!(language => "page.missing-edition").to_owned()),
        Notice::NewEdition { replay } => html! {
            <>
                <span>{ text!(language => "page.new-edition") }</span>
                { button(props, text!(language => "page.begin-new-edition"),
                    Action::labs(LabCommand::NewEdition)) }
                { replay.as_ref().map(|order| replay_button(props, order)) }
            </>
        },
        Notice::OtherVersion { former, replay } => html! {
            <>
                <span>{ say!(language => "page.other-version", title = former.title,
                    passed = former.passed, steps = former.steps) }</span>
                { replay_button(props, replay) }
            </>
        },
        Notice::ChangedCopy { sent } => html! {
            <>
                <span data-changed-copy="">{ text!(language => "page.changed-copy") }</span>
                { button(props, text!(language => "page.changed-copy.as-sent"),
                    Action::labs(LabCommand::OpenAsSent(sent.clone()))) }
            </>
        },
        Notice::HandIn(hand_in) => hand_in::notice(props, hand_in),
        Notice::WebView { address } => html! {
            <>
                <span data-web-view="">{ text!(language => "page.web-view") }</span>
                { button(props, text!(language => "page.web-view.copy"),
                    Action::Page(Intent::Copy(address.clone()))) }
            </>
        },
        Notice::Elsewhere { address, reason } => {
            span(say!(language => "page.lesson-elsewhere", address, reason))
        }
        Notice::AskLesson { address } => html! {
            <>
                <span>{ say!(language => "page.ask-lesson", host = host(address)) }</span>
                { button(props, text!(language => "page.open"),
                    Action::labs(LabCommand::FetchLesson(address.clone()))) }
            </>
        },
        Notice::AskStack { address } => html! {
            <>
                <span data-ask-stack="">
                    { say!(language => "page.ask-stack", host = host(address)) }
                </span>
                { button(props, text!(language => "page.open"),
                    Action::Rehearse(rehearsing::Action::Fetch(address.clone()))) }
            </>
        },
        Notice::Trial(trial) => html! {
            <>
                <span data-trial="">{ say!(language => "page.trial.showing", trial) }</span>
                { button(props, text!(language => "page.trial.back"),
                    Action::Page(Intent::Screen(Screen::Rehearsal))) }
            </>
        },
        Notice::SecretLink { address, secrets } => html! {
            <>
                <p class="secrets" data-secret-link="">{ text!(language => "page.secret-link") }
                    { " " }<code>{ secrets.join(", ") }</code></p>
                { button(props, text!(language => "page.secret-link.anyway"),
                    Action::Notice(Notice::Link { address: address.clone() })) }
            </>
        },
        Notice::Unsaved { files, form, has_failed } => unsaved(props, files, form, *has_failed),
        Notice::UnsavedElsewhere { slot } => {
            kept_at(text!(language => "page.unsaved.elsewhere"), slot)
        }
        Notice::Works { kept, lost, are_own } => works(language, *kept, *lost, *are_own),
        Notice::Whose { arrival, signer, present, may_be_another } => {
            questions::whose(props, arrival, [signer, present], *may_be_another)
        }
        Notice::Handover(handover) => html! {
            <HandoverQuestion {language} handover={(**handover).clone()}
                dispatch={&props.dispatch} />
        },
        Notice::ConfirmLeaving { file, left_out } => {
            questions::leaving(props, file.as_deref(), *left_out)
        }
        Notice::Unread { slot } => html! {
            <>
                <span data-unread="">
                    { say!(language => "page.unread", lessons = title(language, slot)) }</span>
                { button(props, text!(language => "page.begin-beside"),
                    Action::labs(LabCommand::Open(slot.second()))) }
            </>
        },
        Notice::Missing { slots } => html! {
            <span data-missing="">
                { say!(language => "page.missing", lessons = titles(slots)) }</span>
        },
        Notice::Aside { slot } => kept_at(text!(language => "page.aside"), slot),
        Notice::Beside { slot } => kept_at(text!(language => "page.beside"), slot),
        Notice::BetterAttempt { slot } => kept_at(text!(language => "page.better-attempt"), slot),
        Notice::Former { slot } => kept_at(text!(language => "page.former-lab"), slot),
        Notice::NeverEnded { slot } => html! {
            <>
                <span data-never-ended="">
                    { say!(language => "page.never-ended", lesson = title(language, slot)) }</span>
                { button(props, text!(language => "page.without-last"),
                    Action::labs(LabCommand::Reopen(slot.clone(), Reopen::WithoutLast))) }
                { button(props, text!(language => "page.open-whole"),
                    Action::labs(LabCommand::Reopen(slot.clone(), Reopen::Whole))) }
            </>
        },
        Notice::Link { address } => link(props, address),
    };
    let (class, sign) = if notice.expires()
        || matches!(notice, Notice::HandIn(hand_in) if hand_in.is_complete())
        || matches!(notice, Notice::Trial(_))
    {
        ("c-ok", "ok")
    } else {
        ("c-warn", if matches!(notice, Notice::Link { .. }) { "share" } else { "warn" })
    };
    html! {
        <div class="banner" data-notice="">
            { coloured(class, sign, 16) }
            <div class="grow say-what">{ inside }</div>
            if !matches!(notice, Notice::NeverEnded { .. }) {
                <button type="button" class="btn q s i"
                    aria-label={text!(language => "page.dismiss")}
                    title={text!(language => "page.dismiss")}
                    onclick={send(&props.dispatch, Action::Dismiss(k))}>
                    { icon("x", 12) }</button>
            }
        </div>
    }
}

fn span(text: String) -> Html {
    html! { <span>{ text }</span> }
}

fn common(props: &Props, notice: &wire::Notice) -> Html {
    let language = props.language;
    let write = |write| Action::Teach(teaching::Action::Write(write));
    let is_error = |finding: &lesson::Diagnostic| finding.severity == lesson::Severity::Error;
    match notice {
        wire::Notice::LessonErrors { file, text, findings } => html! {
            <div>
                <p>{ say!(language => "page.lesson-errors", file) }</p>
                <ul class="findings">{ for findings.iter().map(finding) }</ul>
                { button(props, text!(language => "page.mend-here"),
                    write(Write::Text(file.clone(),
                    text.clone().into()))) }
            </div>
        },
        // The lesson has not opened, and its own notice leads to the editor.
        wire::Notice::Imported { file, left } if left.iter().any(is_error) => html! {
            <div data-imported="">
                <p>{ say!(language => "page.imported-unresolved", file) }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
            </div>
        },
        wire::Notice::Imported { file, left } => html! {
            <div data-imported="">
                <p>{ say!(language => "page.imported", file) }{ " " }
                    if !left.is_empty() { { text!(language => "page.imported-left") } }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
                { button(props, text!(language => "page.see-text"),
                    write(Write::From(Origin::Lesson))) }
            </div>
        },
        wire::Notice::NoSteps { file, left } => html! {
            <div data-no-steps="">
                <p>{ say!(language => "page.no-steps", file) }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
            </div>
        },
        wire::Notice::LessonFetch { file, reason } => {
            span(say!(language => "page.lesson-fetch", file, reason))
        }
        wire::Notice::Files(told) => span(about_files(language, told)),
        wire::Notice::LongPaste { machine, text } => html! {
            <>
                <span data-long-paste="">{ say!(language => "page.long-paste", machine,
                    lines = text.lines().count()) }</span>
                { button(props, text!(language => "page.long-paste.run"), Action::Page(
                    Intent::RunPaste { machine: machine.clone(), text: text.clone() })) }
            </>
        },
        wire::Notice::OtherEnd => span(text!(language => "page.other-end").to_owned()),
        wire::Notice::Plain(text) | wire::Notice::Offer { text, .. } => span(text.clone()),
    }
}

fn about_files(language: Language, told: &Told) -> String {
    match told {
        Told::Put(machine, paths) => say!(language => "page.drop.put", machine, paths),
        Told::NotPut(machine, path) => say!(language => "page.drop.not-put", machine, path),
        Told::OneLesson(file) => say!(language => "page.drop.one-lesson", file),
        Told::Empty => text!(language => "page.drop.no-file").to_owned(),
        Told::TooMany => say!(language => "page.drop.too-many", count = files::read::MAX),
        Told::Nothing => text!(language => "page.drop.nothing").to_owned(),
    }
}

fn works(language: Language, kept: usize, lost: usize, are_own: bool) -> Html {
    let told = match are_own {
        true => say!(language => "page.works-kept", count = kept),
        false => say!(language => "page.works-looked", count = kept),
    };
    html! {
        <div data-works={kept.to_string()}>
            <p>{ told }</p>
            if lost > 0 { <p>{ say!(language => "page.works-lost", count = lost) }</p> }
        </div>
    }
}

/// The machine that an address names.
fn host(address: &str) -> &str {
    address.split('/').nth(2).unwrap_or(address)
}

fn unsaved(props: &Props, files: &[Path], form: &Form, has_failed: bool) -> Html {
    let language = props.language;
    let names = files.iter().map(|file| [&file.machine, ":", &file.path].concat());
    let (sentence, label, action) = match files.first().filter(|_| has_failed) {
        Some(file) => {
            (text!("page.unsaved.failed"), text!("page.open"), Intent::OpenFile(file.clone(), None))
        }
        None => {
            (text!("page.unsaved"), text!("page.unsaved.save"), Intent::SaveAndShare(form.clone()))
        }
    };
    html! {
        <>
            <p class="secrets" tabindex="-1" data-unsaved="">{ sentence.of(language) }{ " " }
                <code>{ Vec::from_iter(names).join(", ") }</code></p>
            { button(props, label.of(language), Action::Page(action)) }
            { button(props, text!(language => "page.unsaved.skip"),
                Action::Page(Intent::ShareAsSaved(form.clone()))) }
        </>
    }
}

/// Links that chats and mails pass on whole.
const SHORT: usize = 2000;
/// Above this nothing passes them on.
const LONG: usize = 6000;

fn link(props: &Props, address: &str) -> Html {
    let language = props.language;
    let long = address.len() > SHORT;
    let as_file = || {
        button(props, text!(language => "page.share-file"), Action::Page(Intent::Share(Form::File)))
    };
    if address.starts_with("file:") {
        return html! {
            <><span>{ text!(language => "page.link-from-disk") }</span>{ as_file() }</>
        };
    }
    if address.len() > LONG {
        return html! { <><span>{ text!(language => "page.link-too-long") }</span>{ as_file() }</> };
    }
    html! {
        <>
            <label class="field grow" tabindex="-1"><span>{ text!(language => "page.link") }</span>
                <input readonly=true value={address.to_owned()} data-link="" /></label>
            { button(props, text!(language => "page.copy"),
                Action::Page(Intent::Copy(address.to_owned()))) }
            if long {
                <span>{ say!(language => "page.link-long", count = address.len()) }</span>
                    { as_file() }
            }
        </>
    }
}
