//! The libraries that the lab knows, and the modules that come with a language.

/// A library of pip or npm.
#[derive(Clone, Copy)]
pub(super) struct Known {
    pub(super) name: &'static str,
    /// The usual one.
    pub(super) version: &'static str,
    /// What Python imports, if that does not follow from the name.
    pub(super) module: Option<&'static str>,
    pub(super) programs: &'static [&'static str],
    /// The libraries that pip installs with it.
    pub(super) needs: &'static [&'static str],
    /// The number of packages that npm counts for it.
    pub(super) packages: u32,
}

const fn lib(name: &'static str, version: &'static str) -> Known {
    Known { name, version, module: None, programs: &[], needs: &[], packages: 1 }
}

impl Known {
    const fn module(self, module: &'static str) -> Self {
        Self { module: Some(module), ..self }
    }

    const fn programs(self, programs: &'static [&'static str]) -> Self {
        Self { programs, ..self }
    }

    const fn needs(self, needs: &'static [&'static str]) -> Self {
        Self { needs, ..self }
    }

    const fn packages(self, packages: u32) -> Self {
        Self { packages, ..self }
    }
}

#[rustfmt::skip] // one library a line would fill pages
pub(super) const PIP: &[Known] = &[
    lib("Flask", "3.1.0").programs(&["flask"])
        .needs(&["Werkzeug", "Jinja2", "itsdangerous", "click", "blinker"]),
    lib("Werkzeug", "3.1.3").needs(&["MarkupSafe"]), lib("Jinja2", "3.1.4").needs(&["MarkupSafe"]),
    lib("MarkupSafe", "3.0.2"), lib("itsdangerous", "2.2.0"), lib("click", "8.1.7"),
    lib("blinker", "1.9.0"), lib("Flask-Cors", "5.0.0").needs(&["Flask"]),
    lib("Flask-SQLAlchemy", "3.1.1").needs(&["Flask", "SQLAlchemy"]),
    lib("Flask-RESTful", "0.3.10").needs(&["Flask"]),
    lib("Flask-MySQLdb", "2.0.0").needs(&["Flask"]),
    lib("Flask-MySQL", "1.5.2").module("flaskext").needs(&["Flask"]),
    lib("Flask-PyMongo", "2.3.0").needs(&["Flask", "pymongo"]),
    lib("Flask-Migrate", "4.0.7").needs(&["Flask"]), lib("Flask-Login", "0.6.3").needs(&["Flask"]),
    lib("Flask-WTF", "1.2.2").needs(&["Flask"]), lib("flask-redis", "0.4.0").needs(&["redis"]),
    lib("redis", "5.2.1"), lib("gunicorn", "23.0.0").programs(&["gunicorn"]).needs(&["packaging"]),
    lib("packaging", "24.2"), lib("waitress", "3.0.2"), lib("gevent", "24.11.1"),
    lib("fastapi", "0.115.6").programs(&["fastapi"]).needs(&["starlette", "pydantic"]),
    lib("starlette", "0.41.3"), lib("pydantic", "2.10.3"),
    lib("uvicorn", "0.32.1").programs(&["uvicorn"]).needs(&["click", "h11"]), lib("h11", "0.14.0"),
    lib("httpx", "0.28.1"), lib("aiohttp", "3.11.10"), lib("bottle", "0.13.2"),
    lib("tornado", "6.4.2"),
    lib("Django", "5.1.4").programs(&["django-admin"]).needs(&["asgiref", "sqlparse"]),
    lib("asgiref", "3.8.1"), lib("sqlparse", "0.5.3"),
    lib("djangorestframework", "3.15.2").module("rest_framework").needs(&["Django"]),
    lib("celery", "5.4.0").programs(&["celery"]), lib("pika", "1.3.2"),
    lib("requests", "2.32.3").needs(&["charset-normalizer", "idna", "urllib3", "certifi"]),
    lib("charset-normalizer", "3.4.0"), lib("idna", "3.10"), lib("urllib3", "2.2.3"),
    lib("certifi", "2024.8.30"), lib("beautifulsoup4", "4.12.3").module("bs4"),
    lib("lxml", "5.3.0"), lib("PyYAML", "6.0.2").module("yaml"), lib("psycopg2", "2.9.10"),
    lib("psycopg2-binary", "2.9.10").module("psycopg2"), lib("psycopg", "3.2.3"),
    lib("PyMySQL", "1.1.1"), lib("pymongo", "4.10.1"),
    lib("mysql-connector-python", "9.1.0").module("mysql"),
    lib("mysql-connector", "2.2.9").module("mysql"), lib("mysqlclient", "2.2.6").module("MySQLdb"),
    lib("SQLAlchemy", "2.0.36"), lib("python-dotenv", "1.0.1").module("dotenv"),
    lib("python-multipart", "0.0.19").module("multipart"),
    lib("python-dateutil", "2.9.0").module("dateutil"), lib("pytz", "2024.2"), lib("six", "1.17.0"),
    lib("cryptography", "44.0.0"), lib("PyJWT", "2.10.1").module("jwt"), lib("numpy", "2.2.0"),
    lib("pandas", "2.2.3").needs(&["numpy"]), lib("scipy", "1.14.1").needs(&["numpy"]),
    lib("matplotlib", "3.9.3").needs(&["numpy"]), lib("pillow", "11.0.0").module("PIL"),
    lib("scikit-learn", "1.6.0").module("sklearn").needs(&["numpy"]),
    lib("streamlit", "1.41.1").programs(&["streamlit"]),
    lib("jupyter", "1.1.1").programs(&["jupyter"]), lib("boto3", "1.35.81"),
    lib("awscli", "1.36.22").programs(&["aws"]), lib("docker", "7.1.0"),
    lib("ansible", "11.1.0").programs(&["ansible"]), lib("psutil", "6.1.0"),
    lib("prometheus-client", "0.21.1"), lib("watchdog", "6.0.0"), lib("cowsay", "6.1"),
    lib("emoji", "2.14.0"), lib("rich", "13.9.4"), lib("debugpy", "1.8.11"),
    lib("pytest", "8.3.4").programs(&["pytest"]), lib("flake8", "7.1.1").programs(&["flake8"]),
    lib("black", "24.10.0").programs(&["black"]), lib("pylint", "3.3.2").programs(&["pylint"]),
    lib("poetry", "1.8.5").programs(&["poetry"]), lib("pipenv", "2024.4.0").programs(&["pipenv"]),
    lib("virtualenv", "20.28.0").programs(&["virtualenv"]), lib("uv", "0.5.9").programs(&["uv"]),
];

