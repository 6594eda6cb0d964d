//! Sources of apps, which are started and asked for a page, and Makefiles.

use super::{Dialect, Subject};

const CRUMBS: &[&str] = &[
    "(",
    ")",
    "[",
    "]",
    "{",
    "}",
    "\"",
    "'",
    "`",
    "${",
    "\\",
    ":",
    ";",
    ",",
    ".",
    "=",
    "=>",
    "@",
    "\n",
    "\n    ",
    " f() ",
    " if ",
    " else ",
    " return ",
    "while (true) ",
    "try ",
    "function ",
    "import ",
    "9223372036854775807",
    "é",
];

pub(super) const SUBJECT: Subject = Subject {
    setup: &[
        "mkdir a; printf 'FROM python:3.12\\nRUN pip install flask requests fastapi \
                 uvicorn\\n' | docker build -q -t py -",
        "docker create --name py -p 81:80 -v /root/a:/a py python /a/app.py",
        "docker create --name node -p 82:80 -v /root/a:/a node:22 node /a/app.js",
        "docker run -d --name php -p 83:80 -v /root/a:/var/www/html php:apache",
        "docker run -d --name go -v /root/a:/a -w /a golang sleep infinity",
        "docker run -d --name ruby -v /root/a:/a ruby sleep infinity",
    ],
    dialects: &[
        Dialect {
            path: "/root/a/app.py",
            line: "docker start py && sleep 1 && curl -fsm 3 localhost:81",
            sound: &[
                "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    name = \
                 request.args.get(\"n\", os.getenv(\"N\", \"x\"))\n    return f\"oi \
                 {name.upper()}\" if name else \"%s\" % 1\napp.run(host=\"0.0.0.0\", \
                 port=80)\n",
                "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    try:\n        \
                 requests.get(\"http://localhost:1/\")\n    except Exception as e:\n        \
                 return jsonify(a=[1, {\"b\": str(e)}]), 201, {\"X\": \"1\"}\n\
                 app.run(host=\"0.0.0.0\", port=80)\n",
                "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    r = Response(\"a\", \
                 mimetype=\"text/plain\")\n    r.headers[\"X\"] = \"1\"\n    return r\n\
                 app.run(host=\"0.0.0.0\", port=80)\n",
                "from fastapi import FastAPI, HTTPException\nfrom fastapi.responses import \
                 HTMLResponse\nimport uvicorn\napp = FastAPI()\n@app.get(\"/\", \
                 response_class=HTMLResponse, status_code=201)\ndef f(n: int = 1):\n    if n \
                 > 1:\n        raise HTTPException(404, \"a\")\n    return \"<b>\"\n\
                 uvicorn.run(app, host=\"0.0.0.0\", port=80)\n",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["x = ", "(", "1", ")", ""],
                ["x = ", "[", "1", "]", ""],
                ["x = ", "{'a': ", "1", "}", ""],
                ["x = ", "not ", "1", "", ""],
                ["x = ", "1 if 0 else ", "1", "", ""],
                ["", "x = ", "1", "", ""],
                ["x = ", "f'{", "1", "}'", ""],
                ["x = 'a'\n", "x = x + x\n", "print(x)", "", ""],
                ["x = []\n", "x = [x, x]\n", "print(x)", "", ""],
                ["import os\nos", ".a", " = 1", "", ""],
                ["def f(x):\n    return ", "f(", "x", ")", "\nf(1)"],
                ["", "if 1: ", "pass", "", ""],
                ["", "try: ", "pass", "", ""],
                [
                    "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    return f()",
                    " + requests.get(\"http://localhost/\").text",
                    "",
                    "",
                    "\napp.run(host=\"0.0.0.0\", port=80)\n",
                ],
                [
                    "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    return ",
                    "make_response(",
                    "\"a\"",
                    ")",
                    "\napp.run(host=\"0.0.0.0\", port=80)\n",
                ],
                [
                    "from flask import Flask, Response, jsonify, request\nimport os, requests\n\
                 app = Flask(__name__)\n@app.route(\"/\")\ndef f():\n    return \"a\"\n",
                    "@app.route(\"/a\")\n",
                    "def g(): pass",
                    "",
                    "\napp.run(host=\"0.0.0.0\", port=80)\n",
                ],
            ],
        },
        Dialect {
            path: "/root/a/app.js",
            line: "docker start node && sleep 1 && curl -fsm 3 localhost:82",
            sound: &[
                "require(\"http\").createServer(async (q, r) => {\nconst { a = 1 } = { b: \
                 [1, 2].map(x => x * 2) }\nr.writeHead(200, { \"X\": `a${a}` }); \
                 r.end(JSON.stringify({ a, h: require(\"os\").hostname() }))\n}).listen(80)\n\
                 ",
                "let n = 0\nsetInterval(() => console.log(n++), 500)\n\
                 require(\"http\").createServer(async (q, r) => {\ntry { await \
                 fetch(\"http://localhost:1/\") } catch (e) { r.end(n > 0 ? \"a\" : \"b\") \
                 }\n}).listen(80)\n",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["", "{", "", "}", ""],
                ["x = ", "() => ", "1", "", ""],
                ["x = ", "`${", "1", "}`", ""],
                ["x = ", "1 ? ", "1", " : 1", ""],
                ["x = ", "!", "1", "", ""],
                ["x = ", "new ", "A", "", ""],
                ["", "if (0) {} else ", "{}", "", ""],
                ["", "function f() {", "", "}; f()", ""],
                ["x = ", "[1, 2].map(x => ", "x", ")", ""],
                ["x = 1", "; x.then(y => x", "", ")", ""],
                [
                    "require(\"http\").createServer(async (q, r) => {\n",
                    "await fetch(\"http://localhost/\");",
                    "r.end(\"a\")",
                    "",
                    "\n}).listen(80)\n",
                ],
            ],
        },
        Dialect {
            path: "/root/a/index.php",
            line: "curl -fsm 3 localhost:83",
            sound: &["<h1><?= gethostname() ?></h1><?php function f($a) { return \"a $a {$a}\" . \
                 1; } if (isset($_GET[\"a\"])) { echo 1; } else { echo f(\"b\"); } ?>"],
            crumbs: CRUMBS,
            hostile: &[
                ["<?php echo ", "\"{$a[", "1", "]}\"", ";"],
                ["", "<?php ?>", "", "", ""],
                ["<?php function f() { ", "f(); ", "} f();", "", ""],
            ],
        },
        Dialect {
            path: "/root/a/main.go",
            line: "docker exec go timeout 2 go run main.go",
            sound: &["package main\nimport \"fmt\"\nfunc f(a int) (string, error) { return \
                 fmt.Sprintf(\"%d\", a), nil }\nfunc main() {\n if x, err := f(1); err == \
                 nil {\n  fmt.Println(x, map[string]int{\"a\": 1}[\"a\"])\n }\n}\n"],
            crumbs: CRUMBS,
            hostile: &[
                ["package main\nfunc main() { x := ", "[]", "int{}", "", " }"],
                ["package main\nfunc main() { ", "(", "", ")", " }"],
                ["package main\nfunc main() { x := ", "*", "y", "", " }"],
            ],
        },
        Dialect {
            path: "/root/a/app.rb",
            line: "docker exec ruby timeout 2 ruby /a/app.rb",
            sound: &["def f(a)\n  if a == 1\n    \"a #{a}\"\n  else\n    :b\n  end\nend\nputs \
                 f(1)\n"],
            crumbs: CRUMBS,
            hostile: &[["", "begin\n", "puts 1\n", "end\n", ""], ["puts ", "\"#{", "1", "}\"", ""]],
        },
        Dialect {
            path: "/root/a/Makefile",
            line: "docker exec go make",
            sound: &["A = a\nB := $(A) ${A}\nB += c\n.PHONY: all\nall: b \\\n c\n\t@echo $(B) $@ \
                 $^\nb:\n\t-false\nc: b\n\techo $$HOME $<\n"],
            crumbs: &["$(", ")", "$", ":", "=", "\t", "\n", "\\\n", "%", "$(B)", " all", "'", "é"],
            hostile: &[
                ["a:\n\techo ", "$(", "A", ")", ""],
                ["A = ", "$(A)", "\na:\n\techo $(A)", "", ""],
                ["A = $(B)$(B)\nB = ", "$(C)", "\nC = ", "$(D)", "\na: $(A)"],
                ["a: ", "a ", "\n", "\ttrue\n", ""],
                ["a:\n\t", "$(MAKE) && ", "true", "", ""],
            ],
        },
    ],
};
