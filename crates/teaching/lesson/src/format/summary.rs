//! Tells hints and solutions by the summary of their `<details>` element.

/// What the summary of a `<details>` calls its content.
pub struct Summary {
    /// In any of the three languages.
    pub names_solution: bool,
    /// A summary can name both.
    pub names_hint: bool,
}

impl Summary {
    /// Reads the words of a summary.
    #[must_use]
    pub fn of(summary: &str) -> Self {
        let summary = summary.to_lowercase();
        let has =
            |names: &[&str]| summary.split([' ', ':', '<', '>']).any(|it| names.contains(&it));
        Self {
            names_solution: has(&["solução", "solucao", "solution", "solución"]),
            names_hint: has(&["dica", "hint", "pista"]),
        }
    }

    /// Hints are the only folded sections that students of a homework get.
    #[must_use]
    pub const fn is_hint(&self) -> bool {
        self.names_hint && !self.names_solution
    }
}
