//! The user's location in the page. The URL, the history and every link to the page are formatted from a [`Route`].
//!
//! Values stay text: the feature that uses a value validates it, so that its error can quote it. Unknown parameters
//! are kept, because they may belong to the *host*: the site or course platform that serves or embeds the page.

use crate::document::input::single_run;
use crate::lesson::LessonStart;
use crate::scenario::{ChosenEnding, POSITION_MAX};

/// The parameters that restore the view of a run.
pub const VIEW_PARAMETERS: [&str; 6] = ["view", "tab", "list", "spacing", "select", "step"];
/// The parameter that opens *Why?*. It is part of the view too.
pub const WHY: &str = "why";
/// The parameter that shows the run as one node sees it.
pub const NODE: &str = "node";
/// The parameter with the node whose tasks the *Executor* panel lists.
pub const TASKS: &str = "tasks";
/// The parameter that opens a lesson's chapter partway, at a [beat](crate::lesson::beat::Beat) or at its follow-up
/// question.
pub const BEAT: &str = "beat";
/// The parameter that sets the ending of the question in the fragment. The page reads it, but writes the ending into the
/// fragment itself.
const UNTIL: &str = "until";
/// The parameter that shows a second run beside the first: [`COMPARED_PROTOCOL`], or the link of another run. No run may
/// reach the host, so such a link follows the fragment.
pub const COMPARE: &str = "compare";
pub const COMPARED_PROTOCOL: &str = "protocol";
/// The value of [`COMPARE`] in the query if the run follows the fragment. It reveals a link that was cut before that run.
const COMPARED_FRAGMENT: &str = "fragment";
/// What stands for a fragment that was cut off entirely. It fails the checksum like any other incomplete link.
const MISSING_FRAGMENT: &str = "1.";
/// The parameters with the names of two compared branches. The user may have typed those, so they follow the fragment,
/// which no server sees.
pub const SIDE_NAMES: [&str; 2] = ["left", "right"];
/// The parameter that opens one of the [`PANEL_NAMES`] beside the run. `disks-2` also selects a node.
pub const PANEL: &str = "panel";
pub const PANEL_NAMES: [&str; 5] = ["network", "disks", "membership", "branches", "next-leader"];

/// The parameters of *Change a rule*.
const CHANGE_PARAMETERS: [&str; 3] = ["change", "quorum", "verdict"];

/// A view that covers the run, and has an entry in the browser's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    Lessons,
    WhatIf,
    CheckLogs,
    LogReport,
    LogReplay,
    Help,
    StateEditor,
    /// The first screen of a first visit.
    Welcome,
    /// The summary after the last lesson of the learning path.
    PathEnd,
}

impl Screen {
    /// Each screen with its name in the URL, in the order of the variants.
    pub const ALL: [(Self, &str); 9] = [
        (Self::Lessons, "lessons"),
        (Self::WhatIf, "what-if"),
        (Self::CheckLogs, "logs"),
        (Self::LogReport, "log-report"),
        (Self::LogReplay, "log-replay"),
        (Self::Help, "help"),
        (Self::StateEditor, "state-editor"),
        (Self::Welcome, "welcome"),
        (Self::PathEnd, "path-end"),
    ];

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|(_, url_name)| *url_name == name).map(|(screen, _)| screen)
    }
}

/// Query parameters, in order. A flag has an empty value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parameters(Vec<(String, String)>);

impl Parameters {
    fn parse(text: &str) -> Self {
        Self(form_urlencoded::parse(text.as_bytes()).into_owned().collect())
    }

    fn encode(&self) -> String {
        let mut text = form_urlencoded::Serializer::new(String::new());
        for (name, value) in &self.0 {
            if value.is_empty() && !name.is_empty() {
                text.append_key_only(name)
            } else {
                text.append_pair(name, value)
            };
        }
        text.finish()
    }

    pub fn get(&self, name: &str) -> Option<String> {
        self.0.iter().find(|(key, _)| key == name).map(|(_, value)| value.clone())
    }

    pub fn take(&mut self, name: &str) -> Option<String> {
        self.get(name).inspect(|_| self.0.retain(|(key, _)| key != name))
    }

    /// Removes a parameter only if it has this value, and returns whether it did.
    fn take_if_eq(&mut self, name: &str, value: &str) -> bool {
        self.get(name).as_deref() == Some(value) && self.take(name).is_some()
    }

