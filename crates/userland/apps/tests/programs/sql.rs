//! The SQL of postgres and mysql: statements, results, errors and logins.

use super::Containers;

const PSQL: &str = "psql -U postgres -At -c ";
const MYSQL: &str = "MYSQL_PWD=pw mysql -uroot -N shop -e ";
const TABLE: &str = "create table t (id serial primary key, name varchar(5) not null, n int); \
                     insert into t (name, n) values ('ana', 3), ('bia', null), ('caio', 10)";

fn postgres() -> Containers {
    let mut world = Containers::default();
    world.add("db", "postgres", "POSTGRES_PASSWORD=pw");
    world.start("db", &["docker-entrypoint.sh", "postgres"]);
    world.wait(3);
    world.run("db", &format!("{PSQL}\"{TABLE}\""));
    world
}

fn mysql() -> Containers {
    let mut world = Containers::default();
    let env = "MYSQL_ROOT_PASSWORD=pw MYSQL_DATABASE=shop MYSQL_USER=ana MYSQL_PASSWORD=a";
    world.add("db", "mysql", env).start("db", &["docker-entrypoint.sh", "mysqld"]);
    world.run("db", &format!("{MYSQL}\"{TABLE}\""));
    world
}

#[track_caller]
fn expect(world: &mut Containers, client: &str, table: &[(&str, &str)]) {
    let quoted: Vec<String> = table.iter().map(|(sql, _)| format!("\"{sql}\"")).collect();
    let table: Vec<_> = quoted.iter().zip(table).map(|(sql, row)| (sql.as_str(), row.1)).collect();
    world.expect("db", client, &table);
}

#[test]
fn both_servers_agree_on_standard_sql() {
    for (mut world, client) in [(postgres(), PSQL), (mysql(), MYSQL)] {
        expect(
            &mut world,
            client,
            &[
                ("select 2 + 3 * 4 - -1", "15"),
                ("select 0.1 + 0.2", "0.3"),
                ("select 'it''s; -- text' /* ; */", "it's; -- text"),
                ("SELECT name FROM t WHERE n > 2 ORDER BY n DESC", "caio\nana"),
                ("select name from t where n <> 3", "caio"),
                ("select name from t where not n = 3 or n is null order by id", "bia\ncaio"),
                ("select count(*) from t where n not in (3, null)", "0"),
                ("select name from t where name like '_i%' and id between 1 and 2", "bia"),
                ("select name from t order by id limit 1 offset 2", "caio"),
                ("select count(n) from t", "2"),
                ("select sum(n) from t", "13"),
                ("select coalesce(max(n), -1) from t where id > 9", "-1"),
            ],
        );
    }
}

#[test]
fn postgres_results_and_errors() {
    expect(
        &mut postgres(),
        PSQL,
        &[
            ("select 7 / 2, 'a' || 'b', 'a' = 'A', null is null", "3|ab|f|t"),
            ("select name from t order by n", "ana\ncaio\nbia"),
            ("select 1 / 0", "ERROR:  division by zero"),
            ("select 2147483647 + 1", "ERROR:  integer out of range"),
            ("selec 1", "ERROR:  syntax error at or near \"selec\"\nLINE 1: selec 1\n        ^"),
            ("select * from u", "ERROR:  relation \"u\" does not exist\n…"),
            ("select x from t", "ERROR:  column \"x\" does not exist\n…"),
            ("create table t (a int)", "ERROR:  relation \"t\" already exists"),
            (
                "insert into t (name) values ('daniela')",
                "ERROR:  value too long for type character varying(5)",
            ),
            (
                "insert into t (n) values (1)",
                "ERROR:  null value in column \"name\" of relation \"t\"…",
            ),
            (
                "insert into t values (9, 'x', 1), (1, 'y', 1)",
                "ERROR:  duplicate key value violates unique constraint \"t_pkey\"\n\
                 DETAIL:  Key (id)=(1) already exists.",
            ),
            ("update t set n = n + 1", "UPDATE 3"),
            ("delete from t where n = 4", "DELETE 1"),
            ("drop table if exists u", "NOTICE:  table \"u\" does not exist, skipping\nDROP TABLE"),
        ],
    );
}

#[test]
fn mysql_results_and_errors() {
    expect(
        &mut mysql(),
        MYSQL,
        &[
            ("select 7 / 2, concat('a', 'b'), 'a' = 'A', 1 / 0", "3.5000\tab\t1\tNULL"),
            ("select name from t order by n", "bia\nana\ncaio"),
            ("select 2147483647 + 1", "2147483648"),
            ("selec 1", "ERROR 1064 (42000) at line 1: You have an error in your SQL syntax;…"),
            ("select * from u", "ERROR 1146 (42S02) at line 1: Table 'shop.u' doesn't exist"),
            ("select x from t", "ERROR 1054 (42S22) at line 1: Unknown column 'x' in 'field list'"),
            ("insert into t (n) values (1)", "ERROR 1364 (HY000) at line 1: Field 'name' doesn't…"),
            (
                "insert into t (name) values ('daniela')",
                "ERROR 1406 (22001) at line 1: Data too long…",
            ),
            (
                "insert into t values (1, 'y', 1)",
                "ERROR 1062 (23000) at line 1: Duplicate entry '1'…",
            ),
            ("use other", "ERROR 1049 (42000) at line 1: Unknown database 'other'"),
        ],
    );
}

#[test]
fn what_is_not_modelled_says_so() {
    let mut world = postgres();
    for sql in [
        "select * from t join t u on true",
        "select (select 1)",
        "rollback",
        "delete from t returning n",
    ] {
        let (output, status) = world.status("db", &format!("{PSQL}'{sql}'"));
        assert!(
            output.ends_with(&api::not_modelled("").plain()[2..]) && status == 1,
            "{sql}: {output}"
        );
    }
    expect(&mut world, PSQL, &[("select count(*) from t", "3")]);
}

#[test]
fn postgres_trusts_its_own_container_only() {
    let mut world = postgres();
    world.add("app", "psql", "");
    let failed = "psql: error: connection to server at \"db\" (10.0.0.1), port 5432 failed:";
    for (login, expected, status) in [
        ("PGPASSWORD=pw psql -h db -U postgres", "1".to_owned(), 0),
        ("psql postgres://postgres:pw@db/postgres", "1".to_owned(), 0),
        ("psql -w -h db -U postgres", format!("{failed} fe_sendauth: no password supplied"), 2),
        (
            "PGPASSWORD=x psql -h db -U postgres",
            format!("{failed} FATAL:  password authentication failed for user \"postgres\""),
            2,
        ),
        (
            "PGPASSWORD=pw psql -h db -U postgres x",
            format!("{failed} FATAL:  database \"x\" does not exist"),
            2,
        ),
    ] {
        assert_eq!(world.status("app", &format!("{login} -Atc 'select 1'")), (expected, status));
    }
}

#[test]
fn a_user_of_mysql_reaches_the_granted_database_only() {
    mysql().expect("db", "MYSQL_PWD=a mysql -N -e 'select count(*) from t' ", &[
        ("-uana shop", "3"),
        ("-uana mysql", "ERROR 1044 (42000): Access denied for user 'ana'@'%' to database 'mysql'"),
        ("-uana", "ERROR 1046 (3D000) at line 1: No database selected"),
        (
            "-uroot",
            "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)",
        ),
    ]);
}
