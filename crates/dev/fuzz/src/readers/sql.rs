//! Statements for PostgreSQL and MySQL, and scripts for Mongo's shell.

use super::{Dialect, Subject};

const CRUMBS: &[&str] = &[
    "(",
    ")",
    ",",
    ";",
    "'",
    "\"",
    "`",
    "\\",
    "$$",
    "/*",
    "--",
    "::",
    "::numeric(99,70)",
    "::real",
    "@",
    "@@",
    ".",
    "*",
    "/ 0",
    "% -1",
    "1e308",
    "1e-400",
    "e2147483647",
    "0x",
    "_",
    "9223372036854775807",
    "99999999999999999999999999999999999999",
    "-2147483648",
    " null ",
    " not ",
    " default ",
    " order by ",
    " group by ",
    " set ",
    " sum(",
    "é",
];

const HOSTILE: &[[&str; 5]] = &[
    ["select ", "(", "1", ")", ";"],
    ["select ", "not ", "true", "", ";"],
    ["select ", "- ", "1", "", ";"],
    ["select ", "sum(", "n", ")", " from t;"],
    ["select ", "round(", "1.5", ", 9)", ";"],
    ["select 1", " in (1", "", ")", ";"],
    ["select 1", "::int", "", "", ";"],
    ["select 7", " * 7.7", "", "", ";"],
    ["select 1", " / 3.0", "", "", ";"],
    ["select 0.", "0", "1", "0", ";"],
    ["select 1e", "9", "", "", ";"],
    ["select '", "a", "' like '", "%a", "b';"],
    ["select * from t order by a", ", n", "", "", ";"],
    ["insert into t (n) values (1)", ", (1)", "", "", ";"],
    ["create table u (a int default ", "(", "1", ")", "); insert into u values (default);"],
    ["set @a = 'a';", "set @a = concat(@a, @a);", "", "", ""],
    ["set a", ".b", " = 1", ", 1", ";"],
];

pub(super) const SUBJECT: Subject = Subject {
    setup: &[
        "docker run -d --name pg -e POSTGRES_PASSWORD=x postgres:16",
        "docker run -d --name my -e MYSQL_ALLOW_EMPTY_PASSWORD=1 -e \
                 MYSQL_DATABASE=d mysql:8",
        "docker run -d --name mongo mongo:8",
        "echo \"create table t (id serial primary key, a varchar(9) unique, n \
                 numeric(6,2)); insert into t (a, n) values ('a', 1.5), ('b', null);\" > \
                 start.sql",
        "until docker exec pg pg_isready -h 127.0.0.1; do sleep 1; done",
        "docker exec -i pg psql -U postgres < start.sql && docker exec -i my mysql \
                 d < start.sql",
    ],
    dialects: &[
        Dialect {
            path: "/root/text",
            line: "docker exec -i pg psql -U postgres -v ON_ERROR_STOP=1 < text",
            sound: &[
                "select a, count(*), sum(n), avg(n) from t where id between 1 and 9 group \
                 by a order by 2 desc limit 3;",
                "insert into t (a, n) values ('c', 1e2), ('d', -.5); update t set n = \
                 round(n / 3, 1) where a like 'c%'; delete from t where id in (1, null);",
                "create table u (x int, y varchar(5) default 'a' not null, z float, primary \
                 key (x, y)); insert into u values (1, 'b', 2.5e-3); select z * x % 1 is \
                 null from u where false; alter table u add w date; drop table u;",
                "select 1.0 / 3, 7 % 2, -(2 + 3) * 4, coalesce(null, length('é')), now(), \
                 not 1 = 2 or null;",
                "set time zone 'America/Recife'; set work_mem = '64MB'; set a.b to -1; show \
                 a.b; reset all; alter database postgres set search_path to x, public;\n\\c\n\
                 select current_setting('search_path');",
                "create extension if not exists earthdistance cascade; select * from \
                 pg_extension; drop extension earthdistance;\n\\dx\n\\d t\n\\dump\n",
                "copy t (a, n) from stdin;\nx\t1\ny\t\\N\n\\.\nselect n::int, '1.5'::real * \
                 2, 0x1F, a || 'x' from t;",
                "create user u password 'p'; create database e owner u; grant all on \
                 database e to u; alter role u set timezone = 'UTC'; begin; commit;",
            ],
            crumbs: CRUMBS,
            hostile: HOSTILE,
        },
        Dialect {
            path: "/root/text",
            line: "docker exec -i my mysql d < text",
            sound: &[
                "select a, count(*), sum(n), avg(n) from t where id between 1 and 9 group \
                 by a order by 2 desc limit 3;",
                "insert into t (a, n) values ('c', 1e2), ('d', -.5); update t set n = \
                 round(n / 3, 1) where a like 'c%'; delete from t where id in (1, null);",
                "create table u (x int, y varchar(5) default 'a' not null, z float, primary \
                 key (x, y)); insert into u values (1, 'b', 2.5e-3); select z * x % 1 is \
                 null from u where false; alter table u add w date; drop table u;",
                "select 1.0 / 3, 7 % 2, -(2 + 3) * 4, coalesce(null, length('é')), now(), \
                 not 1 = 2 or null;",
                "set names utf8mb4; set @a = 1, @b := 'x', foreign_key_checks = 0; select \
                 @a + 1, @@session.time_zone; set global max_connections = 9; show variables \
                 like 'max%';",
                "create user 'u'@'%' identified by 'p'; grant select on d.* to 'u'@'%'; \
                 flush privileges; use d\ndescribe t; select * from t\\G",
            ],
            crumbs: CRUMBS,
            hostile: HOSTILE,
        },
        Dialect {
            path: "/root/text",
            line: "docker exec -i mongo mongosh --quiet < text",
            sound: &[
                "use loja\ndb.a.insertMany([{_id: 1, n: 1e3}, {b: [1, {c: new Date()}]}])\n\
                 db.a.find({n: {$gt: 2}}).limit(1)\nshow dbs\n",
                "db.a.insertOne({x: 'a'})\ndb.a.updateMany({}, {$set: {y: -1.5}})\n\
                 print(db.a.countDocuments() == 1 ? 'a' : 'b')\ndb.a.deleteOne({x: 'a'})\n",
                "db.getSiblingDB('admin').createUser({user: 'u', pwd: 'p'})\n\
                 db.runCommand({ping: 1}).ok\n",
            ],
            crumbs: &[
                "(", ")", "[", "]", "{", "}", ":", ".", "'", "?", "==", "db.", "$set", "1e999",
                "/*", "\n", "é",
            ],
            hostile: &[
                ["", "[", "1", "]", ""],
                ["print(", "{a: ", "1", "}", ")"],
                ["", "1 ? ", "1", " : 1", ""],
                ["1", " == 1", "", "", ""],
                ["db", ".a", "", "", ""],
                ["", "db.a.insertOne({a: db.a.find()}); ", "", "", ""],
                ["db.a.find({'a", ".a", "': 1})", "", ""],
            ],
        },
    ],
};