    /// Removes and returns the parameters whose names a host may use too, if their values are ours.
    fn take_panel_and_comparison(&mut self) -> Vec<(String, String)> {
        let is_ours = |(name, value): &mut (String, String)| match name.as_str() {
            PANEL => PANEL_NAMES.contains(&value.as_str()) || value.starts_with("disks-"),
            COMPARE => [COMPARED_PROTOCOL, COMPARED_FRAGMENT].contains(&value.as_str()) || is_encoded_content(value),
            _ => false,
        };
        self.0.extract_if(.., is_ours).collect()
    }

    /// Sets or removes a parameter.
    pub fn set(&mut self, name: &str, value: Option<impl ToString>) {
        self.take(name);
        self.0.extend(value.map(|value| (name.to_owned(), value.to_string())));
    }

    fn take_all(&mut self, names: impl IntoIterator<Item = &'static str>) -> Self {
        names.into_iter().filter_map(|name| Some((name, self.take(name)?))).collect()
    }
}

impl<'a, T: ToString> FromIterator<(&'a str, T)> for Parameters {
    fn from_iter<I: IntoIterator<Item = (&'a str, T)>>(pairs: I) -> Self {
        Self(pairs.into_iter().map(|(name, value)| (name.to_owned(), value.to_string())).collect())
    }
}

/// The content that a route opens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Subject {
    /// The run or the document in the fragment, or else the user's own run.
    #[default]
    Sandbox,
    /// The run in the fragment, with a goal to reach.
    Goal(String),
    /// An election that the user steps through by hand: the one in the fragment, or else a new one.
    Election,
    Lesson(LessonLink),
    /// A problem or a worksheet, with the parameters in [`PRACTICE_PARAMETERS`].
    Practice(Parameters),
    /// `code` is the encoded assignment, or empty for *Create an assignment*.
    Assignment {
        code: String,
        title: String,
        /// Whether to open the lecturer's page, which collects the students' results.
        collects_results: bool,
    },
}

pub const PRACTICE_PARAMETERS: [&str; 4] = ["practice", "seed", "worksheet", "key"];

/// The chapter and the variant count from 1. Without a chapter, the lesson continues where it was left.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonLink {
    pub name: String,
    pub chapter: Option<String>,
    pub variant: Option<String>,
    pub hides_answers: bool,
}

impl LessonLink {
    /// `None` if the chapter or the variant is not a positive number.
    pub fn start(&self) -> Option<LessonStart> {
        let parse_index =
            |text: &Option<String>| text.as_ref().map_or(Some(0), |text| text.parse::<usize>().ok()?.checked_sub(1));
        Some(LessonStart {
            chapter: parse_index(&self.chapter)?,
            variant: parse_index(&self.variant)?,
            has_class: self.hides_answers,
        })
    }
}

impl Subject {
    pub const NEW_ASSIGNMENT: Self =
        Self::Assignment { code: String::new(), title: String::new(), collects_results: false };

    pub fn chapter(name: &str, start: LessonStart) -> Self {
        Self::Lesson(LessonLink {
            name: name.to_owned(),
            chapter: Some((start.chapter + 1).to_string()),
            variant: (start.variant > 0).then(|| (start.variant + 1).to_string()),
            hides_answers: start.has_class,
        })
    }

    /// Whether it opens on the *Practice* screen, which shows no run.
    pub const fn is_practice(&self) -> bool {
        matches!(self, Self::Practice(_) | Self::Assignment { .. })
    }

    /// Removes its parameters from a query. A run in the fragment takes precedence over practice.
    fn take_from_query(query: &mut Parameters, fragment: &str) -> Self {
        let (goal, lesson) = (query.take("goal"), query.take("lesson"));
        let problem = query.get("practice").map(|_| Self::Practice(query.take_all(PRACTICE_PARAMETERS)));
        let assignment = query.take("assignment").map(|code| Self::Assignment {
            code,
            title: query.take("title").unwrap_or_default(),
            collects_results: query.take("collect").is_some(),
        });
        let lesson = lesson.map(|name| {
            let (chapter, variant) = (query.take("chapter"), query.take("variant"));
            Self::Lesson(LessonLink { name, chapter, variant, hides_answers: query.take_if_eq("answers", "off") })
        });
        let practice = assignment.or(problem).filter(|_| !is_encoded_content(fragment));
        // With a value, the parameter belongs to the host.
        let is_election = query.take_if_eq("election", "");
        let goal = goal.filter(|_| !fragment.is_empty()).map(Self::Goal);
        practice.or(lesson).or(goal).or(is_election.then_some(Self::Election)).unwrap_or_default()
    }

