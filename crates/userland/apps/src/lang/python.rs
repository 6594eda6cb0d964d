//! `python`, and the servers that import an app: `flask`, `gunicorn`, `uvicorn`, `fastapi`.

use super::read::{Address, Language::Python, has};
use super::running::Running;
use super::texts::{contents, end, end_as, exit, not_modelled, pass_over, say};
use super::{Started, command_line, exists, minor, pip, save, version_of, whole};
use crate::program::{Cx, put};
use os::{options, printed};

pub(super) fn python(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let words = command_line(args, options! { "-W": Value, "-X": Value });
    let options = args.get(..args.len() - words.tail.len()).unwrap_or_default();
    let is =
        |letter| options.last().is_some_and(|it| !it.starts_with("--") && it.ends_with(letter));
    let (first, args) = (words.operand(0), words.behind());
    if is('c') {
        return Some(
            Running::of_text(Python, "<string>", &format!("{first}\n"), args).of_version(version),
        );
    }
    if is('m') {
        return module(cx, version, first, args);
    }
    let path = whole(cx, first);
    if first.is_empty() || first == "-" {
        Some(Running::of_input(Python, version))
    } else if !cx.files.exists(&path) {
        end(cx, printed!("python-lacks-file", cx.argv.first()?.clone(), path))
    } else if first.ends_with("manage.py") {
        django(cx, version, args)
    } else {
        Some(Running::of_file(Python, version, &path, args))
    }
}

fn module(cx: &mut Cx<'_>, version: &str, name: &str, args: &[String]) -> Started {
    let words = command_line(args, options! { "-b" "--bind": Value, "-d" "--directory": Value });
    let file = [".py", "/__main__.py"].map(|end| whole(cx, &(name.replace('.', "/") + end)));
    match name {
        "pip" => pip::pip(cx, version, args),
        "http.server" | "SimpleHTTPServer" => {
            let mut address = Address::parse(words.operand(0));
            address.host = words.value("-b").map(str::to_owned);
            let mut server =
                Running::of_file(Python, version, "", &[]).serving("http.server", &address);
            server.root = whole(cx, words.value("-d").unwrap_or("."));
            Some(server)
        }
        "venv" if !words.operand(0).is_empty() => {
            let folder = whole(cx, words.operand(0));
            for (name, program) in
                [("python", "python"), ("python3", "python"), ("pip", "pip"), ("pip3", "pip")]
            {
                put(
                    cx.files,
                    &format!("{folder}/bin/{name}"),
                    &format!("lang {program} {version}"),
                );
            }
            save(
                cx,
                &format!("{folder}/bin/activate"),
                &contents("", printed!("activate", folder))?,
            );
            save(cx, &format!("{folder}/pyvenv.cfg"), &format!("version = {}\n", minor(version)));
            exit(cx, 0)
        }
        _ if let Some(path) = file.iter().find(|path| cx.files.exists(path)) => {
            Some(Running::of_file(Python, version, path, args))
        }
        _ if !pip::has_module(cx, version, name.split('.').next()?) => {
            end(cx, printed!("python-lacks-module", name))
        }
        _ if has("flask gunicorn uvicorn fastapi", name) => server(cx, name, args),
        _ => pass_over(cx, name),
    }
}

/// `manage.py`: the project is not read.
fn django(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let words = command_line(args, &[]);
    if !pip::has_module(cx, version, "django") {
        say(
            cx,
            printed!(
                "python-raises",
                "manage.py",
                "11",
                "ModuleNotFoundError: No module named 'django'"
            ),
        );
        return exit(cx, 1);
    }
    if words.operand(0) != "runserver" {
        return pass_over(cx, format!("manage.py {}", words.operand(0)));
    }
    Some(
        Running::of_file(Python, version, "", &[])
            .serving("django", &Address::parse(words.operand(1))),
    )
}

