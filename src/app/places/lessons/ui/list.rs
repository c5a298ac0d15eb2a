//! Renders *Lessons*, with its search, and downloads the lessons. The recommended [learning path](crate::lesson::path)
//! comes first. The other lessons, the *electives*, are in folded sections.

use super::path::{self, lesson_chapter_url};
use super::{hits, teachers};
use crate::app::common::model::environment::LoadedLessons;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{nothing, search_field};
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::{address, browser};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::lessons::model::record::{LessonStatus, StudentRecord};
use crate::app::places::lessons::model::search::{Destination, Hit, Search};
use crate::app::places::practice::model::Request;
use crate::app::places::practice::ui::cards;
use crate::app::stage::saved_runs::model::store::SavedRun;
use crate::app::stage::saved_runs::ui::list::saved_run_list;
use crate::app::stage::still::ui::StillPicture;
use crate::label;
use crate::lesson::story::{self, Story};
use crate::lesson::{Lesson, LessonStart};
use crate::report::wording::selected_language;
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// `Lesson::topic` is the number of a lesson's group in this list. This group follows the sections of the Raft paper.
const PAPER_GROUP: usize = 0;

/// Each section of electives: its group number, and the Fluent ids of its heading and its description.
const ELECTIVES: [(usize, &str, &str); 6] = [
    (PAPER_GROUP, "lessons-course", "lessons-course-about"),
    (1, "lessons-handling-faults", "lessons-faults-about"),
    (2, "lessons-why-each-rule-matters", "lessons-rules-about"),
    (4, "lessons-clients", "lessons-clients-about"),
    (3, "lessons-kraft", "lessons-kraft-about"),
    (5, "lessons-outages", "lessons-outages-about"),
];

/// Further search results are folded.
const VISIBLE_RESULTS: usize = 8;

/// Loads all lessons. Returns `None` if that fails.
pub async fn load() -> Option<LoadedLessons> {
    loop {
        let language_code = selected_language().code;
        // The lessons, the story *Invent Raft* and the tour each have two files: their structure, and their text in
        // this language.
        let file_stems = [
            "all",
            language_code,
            "story",
            &format!("{language_code}-story"),
            "tour",
            &format!("{language_code}-tour"),
        ];
        let [lessons_json, lesson_text, story_json, story_text, tour_json, tour_text] =
            file_stems.map(|name| browser::fetch_text(&format!("lessons/{name}.json")));
        let mut lessons = Lesson::read_all(&lessons_json.await?, &lesson_text.await?)?;
        lessons.push(Story::read(story::NAME, &story_json.await?, &story_text.await?)?.into());
        lessons.push(Story::read(story::TOUR, &tour_json.await?, &tour_text.await?)?.into());
        // The user may have changed the language during the download.
        if language_code == selected_language().code {
            return Some(lessons.into_iter().collect());
        }
    }
}

/// The size of a thumbnail before it is scaled down to its card, in pixels.
const THUMBNAIL_SIZE: (f64, f64) = (640.0, 450.0);

#[derive(Clone, PartialEq, Properties)]
struct ThumbnailProps {
    /// The moment of a run that the thumbnail shows, as the fragment of a link.
    run_fragment: String,
}

#[component]
fn Thumbnail(props: &ThumbnailProps) -> Html {
    let session = use_memo(props.run_fragment.clone(), |run_fragment| {
        Session::from_run(Run::from_link(run_fragment).ok()??).ok().map(Rc::new)
    });
    let Some(session) = &*session else { return nothing() };
    html! {
        <span class="thumbnail" aria-hidden="true">
            <StillPicture session={session.clone()} size={THUMBNAIL_SIZE} />
        </span>
    }
}

