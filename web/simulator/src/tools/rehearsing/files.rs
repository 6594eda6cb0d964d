//! From the files that a person hands in to a plan.

use authoring::file_import::{self, Handed};
use grading::has_ending;
use lesson::format::encoding::decode;
use locale::say;
use rehearsal::{Plan, Source, folder};
use wire::files::{Read, refused};
use wire::rehearsing::{Form, Reading, Told};
use wire::{FromWorker, Notice};

/// The plan of a form, and the paths of the files that it does not use.
pub(super) fn plan(form: &Form) -> Result<(Plan, Vec<String>), String> {
    let mut plan = Plan::new(String::new(), form.shape);
    (plan.creates_external, plan.fits_nodes) = (form.creates_external, form.fits_nodes);
    if let Some(lab) = &form.lab {
        if lab.uses_nodes {
            plan.take_nodes(&lab.nodes)?;
        }
        plan.docker = lab.docker;
    }
    plan.stacks[0].sources.clone_from(&form.stack);
    plan.stacks[0].name = Some(form.name.trim().to_owned()).filter(|name| !name.is_empty());
    plan.take_variables(form.variables.iter().cloned());
    let unused = if form.others.is_empty() { Vec::new() } else { plan.take_folder(&form.others)? };
    Ok((plan, unused))
}

pub(super) fn reading(form: &Form) -> Reading {
    let stacks = form.others.iter().filter(|file| folder::is_stack(file));
    let other_stacks = stacks.map(|file| file.path.clone()).collect();
    if !form.has_stack() {
        let error = (!form.others.is_empty()).then(|| say!("rehearse.files.no-stack"));
        return Reading { error: error.unwrap_or_default(), other_stacks, ..Reading::default() };
    }
    let reading = read(form).unwrap_or_else(|error| {
        // A typed value may be the mistake, so its field must stay.
        let blank = form.variables.iter().map(|(name, _)| (name.clone(), String::new())).collect();
        let mut without = read(&Form { variables: Vec::new(), ..form.clone() }).unwrap_or_default();
        add_fields(&mut without, blank);
        Reading { error, ..without }
    });
    Reading { other_stacks, ..reading }
}

fn add_fields(reading: &mut Reading, fields: Vec<(String, String)>) {
    for field in fields {
        if reading.needs.variables.iter().all(|(name, _)| *name != field.0) {
            reading.needs.variables.push(field);
        }
    }
}

fn read(form: &Form) -> Result<Reading, String> {
    let (plan, unused) = plan(form)?;
    let mut reading = Reading { needs: plan.needs()?, ..Reading::default() };
    let is_typed = |name: &String| form.variables.iter().any(|(own, _)| own == name);
    reading
        .needs
        .variables
        .retain(|(name, _)| is_typed(name) || !plan.variables.contains_key(name));
    let typed = plan.variables.keys().filter(|name| is_typed(name));
    add_fields(&mut reading, typed.map(|name| (name.clone(), String::new())).collect());

    let missing = &reading.needs.missing;
    if !missing.is_empty() {
        let count = missing.len();
        reading.warning = say!("rehearse.files.missing", count, files = missing.join("`, `"));
    }
    reading.notes.extend(plan.env_file.map(|file| say!("rehearse.files.env", file = file.path)));
    reading.notes.extend(form.lab.as_ref().map(|_| say!("rehearse.files.copy")));
    if let Some(lab) = form.lab.as_ref().filter(|lab| !lab.changed_services.is_empty()) {
        reading
            .notes
            .push(say!("rehearse.files.changed", services = lab.changed_services.join(", ")));
    }
    if !unused.is_empty() {
        let stack = &form.stack[0].path;
        reading.notes.push(say!("rehearse.files.unused", stack, files = unused.join("`, `")));
    }
    Ok(reading)
}

/// Tells the stack from the other files. Whatever is left out gets a notice.
pub(super) fn sort(handed: Vec<Read>) -> Vec<FromWorker> {
    let mut notices = Vec::new();
    let mut all = Vec::new();
    for Read { path, bytes } in handed {
        let inside =
            bytes.and_then(|bytes| match has_ending(&path, "zip") && !path.contains('/') {
                true => Handed::all_in_zip(&bytes),
                false => Ok(vec![Handed::new(&path, Ok(bytes))]),
            });
        match inside {
            Ok(inside) => all.extend(inside),
            Err(why) => notices.push(refused(&path, &why)),
        }
    }
    let (chosen, omissions) = file_import::choose_with_reasons(all);
    notices.extend(omissions.told().map(Notice::Plain));

    let mut files = Vec::new();
    for Handed { path, bytes, .. } in chosen {
        match text_of(bytes.unwrap_or_default()) {
            Ok(text) => files.push(Source { path, text }),
            // A project's folder has pictures, which nobody expects to be rehearsed.
            Err(_) if path.contains('/') => {}
            Err(why) => notices.push(refused(&path, &why)),
        }
    }
    notices
        .into_iter()
        .map(FromWorker::Notice)
        .chain([FromWorker::Rehearsed(sorted(files))])
        .collect()
}

/// UTF-8 keeps its line ends, which matter to the shell that loads an `.env`.
pub(super) fn text_of(bytes: Vec<u8>) -> Result<String, String> {
    let decoded = decode(&bytes)?;
    Ok(String::from_utf8(bytes).unwrap_or(decoded))
}

fn sorted(mut others: Vec<Source>) -> Told {
    let Some(Source { path, text }) = folder::main_stack(&others).map(|at| others.remove(at))
    else {
        return Told::Sorted { stack: None, others };
    };
    for file in &mut others {
        file.path = folder::beside(&path, &file.path);
    }
    // The editor has only line feeds.
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let stack = Source { path: folder::file_name(&path).to_owned(), text };
    let is_from_folder = path.contains('/') || others.iter().any(|file| file.path.contains('/'));
    if is_from_folder {
        let form = Form { others: others.clone(), ..Form::of(stack.text.clone()) };
        let unused = plan(&form).map(|(_, unused)| unused).unwrap_or_default();
        others.retain(|file| {
            !unused.contains(&file.path) || !file.path.contains('/') && folder::is_stack(file)
        });
    }
    Told::Sorted { stack: Some(stack), others }
}