#[rustfmt::skip] // one library a line would fill pages
pub(super) const NPM: &[Known] = &[
    lib("express", "4.21.2").packages(69), lib("fastify", "5.2.0").packages(52),
    lib("koa", "2.15.3").packages(42), lib("cors", "2.8.5").packages(2),
    lib("body-parser", "1.20.3"), lib("morgan", "1.10.0").packages(5), lib("helmet", "8.0.0"),
    lib("cookie-parser", "1.4.7").packages(2), lib("dotenv", "16.4.7"),
    lib("ejs", "3.1.10").packages(16), lib("pug", "3.0.3").packages(44),
    lib("redis", "4.7.0").packages(10), lib("ioredis", "5.4.1").packages(11),
    lib("mysql", "2.18.1").packages(11), lib("mysql2", "3.11.5").packages(12),
    lib("pg", "8.13.1").packages(14), lib("sqlite3", "5.1.7").packages(120),
    lib("mongodb", "6.12.0").packages(12), lib("mongoose", "8.8.4").packages(20),
    lib("sequelize", "6.37.5").packages(21), lib("knex", "3.1.0").packages(27),
    lib("socket.io", "4.8.1").packages(21), lib("uuid", "11.0.3"),
    lib("wait-port", "1.1.0").packages(9), lib("axios", "1.7.9").packages(9),
    lib("node-fetch", "3.3.2").packages(6), lib("lodash", "4.17.21"), lib("chalk", "5.3.0"),
    lib("moment", "2.30.1"), lib("winston", "3.17.0").packages(29),
    lib("jsonwebtoken", "9.0.2").packages(15), lib("bcrypt", "5.1.1").packages(58),
    lib("prom-client", "15.1.3").packages(4), lib("react", "18.3.1").packages(3),
    lib("react-dom", "18.3.1").packages(2), lib("react-router-dom", "6.28.0").packages(3),
    lib("vue", "3.5.13").packages(23), lib("bootstrap", "5.3.3").packages(2),
    lib("react-scripts", "5.0.1").packages(1290).programs(&["react-scripts"]),
    lib("vite", "5.4.11").packages(11).programs(&["vite"]),
    lib("@vitejs/plugin-react", "4.3.4").packages(50), lib("@vitejs/plugin-vue", "5.2.1"),
    lib("next", "15.1.0").packages(25).programs(&["next"]),
    lib("@angular/cli", "19.0.4").packages(270).programs(&["ng"]),
    lib("webpack", "5.97.1").packages(78).programs(&["webpack"]),
    lib("typescript", "5.7.2").programs(&["tsc"]),
    lib("ts-node", "10.9.2").packages(19).programs(&["ts-node"]),
    lib("tsx", "4.19.2").packages(5).programs(&["tsx"]),
    lib("nodemon", "3.1.7").packages(29).programs(&["nodemon"]),
    lib("pm2", "5.4.3").packages(137).programs(&["pm2", "pm2-runtime"]),
    lib("serve", "14.2.4").packages(90).programs(&["serve"]),
    lib("http-server", "14.1.1").packages(47).programs(&["http-server"]),
    lib("jest", "29.7.0").packages(266).programs(&["jest"]),
    lib("mocha", "10.8.2").packages(77).programs(&["mocha"]),
    lib("supertest", "7.0.0").packages(35),
    lib("eslint", "9.16.0").packages(86).programs(&["eslint"]),
    lib("prettier", "3.4.2").programs(&["prettier"]), lib("npm", "10.9.2"), lib("yarn", "1.22.22"),
    lib("@vue/cli-service", "5.0.8").packages(640).programs(&["vue-cli-service"]),
];