/// The app is not read.
pub(super) fn streamlit(args: &[String]) -> Started {
    let words = command_line(args, options! { "--server.port": Value });
    let port = words.value("--server.port").unwrap_or("");
    Some(Running::default().serving("streamlit", &Address::parse(port)))
}

pub(super) fn server(cx: &mut Cx<'_>, name: &str, args: &[String]) -> Started {
    let options = options! {
        "-A" "--app": Value, "-h" "--host": Value, "-p" "--port": Value, "-b" "--bind": Value,
        "-w" "--workers": Value, "-k" "--worker-class": Value, "-t" "--timeout": Value,
        "--threads": Value, "--log-level": Value, "--log-file": Value, "--access-logfile": Value,
        "--error-logfile": Value, "--keep-alive": Value, "--chdir" "--app-dir": Value,
        "-c" "--config": Value,
    };
    let words = command_line(args, options);
    let Some(version) = version_of(cx, "python3") else {
        return end(cx, printed!("lacks-interpreter", "python"));
    };
    let setting = |names, variable| {
        let value = words.value(names).unwrap_or_else(|| cx.env(variable));
        Some(value.to_owned()).filter(|value| !value.is_empty())
    };
    let usual = |files: &str| files.split(' ').find(|file| exists(cx, file)).map(str::to_owned);
    let (mut app, mut address) = (Some(words.operand(0).to_owned()), Address::default());
    match name {
        "gunicorn" => {
            let port = setting("", "PORT").map(|port| format!("0.0.0.0:{port}"));
            let bind = setting("-b", "").or(port).unwrap_or_default();
            address = Address::parse(&if bind.starts_with(':') {
                format!("0.0.0.0{bind}")
            } else {
                bind
            });
        }
        "flask" if words.operand(0) == "run" => {
            app = setting("-A", "FLASK_APP").or_else(|| usual("wsgi.py app.py app"));
            address.host = setting("-h", "FLASK_RUN_HOST");
            address.port = setting("-p", "FLASK_RUN_PORT").and_then(|port| port.parse().ok());
        }
        "flask" => return not_modelled(cx),
        _ => {
            address.host = setting("--host", "UVICORN_HOST");
            address.port = setting("--port", "UVICORN_PORT").and_then(|port| port.parse().ok());
            if name == "fastapi" {
                app = words
                    .operands(1)
                    .first()
                    .map(|it| (*it).to_owned())
                    .or_else(|| usual("main.py app.py app/main.py"));
                address.host = address
                    .host
                    .or_else(|| (words.operand(0) == "run").then(|| "0.0.0.0".to_owned()));
            }
        }
    }
    let debugs = words.has("--debug")
        || cx.env("FLASK_ENV") == "development"
        || has("1 true True", cx.env("FLASK_DEBUG"));
    let is_asgi = name == "fastapi" || words.value("-k").is_some_and(|it| it.contains("uvicorn"));
    let framework = if is_asgi { "uvicorn" } else { name };
    let Some(app) = app else { return end_as(cx, framework, printed!("lacks-name", "")) };
    let module = app.split(':').next()?.trim_end_matches(".py");
    let folder = whole(cx, words.value("--chdir").unwrap_or("."));
    let dotted = if module.contains('/') { module.to_owned() } else { module.replace('.', "/") };
    let paths = [".py", "/__init__.py"].map(|end| os::absolute(&folder, &format!("{dotted}{end}")));
    let Some(path) = paths.iter().find(|path| cx.files.exists(path)) else {
        return end_as(cx, framework, printed!("lacks-app", module));
    };
    let mut server = Running::of_file(Python, &version, path, &[]).serving(framework, &address);
    server.script.imported = true;
    server.is_quiet = name == "gunicorn" && !words.has("--access-logfile");
    if name == "flask" && debugs {
        "flask".clone_into(&mut server.watcher);
    } else if words.has("--reload") {
        "uvicorn".clone_into(&mut server.watcher);
    }
    Some(server)
}
