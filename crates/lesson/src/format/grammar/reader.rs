//! Reads the tokens of one line into modes and claims.

use super::{FOLLOWERS, OPENERS, parse_duration_ms};
use crate::checks::claim::{Claim, Cmp, Kind, Loss, Mode, Object, Select, Value, Wanted, Where};
use crate::checks::columns;
use crate::format::diagnostic::{did_you_mean, meant_or_all, nearest};
use crate::format::token::{Slip, Token};

const NEGATION: &str = "para «não existe», escreva «service web count == 0»";

pub(super) struct Reader<'a> {
    tokens: &'a [(u32, Token)],
    at: usize,
    end: u32,
}

impl<'a> Reader<'a> {
    pub(super) fn new(tokens: &'a [(u32, Token)], end: u32) -> Self {
        Self { tokens, at: 0, end }
    }

    fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.at).map(|(_, t)| t)
    }

    fn column(&self) -> u32 {
        self.tokens.get(self.at).map_or(self.end, |(c, _)| *c)
    }

    fn next(&mut self) -> Option<&'a Token> {
        let token = self.peek();
        self.at += 1;
        token
    }

    fn peek_word(&self) -> Option<&'a str> {
        match self.peek() {
            Some(Token::Word(w)) => Some(w),
            Some(_) | None => None,
        }
    }

    pub(super) fn take_word(&mut self, word: &str) -> bool {
        let hit = self.peek_word() == Some(word);
        self.at += usize::from(hit);
        hit
    }

    fn slip<T>(&self, message: impl Into<String>, help: impl Into<String>) -> Result<T, Slip> {
        Err((self.column(), "E103", message.into(), help.into()))
    }

    pub(super) fn end(&self) -> Result<(), Slip> {
        let help: String = match (self.peek(), self.peek_word()) {
            (None, _) => return Ok(()),
            (_, Some("and" | "e" | "&&")) => {
                "em um check, use uma linha para cada afirmação; em um when, junte com «and»".into()
            }
            (_, Some("or" | "ou" | "||")) => {
                "em um check, junte com «or», antes de «as»; em um feedback, use duas regras when"
                    .into()
            }
            (_, Some("on" | "failing")) => {
                "a ordem é: ran \"…\" on MÁQUINA failing; para outros objetos use [node == node1]"
                    .into()
            }
            (_, Some(word @ ("within" | "stable" | "keep" | "never" | "then"))) => {
                format!("«{word}» fica no início da linha")
            }
            (_, Some(word)) if nearest(word, FOLLOWERS).is_some() => did_you_mean(word, FOLLOWERS),
            (Some(Token::Text(_)), _) => "escreva «as» antes do texto".into(),
            (Some(Token::Cmp(Cmp::Eq | Cmp::Ne)), _) => "ponha o valor inteiro entre aspas".into(),
            (Some(_), _) => {
                "uma mensagem começa com «->»; um valor com espaços ou sinais vai entre aspas"
                    .into()
            }
        };
        self.slip("sobrou texto depois da afirmação", help)
    }

    pub(super) fn mode(&mut self) -> Result<Mode, Slip> {
        let mut mode = Mode::default();
        loop {
            if self.take_word("keep") {
                mode.keep = true;
            } else if self.take_word("never") {
                mode.never = true;
            } else if self.take_word("within") {
                mode.within_ms = Some(self.duration()?);
            } else if self.take_word("stable") {
                mode.stable_ms = Some(self.duration()?);
            } else {
                return Ok(mode);
            }
        }
    }

    fn duration(&mut self) -> Result<u64, Slip> {
        let parsed = self.peek_word().and_then(parse_duration_ms);
        match parsed {
            Some(ms) => {
                self.at += 1;
                Ok(ms)
            }
            None => self.slip("esperava uma duração", "por exemplo 500ms, 20s, 2m ou 1h"),
        }
    }

    pub(super) fn text(&mut self, what: &str) -> Result<String, Slip> {
        match self.peek() {
            Some(Token::Text(t)) => {
                self.at += 1;
                Ok(t.clone())
            }
            Some(_) | None => self.slip(format!("esperava {what}"), "use aspas duplas: \"assim\""),
        }
    }

    fn cmp(&mut self) -> Result<Cmp, Slip> {
        match self.peek() {
            Some(Token::Cmp(cmp)) => {
                self.at += 1;
                Ok(*cmp)
            }
            Some(Token::Equals) => self.slip("«=» só vale depois de let", "compare com «==»"),
            Some(_) | None => self.slip("esperava uma comparação", "== != < <= > >= ou ~"),
        }
    }

    fn value(&mut self) -> Result<Value, Slip> {
        let value = match self.peek() {
            Some(Token::Word(w)) => Value::Word(w.clone()),
            Some(Token::Text(t)) => Value::Text(t.clone()),
            Some(Token::Ref(r)) => Value::Ref(r.clone()),
            Some(_) | None => {
                return self.slip(
                    "esperava um valor",
                    "escreva um sinal só (==, != ou ~) e depois o valor",
                );
            }
        };
        self.at += 1;
        Ok(value)
    }

    fn int(&mut self) -> Result<i64, Slip> {
        match self.peek_word().and_then(|w| w.parse().ok()) {
            Some(n) => {
                self.at += 1;
                Ok(n)
            }
            None => self.slip("esperava um número inteiro", "escreva só os algarismos, como 3"),
        }
    }

    pub(super) fn claim(&mut self, feedback: bool) -> Result<Claim, Slip> {
        let Some(word) = self.peek_word() else {
            return self
                .slip("esperava uma afirmação", "escreva, por exemplo, «service web exists»");
        };
        match word {
            "let" => self.let_claim(),
            "ran" => self.ran(),
            "output" => {
                self.at += 1;
                let glob = self.value()?;
                Ok(Claim::Output { glob, cmp: self.cmp()?, value: self.value()? })
            }
            "http" => self.http(),
            "answer" => {
                self.at += 1;
                let Some(id) = self.peek_word().map(str::to_owned) else {
                    return self.slip("esperava o id da pergunta", "");
                };
                self.at += 1;
                Ok(Claim::Answer { id, cmp: self.cmp()?, value: self.value()? })
            }
            "commands" => {
                self.at += 1;
                match self.cmp()? {
                    Cmp::Le => Ok(Claim::Commands(self.int()?)),
                    Cmp::Eq | Cmp::Ne | Cmp::Lt | Cmp::Gt | Cmp::Ge | Cmp::Glob => {
                        self.slip("commands só aceita «<=»", "escreva «commands <= 3»")
                    }
                }
            }
            "error" if feedback => {
                self.at += 1;
                Ok(Claim::Error(self.cmp()?, self.value()?))
            }
            "after" if feedback => {
                self.at += 1;
                let attempts = self.int()?;
                if self.take_word("attempts") {
                    Ok(Claim::After(attempts))
                } else {
                    self.slip("esperava «attempts»", "escreva «after 3 attempts»")
                }
            }
            "lost" if feedback => self.lost(),
            "asked" if feedback => self.asked(),
            "then" => self.slip(
                "«then» está fora do lugar",
                "«then» é a primeira palavra de uma linha de check",
            ),
            "error" | "after" | "lost" | "asked" | "when" => self.slip(
                format!("«{word}» só vale em um bloco feedback"),
                "para um erro esperado, use ran \"…\" failing",
            ),
            "within" | "stable" | "keep" | "never" => self.slip(
                format!("«{word}» só vale no início de uma linha de check"),
                "tire a palavra daqui",
            ),
            "not" | "não" => self.slip("não existe negação", NEGATION),
            _ => self.object_claim(),
        }
    }

    fn lost(&mut self) -> Result<Claim, Slip> {
        self.at += 1;
        let loss = match self.peek() {
            Some(Token::Word(w)) if w == "quorum" => Loss::Quorum,
            Some(Token::Word(w)) if w == "leader" => Loss::Leader,
            Some(Token::Ref(r)) => Loss::Object(r.var.clone()),
            _ => match self.kind() {
                Some(kind) => Loss::Needed(kind),
                None => {
                    let help = "por exemplo «lost service»";
                    return self.slip("esperava quorum, leader, um objeto ou {variavel}", help);
                }
            },
        };
        self.at += 1;
        Ok(Claim::Lost(loss))
    }

    fn asked(&mut self) -> Result<Claim, Slip> {
        self.at += 1;
        let wanted = match (self.kind(), self.peek()) {
            (Some(kind), _) => Wanted::Kind(kind),
            (None, Some(Token::Text(text))) => Wanted::Line(text.clone()),
            (None, _) => {
                let help = "por exemplo «asked service»";
                return self.slip("esperava um objeto ou um texto entre aspas", help);
            }
        };
        self.at += 1;
        Ok(Claim::Asked(wanted))
    }

    /// The kind of object that the next word names.
    fn kind(&self) -> Option<Kind> {
        let word = self.peek_word()?;
        Kind::ALL.iter().find(|(name, _)| *name == word).map(|(_, kind)| *kind)
    }

    fn let_claim(&mut self) -> Result<Claim, Slip> {
        self.at += 1;
        let Some(var) = self.peek_word().map(str::to_owned) else {
            return self.slip("esperava o nome da variável", "");
        };
        self.at += 1;
        if self.peek() != Some(&Token::Equals) {
            return self.slip("esperava «=»", "let nome = service[…]");
        }
        self.at += 1;
        let object = self.object()?;
        let at_start = self.take_word("at");
        if at_start && !self.take_word("start") {
            return self.slip("esperava «start»", "");
        }
        Ok(Claim::Let { var, object, at_start })
    }

    fn ran(&mut self) -> Result<Claim, Slip> {
        self.at += 1;
        let glob = Value::Text(self.text("o comando entre aspas")?);
        let on = if self.take_word("on") { Some(self.place()?) } else { None };
        Ok(Claim::Ran { glob, on, failing: self.take_word("failing") })
    }

    fn place(&mut self) -> Result<Where, Slip> {
        let place = match self.peek() {
            Some(Token::Word(w)) => machine(w),
            Some(Token::Ref(r)) => Where::Ref(r.clone()),
            Some(_) | None => return self.slip("esperava uma máquina", "node1, manager, any…"),
        };
        self.at += 1;
        Ok(place)
    }

    fn http(&mut self) -> Result<Claim, Slip> {
        self.at += 1;
        let Some(method) = self.peek_word().filter(|word| !word.contains(':')).map(str::to_owned)
        else {
            return self.slip("esperava o método", "http GET node1:5000 == 200");
        };
        self.at += 1;
        let help = "escreva every:5000 ou node1:5000, sem http:// e sem caminho";
        let (at, port) = match (self.peek(), self.tokens.get(self.at + 1).map(|(_, t)| t)) {
            (Some(Token::Word(w)), _) => match w.rsplit_once(':') {
                Some((host, port)) => {
                    self.at += 1;
                    (machine(host), port)
                }
                None => return self.slip("falta a porta", help),
            },
            (Some(Token::Ref(r)), Some(Token::Word(w))) if w.starts_with(':') => {
                self.at += 2;
                (Where::Ref(r.clone()), w.trim_start_matches(':'))
            }
            _ => return self.slip("esperava MÁQUINA:PORTA", help),
        };
        let Ok(port) = port.parse() else {
            return self.slip(format!("«{port}» não é uma porta"), help);
        };
        let cmp = self.cmp()?;
        let status = if self.take_word("refused") {
            None
        } else {
            let help = "escreva um código, como 200, ou «refused»";
            Some(self.int().or_else(|_| self.slip("esperava o resultado da requisição", help))?)
        };
        Ok(Claim::Http { method, at, port, cmp, status })
    }

    fn object(&mut self) -> Result<Object, Slip> {
        let Some(kind) = self.kind() else {
            let word = self.peek_word().unwrap_or("");
            let kinds = Kind::ALL.map(|(word, _)| word);
            let help = match did_you_mean(word, kinds.into_iter().chain(OPENERS)) {
                _ if word == "docker" || word.starts_with("root@") => {
                    "um comando se confere com ran \"docker …\"".into()
                }
                _ if word == "step" || word == "done" => {
                    format!("escreva o texto depois de «{word}», na mesma linha")
                }
                none if none.is_empty() => meant_or_all(word, &kinds),
                meant => meant,
            };
            return Err((self.column(), "E102", format!("palavra desconhecida «{word}»"), help));
        };
        self.at += 1;
        let select = match self.peek() {
            _ if kind == Kind::Swarm => Select::All,
            Some(Token::Open) => Select::Where(self.selector(kind)?),
            Some(Token::Word(w)) if w == "exists" || w == "count" => Select::All,
            Some(Token::Word(_) | Token::Text(_) | Token::Ref(_)) => Select::Name(self.value()?),
            Some(_) | None => {
                return self.slip(
                    "esperava um nome ou [campo == valor]",
                    "escreva, por exemplo, «service web exists»",
                );
            }
        };
        Ok(Object { kind, select })
    }

    fn selector(&mut self, kind: Kind) -> Result<Vec<(String, Cmp, Value)>, Slip> {
        let mut conditions = Vec::new();
        loop {
            self.at += 1;
            let field = self.field(kind)?;
            conditions.push((field, self.cmp()?, self.value()?));
            match self.next() {
                Some(Token::Comma) => self.at -= 1,
                Some(Token::Close) => return Ok(conditions),
                Some(_) | None => {
                    self.at -= 1;
                    return self.slip(
                        "falta «]» ou uma vírgula",
                        "escreva task[service == web, node == node1]",
                    );
                }
            }
        }
    }

    fn field(&mut self, kind: Kind) -> Result<String, Slip> {
        let columns = || columns::names(kind).collect::<Vec<_>>().join(", ");
        let Some(field) = self.peek_word() else {
            let help = format!(
                "escreva «{} NOME exists» ou «{0} NOME CAMPO == valor»; há {}",
                kind.word(),
                columns()
            );
            return self.slip("esperava um campo", help);
        };
        let label = kind == Kind::Node && field.starts_with("label.");
        let path = field.starts_with('.');
        if path && !kind.is_inspected() {
            let help = format!("use uma coluna: {}", columns());
            return self.slip("caminhos de inspect não são verificados deste objeto", help);
        }
        if !path && !label && !columns::names(kind).any(|column| column == field) {
            let help = match did_you_mean(field, columns::names(kind).chain(["exists", "count"])) {
                _ if ["not", "não", "nao", "absent", "removed"].contains(&field) => {
                    NEGATION.into()
                }
                _ if ["exists", "count"].contains(&field) => format!(
                    "tire «every» da frente de \
                 «{field}»"
                ),
                _ if field.contains('.') => "um caminho de inspect começa com ponto, como \
                 .Spec.Name; o rótulo de um nó é label.NOME"
                    .into(),
                none if none.is_empty() => {
                    let has =
                        |row: &&(&str, Kind)| columns::names(row.1).any(|column| column == field);
                    let owner = Kind::ALL
                        .iter()
                        .find(has)
                        .map(|row| format!("«{field}» é coluna de «{}»; ", row.0));
                    format!("{}aqui há {}", owner.unwrap_or_default(), columns())
                }
                meant => meant,
            };
            let message = format!("«{}» não tem a coluna «{field}»", kind.word());
            return Err((self.column(), "E104", message, help));
        }
        self.at += 1;
        Ok(field.to_owned())
    }

    fn object_claim(&mut self) -> Result<Claim, Slip> {
        let every = self.take_word("every");
        let mut object = self.object()?;
        // In `every node status == ready` the word behind the kind is the field.
        if every && matches!((&object.select, self.peek()), (Select::Name(_), Some(Token::Cmp(_))))
        {
            object.select = Select::All;
            self.at -= 1;
        }
        if !every && self.take_word("exists") {
            return Ok(Claim::Exists(object));
        }
        if !every && self.take_word("count") {
            let cmp = self.cmp()?;
            return Ok(Claim::Count(object, cmp, self.int()?));
        }
        let field = self.field(object.kind)?;
        Ok(Claim::Field { every, object, field, cmp: self.cmp()?, value: self.value()? })
    }
}

fn machine(word: &str) -> Where {
    match word {
        "leader" => Where::Leader,
        "manager" => Where::Manager,
        "worker" => Where::Worker,
        "any" => Where::Any,
        "every" => Where::Every,
        name => Where::Machine(name.to_owned()),
    }
}
