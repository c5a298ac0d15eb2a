//! Builds the link that the *Share* panel offers. The user chooses its [`Target`], such as the current moment, the
//! start of the run or a lesson's chapter. The first choice is always what is on screen.

use super::links::without_passed_question;
use super::note::{NoteForm, SharedNote};
use crate::app::common::model::fields::Fields;
use crate::app::common::model::route::{
    BEAT, COMPARE, LessonLink, NODE, PANEL, Parameters, Route, SIDE_NAMES, Subject, TASKS, WHY,
};
use crate::app::stage::election::model::{can_show, election_fragment};
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget};
use crate::app::stage::run::model::context::RunContext;
use crate::label;
use crate::lesson::Course;
use crate::lesson::walkthrough::Walkthrough;
use crate::scenario::Run;
use crate::session::Session;

/// The field with the index of the selected target.
pub const TARGET_FIELD: &str = "target";

/// What the link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Chapter,
    Lesson,
    /// A task that came with a link: the sender's run, and a goal to reach in it.
    Goal,
    /// The current step of the walkthrough that is being played.
    Step,
    Walkthrough,
    /// The run in which the user has worked on a task.
    Attempt,
    Moment,
    Start,
}

impl Target {
    pub fn label(self) -> String {
        label!(match self {
            Self::Chapter => "share-this-chapter",
            Self::Goal => "share-the-task",
            Self::Step => "share-this-step",
            Self::Walkthrough => "walkthrough",
            Self::Attempt => "share-your-run",
            Self::Moment => "share-this-moment",
            Self::Lesson | Self::Start => "share-the-start",
        })
    }

    /// Whether the link holds only a run, which can carry a note or a question.
    pub const fn is_run(self) -> bool {
        matches!(self, Self::Attempt | Self::Moment | Self::Start)
    }

    pub const fn is_walkthrough(self) -> bool {
        matches!(self, Self::Step | Self::Walkthrough)
    }
}

/// The content that can be shared.
pub struct Shareable<'a> {
    pub run: RunContext<'a>,
    pub session: &'a Session,
    /// The parameters that restore the view and the selection.
    pub view_parameters: Parameters,
    /// For [`Target::Goal`]: the link through which the user received the task.
    pub goal_route: Option<Route>,
    pub is_presenting: bool,
    /// Whether the user has acted in the task on screen.
    pub has_attempt: bool,
    /// The walkthrough that is being played or edited.
    pub walkthrough: Option<&'a Walkthrough>,
    pub is_walkthrough_on_screen: bool,
}

/// The link that the panel offers, and the choices that lead to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sharing {
    pub targets: Vec<Target>,
    /// The index of the selected target.
    pub target_index: usize,
    /// The link. It has no fragment if the target is a walkthrough that does not fit into a link.
    pub route: Route,
    pub note: SharedNote,
    /// Whether the link has a question that can take over the screen. A lesson keeps the screen for itself.
    pub can_ask_live: bool,
    /// Says what the link leaves out of the sender's screen.
    pub omission: Option<String>,
    /// Whether the sender compares two runs, which neither an embed nor a walkthrough can do.
    pub has_comparison: bool,
}

impl Sharing {
    pub fn target(&self) -> Target {
        self.targets[self.target_index]
    }

    /// The name of a target. A link to the moment on screen opens at the note instead, if that is elsewhere.
    pub fn target_label(&self, target: Target) -> String {
        let is_note_elsewhere = self.note.distant.as_ref().is_some_and(|note| note.is_reachable);
        if target == Target::Moment && self.target() == target && is_note_elsewhere {
            label!("share-at-note")
        } else {
            target.label()
        }
    }

    /// Makes a link to a run open on the screen on which the user holds an election by hand. A run with a question still opens in the sandbox.
    #[must_use]
    pub fn for_manual_election(mut self) -> Self {
        if self.target().is_run()
            && let Some(run) = Run::from_link(&self.route.fragment).ok().flatten().filter(can_show)
        {
            // An election begins without its moves.
            let run = if self.target() == Target::Start { run.at_start(run.seed) } else { run };
            let original = self.route.view.get(COMPARE).filter(|_| self.target() != Target::Start);
            self.route = Route { fragment: election_fragment(&run), ..Subject::Election.into() };
            self.route.view.set(COMPARE, original);
        }
        self
    }
}

