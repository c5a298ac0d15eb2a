//! Translates keys and clicks into messages for the model, and restores the focus afterwards.

use super::Root;
use crate::app::Draws;
use crate::app::common::ui::browser;
use crate::app::panels::share::ui::downloads;
use crate::app::places::lessons::ui::list;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Screen};
use crate::app::shell::model::shortcuts::Shortcut;
use crate::app::shell::ui::keyboard::Key;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::cluster::ui::svg::Press;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::FuturesMsg;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::app::stage::run::model::tools::ToolbarMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::lesson::LessonStart;
use crate::text::{Failure, Notice};
use gloo_utils::document;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

impl Root {
    /// Whether a lesson asks for a node, so that pressing one is an answer.
    pub(super) fn asks_for_node(&self) -> bool {
        self.page.school.course().is_some_and(|course| course.has_question() && course.is_about_nodes())
    }

    pub(super) fn press_on_stage(&mut self, press: Press) -> Draws {
        self.dispatch(match press {
            Press::Choose(Chosen::Node(id)) if self.page.toolbar.tool().is_some() => {
                PageMsg::Toolbar(ToolbarMsg::Pick(id))
            }
            Press::Choose(chosen) => PageMsg::Look(LookMsg::Choose(Some(chosen))),
            Press::Act(act) => PageMsg::Act(act),
            Press::Background => PageMsg::Look(LookMsg::Choose(None)),
        })
    }

    pub(super) fn press(&mut self, key: Key) -> Draws {
        match key {
            Key::Page(msg) => self.dispatch(msg),
            Key::History(direction, is_in_editor) => self.dispatch(PageMsg::HistoryKey(direction, is_in_editor)),
            Key::Next if self.page.toolbar.tool().is_some() => self.dispatch(PageMsg::Toolbar(ToolbarMsg::Split)),
            Key::Next => {
                if let Ok(Some(button)) = document().query_selector(".primary, .moves .next") {
                    button.unchecked_into::<web_sys::HtmlElement>().click();
                }
                Draws::Nothing
            }
            Key::Press(element) => {
                browser::press(&element);
                Draws::Nothing
            }
            Key::Shortcut(Shortcut::Escape) if self.popup.is_some() => {
                self.popup = None;
                Draws::All
            }
            // The report stays available in *Check logs*.
            Key::Shortcut(Shortcut::Escape)
                if self.page.screen() == Some(Screen::LogReport) && self.page.import_percent.is_none() =>
            {
                self.navigate(NavigationMsg::Show(None))
            }
            Key::Shortcut(key) if self.page.toolbar_key(key).is_some() => {
                self.page.toolbar_key(key).map_or(Draws::Nothing, |msg| self.dispatch(PageMsg::Toolbar(msg)))
            }
            Key::Shortcut(key) => match (self.page.shortcut(key).map(PageMsg::from), key) {
                (Some(msg), _) => {
                    if let PageMsg::Look(LookMsg::Show(_)) = msg {
                        self.closed = Some(self.page.look.panel).filter(|panel| *panel != Panel::Narration);
                    }
                    self.dispatch(msg)
                }
                (None, Shortcut::Digit(index)) => {
                    if let Some(node) = self.main.motion.node(index).node.cast::<web_sys::Element>() {
                        browser::focus(&node);
                    }
                    Draws::Nothing
                }
                (None, _) => Draws::Nothing,
            },
        }
    }

    /// The focus goes back to the thing whose menu has closed, unless it went elsewhere.
    pub(super) fn focus_back(&self, chosen: Chosen) {
        if browser::has_focus() {
            return;
        }
        if let (Chosen::Node(id), Some(scene)) = (chosen, &self.page.scene)
            && let Some(place) = scene.nodes.iter().position(|node| node.id == id)
            && let Some(node) = self.main.motion.node(place).node.cast::<web_sys::Element>()
        {
            browser::focus(&node);
        }
    }

    /// Moves the focus to the header after a panel was closed, unless it went elsewhere.
    pub(super) fn focus_opener(panel: Panel) {
        if !browser::has_focus() {
            browser::focus_first(match panel {
                Panel::Share => ".header .share",
                Panel::Lessons => ".places > :first-child, .places-toggle",
                Panel::Marks => ".places > .help, .places-toggle",
                _ => ".header [aria-current], .header .places-toggle",
            });
        }
    }

    pub(super) fn close_panel(&mut self) -> Draws {
        self.closed = Some(self.page.look.panel);
        self.dispatch(PageMsg::Look(LookMsg::Show(Panel::Narration)))
    }

    pub(super) fn follow_notice(&mut self) -> Draws {
        let msg = match &self.page.notice {
            Some(Notice::OtherFuture(branch)) => PageMsg::Futures(FuturesMsg::Switch(*branch)),
            Some(Notice::NotKept) => {
                downloads::unsaved_runs(&self.page);
                return Draws::Nothing;
            }
            Some(Notice::Failed(Failure::AnswersNotSaved)) => {
                downloads::answers(&self.page);
                return Draws::Nothing;
            }
            Some(Notice::NotYet(_)) => PageMsg::Time(TimeMsg::WaitOn),
            Some(Notice::NoLesson | Notice::LessonOver) => PageMsg::Look(LookMsg::Show(Panel::Lessons)),
            Some(Notice::LeftLesson) => PageMsg::Navigate(NavigationMsg::ResumeLesson),
            _ => PageMsg::Runs(RunsMsg::Back),
        };
        self.dispatch(msg)
    }

    /// Begins the lesson that the address names.
    pub(super) fn begin_lesson(&mut self, ctx: &Context<Self>) {
        let Some(name) = browser::query("lesson") else { return };
        // People count from 1.
        let place =
            |word: &str| browser::query(word).map_or(Some(0), |text| text.parse::<usize>().ok()?.checked_sub(1));
        let (variant, chapter) = (place("variant"), place("chapter"));
        let has_class = browser::query("answers").is_some_and(|it| it == "off");
        let link = ctx.link().clone();
        self.awaits_lesson = true;
        spawn_local(async move {
            let begin = async {
                let start = LessonStart { variant: variant?, chapter: chapter?, has_class };
                let all = list::load().await?;
                let unit = all.iter().find(|unit| unit.lesson.name == name)?;
                Some(PageMsg::BeginLesson(Box::new(unit.clone()), start))
            };
            link.send_message(RootMsg::Page(begin.await.unwrap_or(PageMsg::School(SchoolMsg::Missing))));
        });
    }
}