    /// Adds its parameters to a query, in place of any that would be mistaken for them.
    fn add_to_query(&self, query: &mut Parameters) {
        match self {
            Self::Sandbox => {}
            Self::Election => query.set("election", Some("")),
            Self::Goal(name) => query.set("goal", Some(name)),
            Self::Lesson(LessonLink { name, chapter, variant, hides_answers }) => {
                query.set("lesson", Some(name));
                query.set("chapter", chapter.as_ref());
                query.set("variant", variant.as_ref());
                if *hides_answers {
                    query.set("answers", Some("off"));
                }
            }
            Self::Practice(parameters) => {
                PRACTICE_PARAMETERS.into_iter().for_each(|name| query.set(name, parameters.get(name)));
            }
            Self::Assignment { code, title, collects_results } => {
                // The code follows the title, so that a truncated link fails the checksum.
                query.set("title", Some(title).filter(|title| !title.is_empty()));
                query.set("assignment", Some(code));
                query.set("collect", collects_results.then_some(""));
            }
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    pub subject: Subject,
    /// The link of a run or a document, without `#`.
    pub fragment: String,
    pub screen: Option<Screen>,
    /// The settings of an experiment on the run in the fragment, as JSON. It implies [`Screen::WhatIf`].
    pub experiment: Option<String>,
    /// The parameters of *Change a rule*. On any screen but [`Screen::WhatIf`], they stay in `other_parameters`.
    pub rule_change: Parameters,
    /// How the run is displayed: [`VIEW_PARAMETERS`], [`WHY`], [`NODE`], [`TASKS`], [`BEAT`], [`PANEL`], [`COMPARE`]
    /// and [`SIDE_NAMES`].
    pub view: Parameters,
    /// The visitor's `lang`, `projector` and `embed`, and all unknown parameters, which may belong to the host.
    pub other_parameters: Parameters,
}

/// What precedes the query in a URL. A document from `srcdoc`, a blob or a data URL can change only its fragment, so
/// its query is kept there. The loader of the single-file edition has the same rule.
pub fn query_prefix(url: &str) -> &'static str {
    if ["about:", "blob:", "data:"].iter().any(|scheme| url.starts_with(scheme)) { "#?" } else { "?" }
}

/// Whether a fragment starts like an encoded run or document: with a version number and a dot, as in `1.`.
fn is_encoded_content(fragment: &str) -> bool {
    let after_version = fragment.trim_start_matches(|letter: char| letter.is_ascii_digit());
    after_version.len() < fragment.len() && [".", "%2E", "%2e"].iter().any(|dot| after_version.starts_with(dot))
}

impl Route {
    /// Reads the query and the fragment of a URL.
    pub fn parse(url: &str) -> Self {
        let url = url.replacen(query_prefix(url), "?", 1);
        let (before_fragment, fragment) = url.split_once('#').unwrap_or((&url, ""));
        let (fragment, after_fragment) = match fragment.split_once('&') {
            Some((run, parameters)) if run.is_empty() || is_encoded_content(run) => (run, parameters),
            _ => (fragment, ""),
        };
        let mut query = Parameters::parse(before_fragment.split_once('?').map_or("", |(_, query)| query));
        let (screen, experiment) =
            (query.take("screen").and_then(|name| Screen::from_name(&name)), query.take("experiment"));
        let screen = if experiment.is_some() { Some(Screen::WhatIf) } else { screen };
        let subject = Subject::take_from_query(&mut query, fragment);
        // Viewers and course platforms append fragments of their own.
        let is_foreign_fragment = !is_encoded_content(fragment)
            && (subject.is_practice() || matches!(subject, Subject::Lesson(_) | Subject::Election));
        let mut view = query.take_all(VIEW_PARAMETERS.into_iter().chain([WHY, NODE, TASKS, BEAT, UNTIL]));
        view.0.extend(query.take_panel_and_comparison());
        let mut private_parameters = Parameters::parse(after_fragment);
        if let Some(compared_run) = private_parameters.take(COMPARE).filter(|link| !link.is_empty()) {
            view.set(COMPARE, Some(compared_run));
        }
        view.0.extend(private_parameters.take_all(SIDE_NAMES).0);
        Self {
            subject,
            fragment: if is_foreign_fragment { String::new() } else { fragment.to_owned() },
            screen,
            rule_change: query.take_all(CHANGE_PARAMETERS.into_iter().filter(|_| screen == Some(Screen::WhatIf))),
            experiment,
            view,
            other_parameters: query,
        }
    }

    /// Reads a URL that the user opens. A compared run needs the run that it was compared with, and so is never applied
    /// to one of the user's own.
    pub fn of_link(url: &str) -> Self {
        let mut route = Self::parse(url).with_ending_in_fragment();
        let opens_sandbox = route.subject == Subject::Sandbox && route.screen.is_none();
        if route.compared_run().is_some() && !is_encoded_content(&route.fragment) {
            route.view.take(COMPARE);
            if opens_sandbox {
                route.set_fragment(MISSING_FRAGMENT);
            }
        }
        route
    }

