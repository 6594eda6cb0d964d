//! Our course as pages for people and for search engines: the laboratory's document with an
//! article in it. `web/article.js` decides when the lab takes the article's place.
//!
//! A lesson's article has the introduction, and each step's text and questions. An incident's has
//! the symptom, and an error's the introduction. That of an exam or of a lesson with a time limit
//! has only the title and the machines. No lesson is played for it, so a name that only a running
//! lab knows appears as `…`. The built simulator writes the articles under node, so a development
//! page has none.

use super::article::Article;
use super::html::escaped;
use course::pages::{INDEX, PREVIEW, SITEMAP, marked, name};
use lesson::format::attached::attach;
use lesson::format::course::our_file;
use lesson::{Course, Lesson};
use locale::{Language, say};

/// The names and texts of all pages in all languages, and of their sitemap.
///
/// `shell` is the laboratory's document. `address` is that of its folder with the last slash, or
/// empty if it is not known. `figure` reads a file beside the lessons.
///
/// # Errors
/// When a lesson is missing, or the document lacks an element that a page builds on.
pub fn pages(
    shell: &str,
    address: &str,
    figure: &dyn Fn(&str) -> Option<Vec<u8>>,
) -> Result<Vec<(String, String)>, String> {
    let reader = Language::reader();
    let files = in_each_language(shell, &escaped(address), figure);
    reader.choose();
    files
}

/// Like [`pages`], but it leaves the reader's language changed.
fn in_each_language(
    shell: &str,
    address: &str,
    figure: &dyn Fn(&str) -> Option<Vec<u8>>,
) -> Result<Vec<(String, String)>, String> {
    let (mut files, mut urls) = (Vec::new(), String::new());
    for &language in Language::ALL {
        language.choose();
        let mut add = |file: Option<&str>, languages: &[Language], article: &Article| {
            let page = Page { file, language, languages, article, address };
            urls += &format!("<url><loc>{}</loc></url>\n", page.url(language));
            page.within(shell).map(|text| files.push((page.name(language), text)))
        };
        let mut lessons = Vec::new();
        for listed in course::listed().iter().filter(|it| it.languages.contains(&language)) {
            let file = listed.file.as_str();
            let text = our_file(file, language).ok_or_else(|| format!("{file} is missing"))?;
            let article = Article::of(file, &Lesson::read(file, &attach(text, figure, &[])).0);
            add(Some(file), &listed.languages, &article)?;
            lessons.push((file, article));
        }
        add(None, Language::ALL, &Article::contents(language, &lessons))?;
    }
    let sitemap = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
    );
    files.push((SITEMAP.to_owned(), sitemap));
    Ok(files)
}

/// One page in one language.
struct Page<'p> {
    /// The lesson's file. The table of contents has none.
    file: Option<&'p str>,
    language: Language,
    /// All languages that have this page.
    languages: &'p [Language],
    article: &'p Article,
    address: &'p str,
}

impl Page<'_> {
    fn name(&self, language: Language) -> String {
        self.file.map_or_else(|| language.file(INDEX), |file| name(file, language))
    }

    fn url(&self, language: Language) -> String {
        let folder = if self.address.is_empty() { "./" } else { self.address };
        let name = self.name(language);
        [folder, if name == INDEX { "" } else { &name }].concat()
    }

    /// The laboratory's document with this page in it.
    fn within(&self, shell: &str) -> Result<String, String> {
        let mut page = shell.to_owned();
        let mut put = |before: &str, new: &str, after: &str| {
            let lacking = || format!("the document has no `{before}…{after}`");
            let start = page.find(before).ok_or_else(lacking)? + before.len();
            let length = page[start..].find(after).ok_or_else(lacking)?;
            page.replace_range(start..start + length, new);
            Ok::<(), String>(())
        };
        // The laboratory's own document serves every language, and a teacher's course too.
        if self.name(self.language) != INDEX {
            put(" lang=\"", self.language.tag(), "\"")?;
            put("<title>", &(escaped(&self.article.title) + " – Enxame"), "</title>")?;
            put("name=\"description\" content=\"", &escaped(&self.article.description), "\"")?;
        }
        put("</title>", &marked(&self.head()), "")?;
        put("<body>", &marked(&self.body()), "")?;
        Ok(page)
    }

    /// What search engines and the previews of chats read.
    fn head(&self) -> String {
        let own = self.url(self.language);
        let mut out = format!("\n<link rel=\"canonical\" href=\"{own}\">\n");
        for &language in self.languages {
            let (tag, url) = (language.short(), self.url(language));
            out += &format!("<link rel=\"alternate\" hreflang=\"{tag}\" href=\"{url}\">\n");
        }
        for (property, content) in [
            ("type", if self.file.is_some() { "article" } else { "website" }),
            ("site_name", "Enxame"),
            ("title", &escaped(&self.article.title)),
            ("description", &escaped(&self.article.description)),
            ("url", &own),
            ("image", &[self.address, PREVIEW].concat()),
        ] {
            out += &format!("<meta property=\"og:{property}\" content=\"{content}\">\n");
        }
        out + "<meta name=\"twitter:card\" content=\"summary_large_image\">"
    }

    /// The article, between the ways to other pages and the way into the lab.
    fn body(&self) -> String {
        let link = |language: &Language| {
            let (page, tag, name) = (self.name(*language), language.tag(), language.name());
            format!("<a href=\"{page}\" lang=\"{tag}\">{name}</a>\n")
        };
        let others = self.languages.iter().filter(|it| **it != self.language);
        format!(
            "\n<div class=\"article{kind}\">\n<nav>\n\
             <a class=\"brand grow\" href=\"{index}?tela=curso&amp;lang={lang}\">\
             Enxame · {course}</a>\n{languages}</nav>\n\
             <main class=\"prose\">\n{text}</main>\n\
             <footer>{button}<p role=\"status\"></p><noscript>{no_script}</noscript></footer>\n\
             </div>",
            kind = if self.file.is_some() { "" } else { " contents" },
            index = self.language.file(INDEX),
            lang = self.language.short(),
            course = escaped(&Course::ours(self.language).title),
            languages = others.map(link).collect::<String>(),
            text = self.article.html,
            button = self.file.map(|file| self.button(file)).unwrap_or_default(),
            no_script = escaped(&say!("paper.page.no-script")),
        )
    }

    /// The button is a link, so that it works before any script has come.
    fn button(&self, file: &str) -> String {
        let (when, label) = match course::is_error(file) {
            true => ("asked", say!("paper.page.open-error")),
            false => ("ready", say!("paper.page.open")),
        };
        format!(
            "<a class=\"btn p\" data-wake=\"{when}\" rel=\"nofollow\" \
             href=\"./?licao={}&amp;lang={}\">{}</a>",
            file.trim_end_matches(".md"),
            self.language.short(),
            escaped(&label)
        )
    }
}
