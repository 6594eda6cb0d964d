//! What the prose around a block says: its language, where the commands are typed, and whether
//! they are meant to fail. Word lists have Portuguese, English and Spanish, without accents.

use lesson::checks::eval::bare;
use locale::Language;

/// Frequent words that only one of the languages has.
const FREQUENT: [(Language, &str); 3] = [
    (Language::Portuguese, "um|uma|em|na|nao|voce|os|ao|seu|isso|esse|agora|arquivo|servico|crie"),
    (Language::English, "the|and|of|is|you|to|with|this|that|on|it|now|your"),
    (Language::Spanish, "el|la|los|las|una|un|en|del|con|y|ahora|archivo|servicio|nodo"),
];

const PREPOSITIONS: &str = "em|no|na|nos|nas|num|numa|ao|on|in|from|at|into|en|al|desde";
/// After these verbs, "to" names a place too.
const MOVES: &str = "va|volte|retorne|mude|go|back|switch|return|connect|ssh|ve|vuelve|cambia";
const FILLERS: &str = "o|a|os|as|um|uma|seu|sua|de|do|da|dos|das|the|an|one|of|your|el|la|los|las|\
                       un|una|uno|del|tu|terminal|swarm|dois|two|both";
const MACHINES: &str = "no|node|nodo|maquina|machine|instancia|instance|servidor|server|host|vm";
const MANAGERS: &str = "gerente|manager|gestor|master|lider|leader";
const WORKERS: &str = "trabalhador|trabalhadora|worker|trabajador";
const OTHERS: &str =
    "outro|outra|other|another|otro|otra|demai|dema|remaining|additional|adicional";
const EVERY: &str = "todo|toda|cada|all|each|every|both";

const FAILURES: &str = "erro|error|falha|falhar|falhou|fail|fails|failed|falla|fallar|fallara|\
                        recusa|refuses|rechaza|nao funciona|not funciona|not work|t work";
/// With these words a failure is only possible, is denied, or is not the command's.
const DOUBTS: &str = "se|caso|quando|pode|sem|nenhum|evitar|nao da|if|when|may|might|without|avoid|\
                      not error|not fail|si|cuando|puede|sin|ningun|tarefa|task|tarea|replica";
/// With these words a sentence speaks of the next command.
const FORECASTS: &str = "vai|tente|seguinte|abaixo|tambem|will|try|following|below|also|va a|\
                         fallara|intenta|prueba|siguiente|tambien";
const REPEATS: &str = "repita|faca isso|o mesmo|repeat|do this|do that|the same|repite|haz esto|\
                       lo mismo";

/// So many sentences before or after a block may speak of it.
const NEARBY: usize = 3;

/// Machines that the prose describes without their names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Group {
    Managers,
    Workers,
    Others,
    All,
}

/// Where the prose sends the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Target {
    /// Machines, by the author's names.
    Hosts(Vec<String>),
    One(Group),
    Each(Group),
}

/// What the prose says about one block.
#[derive(Debug, Default)]
pub(super) struct Cues {
    pub(super) target: Option<Target>,
    /// Where the reader is told afterwards to do the same.
    pub(super) repeat: Option<Target>,
    /// The block's last command is meant to fail.
    pub(super) fails: bool,
}

/// The prose on both sides of a block.
pub(super) struct Surroundings<'a> {
    pub(super) before: &'a str,
    pub(super) after: &'a str,
    pub(super) language: Language,
    /// The names of the lab's machines and of the author's.
    pub(super) hosts: Vec<String>,
    /// The command before has failed, so the prose may still speak of that error.
    pub(super) follows_failure: bool,
}

#[derive(Default)]
struct Sentence {
    words: Vec<String>,
    /// It ends with a colon, and so introduces the next block.
    introduces: bool,
}

/// The language of a page's prose, if it has any.
pub(super) fn language(prose: &str) -> Option<Language> {
    let words = sentences(prose, Language::Portuguese).into_iter().flat_map(|one| one.words);
    let words = Vec::from_iter(words);
    let count = |list| words.iter().filter(|word| is_in(list, word)).count();
    let counts = FREQUENT.map(|(language, list)| (count(list), language));
    let (count, language) = counts.into_iter().max_by_key(|(count, _)| *count)?;
    (count > 0).then_some(language)
}

