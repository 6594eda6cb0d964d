//! The reader of sources: what scripts print, what apps answer, and what their libraries need.

use super::Containers;

const FLASK: &str = "import os, redis
from flask import Flask
app = Flask(__name__)
cache = redis.Redis(host='db')

@app.route('/')
def hello():
    return f\"{os.getenv('WHO', 'nobody')} {cache.incr('hits')}\"

@app.route('/user/<name>')
def user(name):
    return name.upper(), 201
";

const EXPRESS: &str = "const app = require('express')();
let count = 0;
app.get('/', (req, res) => { count++; res.send(`hit ${count}`); });
app.get('/user/:id', (req, res) => res.status(201).json({ id: req.params.id }));
app.listen(process.env.PORT || 3000);
";

#[test]
fn scripts_print_what_their_languages_would() {
    for (software, command, source, expected) in [
        ("python", "python a.py", "x = 2 + 3 * 4\nprint(f'{x}!', 'a' + 'b')", "14! ab"),
        ("python", "python a.py", "i = 1\nif i != 1:\n  print(0)\nelse:\n  print(2)", "2"),
        ("python", "python a.py", "def f(a, b=2):\n  return a * b\nprint(f(4), None)", "8 None"),
        ("python", "python a.py", "import os\nprint(os.environ.get('NO', 'usual'))", "usual"),
        ("python", "python a.py", "try:\n  open('no')\nexcept OSError:\n  print('gone')", "gone"),
        ("node", "node a.js", "const a = 2; console.log(`${a + 1}`, 'a' + a) // 4", "3 a2"),
        ("node", "node a.js", "console.log(process.env.NO || process.env.WHO)", "ana"),
        ("node", "node a.js", "setTimeout(() => console.log(2), 50); console.log(1)", "1\n2"),
        ("php", "php a.php", "<?php $a = 'x'; echo \"$a-\" . getenv('WHO') . '$a';", "x-ana$a"),
        ("ruby", "ruby a.rb", "who = ENV['WHO']\nputs \"hi #{who}\"", "hi ana"),
        ("golang", "go run a.go", "package main\nfunc main() { fmt.Printf(\"%d\", 6*7) }", "42"),
        ("gcc", "gcc -Wall -o a a.c && ./a #a.c", "int main() { printf(\"%s\", \"c\"); }", "c"),
    ] {
        let mut world = Containers::default();
        let file = command.rsplit([' ', '#']).next().unwrap();
        world.add("app", software, "WHO=ana").write("app", &format!("/data/{file}"), source);
        assert_eq!(world.status("app", command), (expected.to_owned(), 0), "{source}");
    }
}

#[test]
fn failures_and_gaps_are_told() {
    for (software, line, status, words) in [
        ("python", "python -c 'import sys; sys.exit(3)'", 3, ""),
        ("python", "python -c 'import flask'", 1, "ModuleNotFoundError: No module named 'flask'"),
        ("python", "python -c 'import os; print(os.environ[\"NO\"])'", 1, "KeyError: 'NO'"),
        ("python", "python -c 'for i in range(3): print(i)'", 0, "not modelled"),
        ("python", "python no.py", 2, "can't open file '/data/no.py'"),
        ("python", "pip install -q PyYAML && python -c 'import yaml'", 0, ""),
        ("python", "pip install flask==2.0.0 && pip freeze", 0, "Flask==2.0.0\n"),
        ("node", "node -e 'require(\"express\")'", 1, "Cannot find module 'express'"),
        ("node", "npm init -y && npm ci", 1, "only install with an existing package-lock.json"),
        ("node", "npm init -y && npm run build", 1, "Missing script: \"build\""),
    ] {
        let got = Containers::default().add("app", software, "").status("app", line);
        assert!(got.1 == status && got.0.contains(words), "{line}: {got:?}");
    }
}