/// The URL of a lesson or a scenario.
fn lesson_url(lesson: &Lesson, is_protocol_view: bool) -> String {
    if lesson.is_scenario() {
        address::of_run(&lesson.scenario_link(), is_protocol_view)
    } else {
        address::of_lesson(&lesson.name)
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LessonsProps {
    pub lessons: LoadedLessons,
    pub search: String,
    /// Whether scenarios open in the protocol view.
    pub is_protocol_view: bool,
    pub student_record: StudentRecord,
    /// The visitor's earlier runs.
    pub earlier_runs: Rc<[SavedRun]>,
    /// The title of the unfinished lesson, its current chapter from 0, and its number of chapters.
    pub open_lesson: Option<(String, (usize, usize))>,
    pub send: Callback<ListMsg>,
}

#[component]
pub fn Lessons(props: &LessonsProps) -> Html {
    let LessonsProps { lessons, search, is_protocol_view, student_record, earlier_runs, open_lesson, send } = props;
    let on_saved_runs = send.reform(ListMsg::SavedRuns);
    let on_search = send.reform(|event| ListMsg::Search(input_value(&event)));
    let card = |lesson: &Lesson| {
        html! {
            <li key={lesson.name.clone()}>
                <Button kind={ButtonKind::Card} href={address::of_lesson(&lesson.name)}>
                    if lesson.topic == PAPER_GROUP {
                        <span class="lesson-number">{ format!("§{}", lesson.notes.section) }</span>
                    } else {
                        <Thumbnail run_fragment={lesson.thumbnail_link.clone()} />
                    }
                    <b>{ lesson.title.clone() }</b>
                    { path::lesson_details(lesson, student_record.status(lesson)) }
                </Button>
            </li>
        }
    };
    // A lesson that a newer one has replaced is no longer listed, except for a student who has a result in it.
    let is_shown = |lesson: &Lesson| lesson.is_listed() || student_record.status(lesson) != LessonStatus::New;
    let lessons_in_group =
        |group: usize| lessons.iter().filter(move |lesson| lesson.topic == group && is_shown(lesson));
    let elective_section = |(group, heading_id, description_id): (usize, &'static str, &'static str)| {
        html! {
            <details class="elective">
                <summary>
                    <b>{ label!(heading_id) }{ format!(" ({}) ", lessons_in_group(group).count()) }</b>
                    <small>{ label!(description_id) }</small>
                </summary>
                <ul class={classes!("cards", (group == PAPER_GROUP).then_some("course by-section"))}>
                    { for lessons_in_group(group).map(card) }
                </ul>
            </details>
        }
    };
    let is_searching = !search.trim().is_empty();
    // The index is built at the first keystroke, and again when the lessons have loaded.
    let search_index =
        use_memo(
            (is_searching, lessons.as_ptr()),
            |_| if is_searching { Search::new(lessons) } else { Search::default() },
        );
    let render_hit = |Hit { destination, title, detail, sentence }: Hit| match destination {
        Destination::Lesson(index, chapter) => {
            let lesson = &lessons[index];
            // A scenario is a link to a run, which opens at its start.
            let href = if chapter == 0 || lesson.is_scenario() {
                lesson_url(lesson, *is_protocol_view)
            } else {
                lesson_chapter_url(lesson, LessonStart { chapter, ..LessonStart::default() })
            };
            hits::link_with_quote(href, title, sentence, detail)
        }
        Destination::Practice(kind) => hits::link(address::of(Request::of(kind)), title, detail),
        Destination::Page(target) => hits::button(target, title, detail, send),
        Destination::None => hits::text(title, detail),
    };
    let results: Vec<Html> = search_index.find(search).into_iter().map(render_hit).collect();

    html! {
        <>
            <div class="lessons-heading">
                <h1 class="headline" tabindex="-1">{ label!("lessons-title") }</h1>
                { search_field(label!("lessons-search"), search.clone(), on_search) }
                if let Some(href) = address::of_reading_page("index") {
                    <Button kind={ButtonKind::Text} class="note" {href} target="_blank">
                        { label!("reading-link") }
                    </Button>
                }
            </div>
            if is_searching {
                <p class="note" data-announce="true">
                    if results.is_empty() {
                        { label!("lessons-no-match") }
                    }
                </p>
                { hits::section(label!("lessons-results"), results, VISIBLE_RESULTS) }
            } else {
                if let Some((title, (index, chapter_count))) = open_lesson {
                    <div class="card open-lesson">
                        <p>
                            <b>{ title.clone() }</b>
                            <small>{ label!("lessons-position", number = index + 1, count = *chapter_count) }</small>
                        </p>
                        <Button kind={ButtonKind::Primary} onclick={send.reform(|_| ListMsg::Continue)}>
                            { label!("lessons-continue") }
                        </Button>
                    </div>
                } else if *student_record != StudentRecord::default() {
                    { path::next_step_card(lessons, student_record) }
                }
                { path::path_section(lessons, student_record) }
                { path::missed_questions(lessons, student_record) }
                if !earlier_runs.is_empty() {
                    <section>
                        <div>
                            <h2>{ label!("panel-your-earlier-runs") }</h2>
                        </div>
                        { saved_run_list(earlier_runs, &on_saved_runs) }
                    </section>
                }
                if !lessons.is_empty() {
                    { path::kraft_section(lessons, student_record) }
                    <section>
                        <div>
                            <h2>{ label!("lessons-electives") }</h2>
                            <p class="note">{ label!("lessons-electives-about") }</p>
                        </div>
                        <div>{ for ELECTIVES.map(elective_section) }</div>
                    </section>
                    { cards::section() }
                    { teachers::section(send) }
                }
            }
        </>
    }
}