impl Surroundings<'_> {
    pub(super) fn cues(&self) -> Cues {
        let mut before = sentences(self.before, self.language);
        before.retain(|sentence| sentence.introduces || !sentence.has(REPEATS));
        let mut after = sentences(self.after, self.language);
        // The title of the next tab begins another subject.
        let title = after.iter().position(|sentence| self.title(sentence).is_some());
        after.truncate(title.unwrap_or(NEARBY).min(NEARBY));

        let is_announced = before.last().is_some_and(|last| {
            last.tells_failure() && (!self.follows_failure || last.has(FORECASTS))
        });
        let is_reported =
            after.iter().any(|one| one.tells_failure() && !(one.introduces && one.has(FORECASTS)));
        let repeat = after.iter().find(|one| one.has(REPEATS) && !one.introduces);
        Cues {
            target: self.target(&before),
            repeat: repeat.and_then(|sentence| self.place(sentence)),
            fails: is_announced || is_reported,
        }
    }

    fn target(&self, before: &[Sentence]) -> Option<Target> {
        // "For example:" only leads from the instruction to its block.
        let is_lead = |it: &&Sentence| {
            it.introduces
                && it.words.len() <= 2
                && self.title(it).is_none()
                && self.place(it).is_none()
        };
        for (distance, sentence) in before.iter().rev().skip_while(is_lead).enumerate() {
            let place = self.place(sentence).filter(|_| distance < NEARBY);
            match self.title(sentence).or(place) {
                // Further up, "on every node" describes the swarm and asks for nothing.
                Some(Target::Each(_)) if distance > 0 => {}
                None => {}
                found @ Some(_) => return found,
            }
        }
        None
    }

    /// A sentence that only names machines, such as the title of a tab.
    fn title(&self, sentence: &Sentence) -> Option<Target> {
        let (target, length) = self.phrase(&sentence.words)?;
        (length == sentence.words.len()).then_some(target)
    }

    /// The first machines behind a preposition: "add a worker" names no place.
    fn place(&self, sentence: &Sentence) -> Option<Target> {
        let mut previous = "";
        for (at, word) in sentence.words.iter().enumerate() {
            let moves = is_in(MOVES, previous) && is_in("para|to|a", word);
            if (moves || is_in(PREPOSITIONS, word))
                && let Some((target, _)) = self.phrase(sentence.words.get(at + 1..)?)
            {
                return Some(target);
            }
            previous = word;
        }
        None
    }

    /// The machines that these words begin with, and the number of words that name them.
    fn phrase(&self, words: &[String]) -> Option<(Target, usize)> {
        let (mut hosts, mut group) = (Vec::new(), None);
        let (mut has_noun, mut is_plural, mut is_single) = (false, false, false);
        let mut length = 0;
        for word in words {
            if let Some(host) = self.host(word) {
                hosts.push(host);
            } else if let Some(role) = role(word) {
                (group, has_noun) = (Some(role), true);
                is_plural |= word.ends_with('s');
            } else if is_noun(MACHINES, word) {
                has_noun = true;
                is_plural |= word.ends_with('s');
            } else if is_noun(OTHERS, word) {
                group = group.filter(|group| *group != Group::All).or(Some(Group::Others));
            } else if is_noun(EVERY, word) {
                (group, is_plural) = (group.or(Some(Group::All)), true);
            } else if is_in(FILLERS, word) {
                is_single |= is_in("um|uma|one|uno|una", word);
            } else if hosts.is_empty() || !is_in("e|and|y", word) {
                break;
            }
            length += 1;
        }
        if !hosts.is_empty() {
            return Some((Target::Hosts(hosts), length));
        }
        let group = group.filter(|_| has_noun)?;
        Some((
            if is_plural && !is_single { Target::Each(group) } else { Target::One(group) },
            length,
        ))
    }

    /// A known name, or a numbered one such as `worker-2` and "máquina 3".
    fn host(&self, word: &str) -> Option<String> {
        if self.hosts.iter().any(|host| host == word) {
            return Some(word.to_owned());
        }
        let (stem, number) = word.split_at(word.find(|c: char| c.is_ascii_digit())?);
        let (stem, number) = (stem.trim_end_matches('-'), number.parse::<u8>().ok()?);
        match role(stem) {
            Some(Group::Workers) => Some(format!("worker{number}")),
            Some(_) => Some(format!("manager{number}")),
            None => is_in(MACHINES, stem).then(|| format!("node{number}")),
        }
    }
}

impl Sentence {
    fn has(&self, phrases: &str) -> bool {
        let text = format!(" {} ", self.words.join(" "));
        phrases.split('|').any(|phrase| text.contains(&format!(" {phrase} ")))
    }

    fn tells_failure(&self) -> bool {
        self.has(FAILURES) && !self.has(DOUBTS)
    }

    fn push(&mut self, word: &str, language: Language) {
        let is_number = word.parse::<u8>().is_ok();
        let is_portuguese = language == Language::Portuguese;
        match self.words.last_mut() {
            Some(last) if is_number && (is_in(MACHINES, last) || role(last).is_some()) => {
                last.push_str(word);
            }
            // Only in Portuguese is "no" a preposition and "se" a condition.
            _ if word == "no" && !is_portuguese => self.words.push("not".to_owned()),
            _ if word.is_empty() || word == "se" && !is_portuguese => {}
            _ => self.words.push(word.to_owned()),
        }
    }
}

fn is_in(list: &str, word: &str) -> bool {
    list.split('|').any(|known| known == word)
}

/// Like [`is_in`], for the plural too.
fn is_noun(list: &str, word: &str) -> bool {
    list.split('|').any(|noun| matches!(word.strip_prefix(noun), Some("" | "s" | "es")))
}

fn role(word: &str) -> Option<Group> {
    if is_noun(MANAGERS, word) {
        return Some(Group::Managers);
    }
    is_noun(WORKERS, word).then_some(Group::Workers)
}

/// The sentences of Markdown, without its blocks and the addresses of its links.
fn sentences(markdown: &str, language: Language) -> Vec<Sentence> {
    let (mut all, mut open) = (Vec::new(), Sentence::default());
    let outside_blocks = markdown.split("```").step_by(2);
    for line in outside_blocks.flat_map(str::lines) {
        if !line.trim_start().starts_with(char::is_alphabetic) {
            all.push(std::mem::take(&mut open));
        }
        for token in line.split_whitespace() {
            let text = bare(token.split("](").next().unwrap_or(token)).to_lowercase();
            for word in text.split(|c: char| !c.is_alphanumeric() && c != '-') {
                open.push(word, language);
            }
            open.introduces = token.trim_end_matches('*').ends_with(':');
            if token.ends_with(['.', '!', '?']) {
                all.push(std::mem::take(&mut open));
            }
        }
    }
    all.push(open);
    all.retain(|sentence| !sentence.words.is_empty());
    all
}