    /// Moves the value of [`UNTIL`] into the question in the fragment. A value that is no ending stays, so that it can be
    /// reported.
    #[must_use]
    pub fn with_ending_in_fragment(mut self) -> Self {
        let ending = match self.view.get(UNTIL).as_deref() {
            Some("next-leader") => ChosenEnding::NextLeader,
            Some(text) if let Ok(position) = text.parse() => ChosenEnding::Until(POSITION_MAX.min(position)),
            _ => return self,
        };
        self.view.take(UNTIL);
        if let Some(mut run) = single_run(&self.fragment)
            && let [question] = run.chapters.as_mut_slice()
            && !matches!(ending, ChosenEnding::Until(position) if position <= question.position)
        {
            question.ending = Some(ending);
            self.fragment = run.to_link();
        }
        self
    }

    /// The link of the second run, if the route compares two.
    fn compared_run(&self) -> Option<String> {
        self.view.get(COMPARE).filter(|value| value != COMPARED_PROTOCOL)
    }

    /// The route for the address bar. Without a run of its own, it cannot have a compared one.
    #[must_use]
    pub fn to_address(&self) -> Self {
        let mut address = self.clone();
        if self.fragment.is_empty() && self.compared_run().is_some() {
            address.view.take_all(SIDE_NAMES.into_iter().chain([COMPARE]));
        }
        address
    }

    pub fn query(&self) -> Parameters {
        let mut query = self.other_parameters.clone();
        self.subject.add_to_query(&mut query);
        // An experiment implies its screen, which is then left out.
        let screen = self.screen.filter(|_| self.experiment.is_none());
        query.set("screen", screen.map(|screen| Screen::ALL[screen as usize]).map(|(_, name)| name));
        query.set("experiment", self.experiment.as_ref());
        let mut view = self.view.clone();
        view.take_all(SIDE_NAMES);
        if self.compared_run().is_some() {
            view.set(COMPARE, Some(COMPARED_FRAGMENT));
        }
        query.0.extend(self.rule_change.0.iter().cloned().chain(view.0));
        query
    }

    /// `site_url` is the page's URL without a query and a fragment.
    pub fn to_url(&self, site_url: &str) -> String {
        let with_prefix =
            |prefix: &str, text: &str| if text.is_empty() { String::new() } else { format!("{prefix}{text}") };
        // Names belong to the run in the fragment. The compared run comes last, so that its checksum reveals any cut.
        let mut private_parameters =
            self.view.clone().take_all(SIDE_NAMES.into_iter().filter(|_| !self.fragment.is_empty()));
        private_parameters.set(COMPARE, self.compared_run());
        let fragment = format!("{}{}", self.fragment, with_prefix("&", &private_parameters.encode()));
        let query = with_prefix(query_prefix(site_url), &self.query().encode());
        format!("{site_url}{query}{}", with_prefix("#", &fragment))
    }

    /// The route to another subject. It keeps only `other_parameters`, such as the language.
    #[must_use]
    pub fn to_subject(&self, subject: Subject) -> Self {
        Self { other_parameters: self.other_parameters.clone(), ..subject.into() }
    }

    /// Removes the lesson and the link, because another run is now shown. The visitor's own parameters stay.
    pub fn clear(&mut self) {
        *self = self.to_subject(Subject::Sandbox);
    }

    pub fn has_parameter(&self, name: &str) -> bool {
        self.query().get(name).is_some()
    }

    /// The fragment with its `#`, as in the browser's `location.hash`; empty if there is none.
    pub fn hash(&self) -> String {
        if self.fragment.is_empty() { String::new() } else { format!("#{}", self.fragment) }
    }

    /// Sets the fragment, which may be given with its `#`.
    pub fn set_fragment(&mut self, fragment: &str) {
        fragment.trim_start_matches('#').clone_into(&mut self.fragment);
    }

    /// The route to another lesson. If answers are hidden for a class, they stay hidden.
    #[must_use]
    pub fn to_lesson(&self, name: &str) -> Self {
        let hides_answers = matches!(&self.subject, Subject::Lesson(link) if link.hides_answers);
        self.to_subject(Subject::Lesson(LessonLink { name: name.to_owned(), hides_answers, ..LessonLink::default() }))
    }
}

impl From<Subject> for Route {
    fn from(subject: Subject) -> Self {
        Self { subject, ..Self::default() }
    }
}
