//! The lines of a crontab, as Debian's cron 3.0 reads them.

use os::date::Civil;
use std::collections::BTreeMap;

/// A command with all that cron gives it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub user: String,
    pub command: String,
    /// What follows the command's first bare `%`.
    pub input: String,
    pub vars: BTreeMap<String, String>,
}

/// The jobs of a table.
pub(crate) type Jobs = Vec<(Schedule, Job)>;

/// When a job runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schedule {
    Boot,
    /// The minute, the hour, the day of the month, the month and the day of the week.
    Times([Field; 5]),
}

/// The values that a field allows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Field {
    bits: u64,
    is_star: bool,
}

/// Why a table is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mistake {
    /// cron numbers a line by the line ends that it has read when it gives up.
    Bad {
        line: usize,
        part: &'static str,
    },
    NoLastNewline,
}

/// The name of a field, its first and last value, and the names of its values.
struct Range(&'static str, usize, usize, &'static [&'static str]);

const MONTHS: &[&str] =
    &["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const RANGES: [Range; 5] = [
    Range("minute", 0, 59, &[]),
    Range("hour", 0, 23, &[]),
    Range("day-of-month", 1, 31, &[]),
    Range("month", 1, 12, MONTHS),
    Range("day-of-week", 0, 7, &["sun", "mon", "tue", "wed", "thu", "fri", "sat"]),
];

impl Field {
    fn read(text: &str, &Range(_, least, most, names): &Range) -> Option<Self> {
        let value = |word: &str| {
            let named = names.iter().position(|name| name.eq_ignore_ascii_case(word));
            let value = named.map(|place| least + place).or_else(|| word.parse().ok());
            value.filter(|it| (least..=most).contains(it))
        };
        let mut bits = 0;
        for item in text.split(',') {
            let (span, step) = item.split_once('/').unwrap_or((item, "1"));
            let (first, last) = match span.split_once('-') {
                Some((first, last)) => (value(first)?, value(last)?),
                None if span == "*" => (least, most),
                // A single value takes no step.
                None => (value(item)?, value(item)?),
            };
            let step = step.parse().ok().filter(|step| *step > 0)?;
            (first..=last).step_by(step).for_each(|it| bits |= 1 << it);
        }
        Some(Self { bits, is_star: text.starts_with('*') })
    }

    const fn has(self, value: u64) -> bool {
        self.bits >> value & 1 == 1
    }
}

impl Schedule {
    /// Takes a schedule from the start of a line. The error names the bad part.
    fn take(line: &mut &str) -> Result<Self, &'static str> {
        if line.starts_with('@') {
            return Self::take(&mut match take_word(line) {
                "@reboot" => return Ok(Self::Boot),
                "@hourly" => "0 * * * *",
                "@daily" | "@midnight" => "0 0 * * *",
                "@weekly" => "0 0 * * 0",
                "@monthly" => "0 0 1 * *",
                "@yearly" | "@annually" => "0 0 1 1 *",
                _ => return Err("time specifier"),
            });
        }
        let mut fields = [Field::default(); 5];
        for (field, range) in fields.iter_mut().zip(&RANGES) {
            *field = Field::read(take_word(line), range).ok_or(range.0)?;
        }
        Ok(Self::Times(fields))
    }

    pub fn is_due(self, at: &Civil) -> bool {
        self.has_date(at.month.into(), at.day.into(), at.weekday.into())
            && self.has_time(at.hour, at.minute)
    }

    pub(super) fn has_date(self, month: u64, day: u64, weekday: u64) -> bool {
        let Self::Times([_, _, days, months, weekdays]) = self else { return false };
        // Sunday is both 0 and 7.
        let fits = [days.has(day), weekdays.has(weekday) || weekdays.has(weekday + 7)];
        // If both kinds of day are restricted, either one is enough.
        let is_day =
            if days.is_star || weekdays.is_star { fits == [true; 2] } else { fits != [false; 2] };
        is_day && months.has(month)
    }

    pub(super) fn has_time(self, hour: u64, minute: u64) -> bool {
        let Self::Times([minutes, hours, ..]) = self else { return false };
        minutes.has(minute) && hours.has(hour)
    }
}

fn take_word<'t>(line: &mut &'t str) -> &'t str {
    let (word, rest) = line.split_once([' ', '\t']).unwrap_or((line, ""));
    *line = rest.trim_start_matches([' ', '\t']);
    word
}