/// Ruby's libraries.
#[rustfmt::skip] // one name a line would fill a page
pub(super) const GEMS: &[&str] = &[
    "bundler", "json", "mysql2", "nokogiri", "pg", "puma", "rack", "rackup", "rails", "rake",
    "redis", "rspec", "sinatra", "sqlite3", "thin", "webrick",
];

/// The modules that Python has by itself.
#[rustfmt::skip] // one name a line would fill a page
pub(super) const PYTHON_MODULES: &[&str] = &[
    "__future__", "abc", "argparse", "array", "ast", "asyncio", "atexit", "base64", "binascii",
    "bisect", "builtins", "calendar", "cgi", "cmath", "codecs", "collections", "concurrent",
    "configparser", "contextlib", "copy", "csv", "ctypes", "dataclasses", "datetime", "decimal",
    "email", "enum", "errno", "fcntl", "fnmatch", "fractions", "functools", "gc", "getopt",
    "getpass", "glob", "gzip", "hashlib", "heapq", "hmac", "html", "http", "importlib", "inspect",
    "io", "ipaddress", "itertools", "json", "locale", "logging", "math", "mimetypes",
    "multiprocessing", "operator", "os", "pathlib", "pickle", "platform", "pprint", "pwd", "queue",
    "random", "re", "resource", "sched", "secrets", "select", "shlex", "shutil", "signal", "site",
    "smtplib", "socket", "socketserver", "sqlite3", "ssl", "stat", "statistics", "string", "struct",
    "subprocess", "sys", "tarfile", "tempfile", "textwrap", "this", "threading", "time", "timeit",
    "tomllib", "traceback", "types", "typing", "unicodedata", "unittest", "urllib", "uuid",
    "warnings", "weakref", "webbrowser", "wsgiref", "xml", "xmlrpc", "zipfile", "zlib", "zoneinfo",
    "BaseHTTPServer", "SimpleHTTPServer", "SocketServer", "urllib2", "pip", "setuptools",
    "ensurepip", "compileall", "venv",
];

/// The modules that Node has by itself.
#[rustfmt::skip] // one name a line would fill a page
pub(super) const NODE_MODULES: &[&str] = &[
    "assert", "buffer", "child_process", "cluster", "console", "crypto", "dgram", "dns", "events",
    "fs", "http", "http2", "https", "module", "net", "os", "path", "perf_hooks", "process",
    "querystring", "readline", "stream", "timers", "tls", "tty", "url", "util", "v8", "vm",
    "worker_threads", "zlib",
];