#[test]
fn flask_answers_with_the_help_of_redis() {
    let mut world = Containers::default();
    world.add("app", "python", "WHO=ana").add("db", "redis", "").write(
        "app",
        "/data/app.py",
        FLASK,
    );
    world.run("app", "pip install flask redis");
    let inner = world.start("app", &["flask", "run"]);
    assert_eq!(world.status("db", "curl -s app:5000").1, 7, "it listens on 127.0.0.1 alone");
    world.kill(inner);
    world.start("app", &["flask", "run", "--host", "0.0.0.0"]);
    assert!(world.run("db", "curl -s app:5000").contains("500 Internal Server Error"));
    world.start("db", &["redis-server"]);
    world.expect(
        "db",
        "curl -sw ' %{http_code}' app:5000",
        &[
            ("/", "ana 1 200"),
            ("/", "ana 2 200"),
            ("/user/bia", "BIA 201"),
            ("/none -o /dev/null", " 404"),
            ("/ -d x -o /dev/null", " 405"),
        ],
    );
}

#[test]
fn express_keeps_its_variables_between_requests() {
    let mut world = Containers::default();
    world.add("app", "node", "PORT=81").write("app", "/data/a.js", EXPRESS);
    world.run("app", "npm install express");
    world.start("app", &["node", "a.js"]);
    world.expect(
        "app",
        "curl -sw ' %{http_code}' app:81",
        &[
            ("/", "hit 1 200"),
            ("/", "hit 2 200"),
            ("/user/7", "{\"id\":\"7\"} 201"),
            ("/ -d x -o /dev/null", " 404"),
        ],
    );
}

const LAYERS: &str = "const express = require('express');
const app = express(), api = express.Router(), inner = express.Router();
const guard = (req, res, next) => {
  if (req.query.key !== 'abre') return res.status(401).send('closed');
  next();
};
app.use(express.json());
app.use((req, res, next) => { console.log(new Date().toISOString(), req.url); req.a=1; next() });
app.use(function (req, res, next) { res.header('X-Seen', 'yes'); return next(); });
app.get('/a', (req, res) => res.json({ pao: 'broa' }));
app.get('/secret', guard, (req, res) => res.send('open'));
app.use('/api', api);
api.use('/inner', inner);
inner.use([guard]);
inner.get('/:id', (req, res) => res.send('inner ' + req.params.id));
api.route('/item').get((req, res) => res.send('read')).post((req, res) => res.send('made'));
app.use('/below', (req, res) => res.send('below ' + req.url));
app.get('/below/late', (req, res) => res.send('never'));
app.get('/fails', (req, res, next) => next('burnt'));
app.get('/throws', (req, res) => { throw new Error('x'); });
app.use((err, req, res, next) => res.status(503).send('sorry'));
app.use('*', (req, res) => res.status(404).send('nothing'));
app.listen(3000);
";

/// Express 4.22.3 gave these answers.
#[test]
fn express_passes_a_request_along_its_handlers() {
    let mut world = Containers::default();
    world.add("app", "node", "").write("app", "/data/s.js", LAYERS);
    world.run("app", "npm install express");
    world.start("app", &["node", "s.js"]);
    world.expect(
        "app",
        "curl -sw ' %{http_code}' app:3000",
        &[
            ("/a", "{\"pao\":\"broa\"} 200"),
            ("/a -X POST", "nothing 404"),
            ("/", "nothing 404"),
            ("/secret", "closed 401"),
            ("/secret?key=abre", "open 200"),
            ("/api/inner/7", "closed 401"),
            ("/api/inner/7?key=abre", "inner 7 200"),
            ("/api/item", "read 200"),
            ("/api/item -X POST", "made 200"),
            ("/item", "nothing 404"),
            ("/below", "below / 200"),
            ("/below/late?x=1", "below /late?x=1 200"),
            ("/belowx", "nothing 404"),
            ("/fails", "sorry 503"),
            ("/throws", "sorry 503"),
        ],
    );
}