fn lesson_route(course: &Course, chapter: Option<usize>) -> Route {
    let variant = (course.variant() > 0).then(|| (course.variant() + 1).to_string());
    let chapter = chapter.map(|index| (index + 1).to_string());
    // A lesson that was opened for a class shows its answers only on request, and so does its link.
    let hides_answers = course.start().has_class;
    Subject::Lesson(LessonLink { name: course.name().to_owned(), chapter, variant, hides_answers }).into()
}

impl Shareable<'_> {
    /// The targets to offer, the default first. A *course* is the lesson or the walkthrough that is being played.
    fn targets(&self) -> Vec<Target> {
        use Target::{Attempt, Chapter, Goal, Lesson, Moment, Start, Step, Walkthrough};
        let lesson_player = self.run.lesson_player;
        let is_playing_walkthrough = self.walkthrough.is_some() && self.walkthrough == self.run.walkthrough();
        let is_later_step = lesson_player.course().is_some_and(|course| course.chapter_index() > 0);
        // A step is narrated in *beats*, and the beat parameter is set once the step has left its start.
        let is_past_start = is_playing_walkthrough && (is_later_step || lesson_player.beat_parameter().is_some());
        let attempt_target = self.has_attempt.then_some(Attempt);
        let (step, walkthrough) = (is_past_start.then_some(Step), self.walkthrough.map(|_| Walkthrough));
        let targets = if self.is_walkthrough_on_screen {
            [step, walkthrough, attempt_target.or(Some(Moment)), (!is_past_start).then_some(Start)]
        } else if lesson_player.lesson().is_some() {
            [Some(Chapter), Some(Lesson), attempt_target, walkthrough]
        } else if self.goal_route.is_some() {
            [Some(Goal), attempt_target, walkthrough, None]
        } else {
            let paused_lesson = lesson_player.latest().filter(|course| course.is_lesson());
            [Some(Moment), Some(Start), paused_lesson.map(|_| Chapter), walkthrough]
        };
        targets.into_iter().flatten().collect()
    }

    /// The URL parameters that restore the view of the chapter or the step on screen. Empty if the user has left the
    /// lesson, which then opens in its default view.
    fn course_view_parameters(&self) -> Parameters {
        let Some(course) = self.run.lesson_player.course() else { return Parameters::default() };
        let mut view_parameters = self.view_parameters.clone();
        // The link omits the *Why?* panel, and a node's point of view if the chapter selects that itself.
        view_parameters.take(WHY);
        if self.run.chapter_selects_node() {
            view_parameters.take(NODE);
        }
        view_parameters.set("step", course.walkthrough().map(|_| course.chapter_index() + 1));
        view_parameters.set(BEAT, self.run.lesson_player.beat_parameter());
        view_parameters
    }

    /// Says what a link to the run leaves out. It holds one branch, and a second only in a comparison.
    fn omission(&self) -> Option<String> {
        if self.run.has_comparison() && self.view_parameters.get(COMPARE).is_none() {
            return Some(label!("share-omits-comparison"));
        }
        let compared_target = self.run.compared_run.and_then(ComparedRun::target);
        let linked_count = 1 + usize::from(matches!(compared_target, Some(ComparisonTarget::Branch(_))));
        let omitted_count = self.session.branches().len().saturating_sub(linked_count);
        (omitted_count > 0).then(|| label!("share-omits-branches", count = omitted_count))
    }

    fn target_index(&self, fields: &Fields) -> usize {
        let index = fields.get(TARGET_FIELD).and_then(|text| text.parse().ok());
        index.filter(|&index| index < self.targets().len()).unwrap_or(0)
    }

    fn opens_at_start(&self, fields: &Fields) -> bool {
        self.targets()[self.target_index(fields)] == Target::Start
    }

    /// The moment of a question that came with a link, while the user watches its answer.
    fn answered_moment(&self) -> Option<ExactMoment> {
        let is_answering = self.run.question_ending_ahead().is_some() || self.run.is_at_question_ending();
        self.run.linked_moment().filter(|_| is_answering && self.session.author_note().is_none())
    }

    /// The moment that the user has selected. A new note belongs to it.
    pub fn opening(&self, fields: &Fields) -> ExactMoment {
        if self.opens_at_start(fields) {
            return ExactMoment::after_event(0);
        }
        self.answered_moment().unwrap_or_else(|| ExactMoment::of(self.session))
    }

    pub fn note_form(&self, fields: &Fields) -> NoteForm<'_> {
        NoteForm::new(self.run, self.session, self.opening(fields), self.is_presenting, fields)
    }

    /// Sets the route of `sharing` to the run. A link with a note opens at the moment of that note.
    fn set_run_link(&self, sharing: &mut Sharing, fields: &Fields) {
        let is_start = self.opens_at_start(fields);
        let mut selected = self.session.clone();
        if is_start || self.answered_moment().is_some() {
            self.opening(fields).visit(&mut selected);
        }
        let (at_note, note_form) = (self.session.at_note(), self.note_form(fields));
        let is_note_distant = self.session.note_anchor().is_some() && !selected.is_at_note();
        let distant_note = is_note_distant.then(|| note_form.distant_note(at_note.as_ref(), !is_start));
        let session = at_note.filter(|_| !is_start).unwrap_or(selected);
        let run = session.run_with_note();
        let run = without_passed_question(if is_start { run.rewound() } else { run });
        sharing.route = Route { fragment: run.to_link(), view: self.view_parameters.clone(), ..Route::default() };
        sharing.omission = self.omission();
        if is_start || self.run.compared_run.is_some() {
            // *Why?* would open at the moment that it explains, and would hide the second run.
            sharing.route.view.take(WHY);
        }
        if !is_start && !self.session.is_at_note() && session.is_at_note() {
            // These describe the moment on screen.
            for name in [WHY, PANEL, "select"] {
                sharing.route.view.take(name);
            }
        }
        if session.branch() != self.session.branch() {
            for name in SIDE_NAMES.into_iter().chain([COMPARE]) {
                sharing.route.view.take(name);
            }
        }
        let chapter = if let [chapter] = run.chapters.as_slice() { Some(chapter) } else { None };
        sharing.note = note_form.shared_note(&session, chapter, distant_note);
        sharing.can_ask_live = chapter.is_some() && self.run.lesson_player.course().is_none();
        if chapter.is_some_and(|chapter| chapter.is_question()) {
            // A panel would cover the question, and *Why?* could answer it.
            sharing.route.view.take(WHY);
            sharing.route.view.take(PANEL);
            if self.run.protocol_view.has_opened_by_itself {
                for name in ["view", "tab", "list", "spacing", TASKS] {
                    sharing.route.view.take(name);
                }
            }
        }
    }

    /// The link for the target that the user has selected in the panel's `fields`.
    pub fn sharing(&self, fields: &Fields) -> Sharing {
        let mut sharing = Sharing {
            targets: self.targets(),
            target_index: self.target_index(fields),
            route: Route::default(),
            note: SharedNote::default(),
            can_ask_live: false,
            omission: None,
            has_comparison: self.run.has_comparison(),
        };
        let walkthrough = || self.walkthrough.and_then(|walkthrough| walkthrough.link().ok()).unwrap_or_default();
        match (sharing.target(), self.run.lesson_player.latest()) {
            (Target::Chapter, Some(course)) => {
                sharing.route =
                    Route { view: self.course_view_parameters(), ..lesson_route(course, Some(course.chapter_index())) };
            }
            (Target::Lesson, Some(course)) => sharing.route = lesson_route(course, None),
            (Target::Goal, _) => {
                sharing.route =
                    Route { view: self.view_parameters.clone(), ..self.goal_route.clone().unwrap_or_default() }
            }
            (Target::Step, _) => {
                sharing.route =
                    Route { fragment: walkthrough(), view: self.course_view_parameters(), ..Route::default() }
            }
            (Target::Walkthrough, _) => sharing.route.fragment = walkthrough(),
            _ => self.set_run_link(&mut sharing, fields),
        }
        sharing
    }
}