/// Reads a table. Without an `owner`, each line names its user.
pub(super) fn read(
    text: &str,
    owner: Option<&str>,
    is_user: &dyn Fn(&str) -> bool,
) -> Result<Jobs, Mistake> {
    let (mut jobs, mut vars) = (Vec::new(), BTreeMap::new());
    for (number, line) in text.split_inclusive('\n').map(str::trim_start).enumerate() {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let line = line.strip_suffix('\n').ok_or(Mistake::NoLastNewline)?;
        if let Some((name, value)) = line.split_once('=')
            && !name.trim_end().contains([' ', '\t'])
        {
            vars.insert(name.trim_end().into(), value.trim().trim_matches(['"', '\'']).into());
            continue;
        }
        let mut rest = line;
        let schedule = Schedule::take(&mut rest).map_err(|part| {
            let last = line.rsplit([' ', '\t']).next().unwrap_or_default();
            let is_at_end = rest.is_empty() && !last.contains(['/', '.']);
            Mistake::Bad { line: number + usize::from(is_at_end), part }
        })?;
        let user = owner.unwrap_or_else(|| take_word(&mut rest));
        if !is_user(user) {
            return Err(Mistake::Bad { line: number, part: "username" });
        }
        let parts: Vec<_> = rest.split("\\%").map(|part| part.replace('%', "\n")).collect();
        let whole = parts.join("%") + "\n";
        let (command, input) = whole.split_once('\n').unwrap_or_default();
        let job = Job {
            user: user.into(),
            command: command.into(),
            input: input.into(),
            vars: vars.clone(),
        };
        jobs.push((schedule, job));
    }
    Ok(jobs)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The lab begins at noon on Thursday, 1 January.
    fn runs_in_ten_days(times: &str) -> usize {
        let schedule = read(&format!("{times} true\n"), Some("root"), &|_| true).unwrap()[0].0;
        let minutes = (1..=14_400).map(|it| Civil::at(api::Timestamp(it * 60_000_000)));
        minutes.filter(|at| schedule.is_due(at)).count()
    }

    #[test]
    fn a_schedule_is_due_at_its_minutes_and_at_no_other() {
        for (times, runs) in [
            ("0 3 * * *", 10),
            ("* 3 * * *", 600),
            ("*/15 1-5/2,23 * * *", 160),
            ("0 3 * * MON-fri", 6),
            ("0 3 * * 7", 2),
            ("0 3 2 * sun", 3),
            ("0 3 */2 * sun", 1),
            ("0 3 * feb *", 0),
            ("5-1 * * * *", 0),
            ("@daily", 10),
            ("@reboot", 0),
        ] {
            assert_eq!(runs_in_ten_days(times), runs, "{times}");
        }
    }

    /// The real `crontab -n` gave these answers.
    #[test]
    fn a_bad_line_is_named_as_crontab_names_it() {
        for (text, line, part) in [
            ("# c\n\n61 * * * * x\n", 2, "minute"),
            ("5/2 * * * * x\n", 0, "minute"),
            ("*/0 * * * * x\n", 0, "minute"),
            ("0 3 *\n", 1, "month"),
            ("* * * * x\n", 1, "day-of-week"),
            ("0 3 * * /root/a.sh\n", 0, "day-of-week"),
            ("* * * * sunday x\n", 0, "day-of-week"),
            ("@foo x\n", 0, "time specifier"),
        ] {
            assert_eq!(
                read(text, Some("root"), &|_| true),
                Err(Mistake::Bad { line, part }),
                "{text}"
            );
        }
        assert_eq!(read("* * * * * x", Some("root"), &|_| true), Err(Mistake::NoLastNewline));
    }
}
