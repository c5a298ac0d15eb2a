//! The three places of the page, each with its components.

use super::{LOG_WIDTH, Root};
use crate::ui::address;
use crate::ui::beside;
use crate::ui::browser;
use crate::ui::closer;
use crate::ui::column::{self, Column};
use crate::ui::msg::Msg;
use crate::ui::stage::Stage;
use crate::ui::time::{TimeLine, Transport};
use crate::ui::words::{OpenInFull, ThingMenu};
use raftwerk::lesson::{ChapterWords, Course, Guess};
use raftwerk::page::Msg as PageMsg;
use raftwerk::page::acts::{Chosen, menu};
use raftwerk::page::look::{Asks, LookMsg, Panel};
use raftwerk::page::share;
use raftwerk::page::time::TimeMsg;
use raftwerk::scenario::{link, plain};
use raftwerk::session::Session;
use raftwerk::view::log_table;
use raftwerk::view::place::Point;
use raftwerk::view::say::{self, labels, language};
use std::rc::Rc;
use yew::prelude::*;

impl Root {
    pub(super) fn column(&self, ctx: &Context<Self>) -> Column<'_> {
        let (page, narration) = (&self.page, &self.narration);
        Column { page, narration, on: ctx.link().callback(|msg: Msg| msg) }
    }

    pub(super) fn nav(&self, ctx: &Context<Self>) -> Html {
        let button = |panel: Panel, says: &'static str| {
            let show = ctx.link().callback(move |_: MouseEvent| Msg::Page(PageMsg::Look(LookMsg::Show(panel))));
            let is_on = self.page.look.panel == panel;
            html! { <button type="button" class={is_on.then_some("on")} aria-expanded={is_on.to_string()} onclick={show}>{ says }</button> }
        };
        html! {
            <nav class="top">
                if browser::is_embedded() {
                    <OpenInFull href={address::of_full_page(&self.page.session().map(|session| link::encode(&session.record())).unwrap_or_default())} />
                } else if self.page.session().is_some() {
                    { button(Panel::Lessons, labels().school.lessons) }
                    { button(Panel::Share, labels().share) }
                    { button(Panel::Menu, labels().menu) }
                }
            </nav>
        }
    }

    pub(super) fn stage(&self, ctx: &Context<Self>) -> Html {
        let (Some(scene), Some(floor)) = (&self.page.scene, &self.main.floor) else {
            return html! { <svg class="stage" ref={self.main.motion.stage()} /> };
        };
        let page = ctx.link().callback(Msg::Page);
        let chosen = self.page.look.chosen;
        let session = self.page.session();
        let open = chosen.and_then(|chosen| Some((menu(session?, chosen)?, self.place_of(chosen)?, chosen)));
        html! {
            <>
                <Stage names={column::names(session)} scene={Rc::new(scene.clone())} floor={floor.clone()} motion={self.main.motion.clone()} {chosen} pointed={self.pointed} flag={self.page.school.course().and_then(|course| course.flag())}
                    is_asking={self.asks_for_node()} on_press={self.on_press.clone()} />
                if let Some((menu, at, chosen)) = open {
                    <ThingMenu menu={Rc::new(menu)} names={column::names(session)} floor={floor.clone()} {at} stage={self.main.motion.stage()}
                        on_act={page.reform(move |act: Option<_>| act.map_or(PageMsg::Look(LookMsg::Show(Panel::Details(chosen))), PageMsg::Act))} />
                }
                { beside::here(&self.page) }
                { beside::beside(&self.page, &self.beside, self.pointed, &page) }
            </>
        }
    }

    /// Where a thing is on the stage.
    pub(super) fn place_of(&self, chosen: Chosen) -> Option<Point> {
        let (scene, floor, session) = (self.page.scene.as_ref()?, self.main.floor.as_ref()?, self.page.session()?);
        match chosen {
            Chosen::Node(id) => floor.spots.get(scene.nodes.iter().position(|node| node.id == id)?).map(|spot| spot.at),
            Chosen::Message(name) => {
                let flight = scene.flights.iter().find(|flight| flight.name == Some(name))?;
                Some(floor.track(scene, flight)?.head(flight.gone(session.playhead_us())))
            }
            Chosen::Client(_) => floor.client,
            Chosen::Water => floor.mend.map(|(_, at)| at),
            Chosen::Link(..) | Chosen::Entry(_) | Chosen::EntryOn(..) => {
                Some((floor.ground().width / 2.0, floor.ground().height / 2.0))
            }
        }
    }

    pub(super) fn time(&self, ctx: &Context<Self>, session: &Session, is_close: bool) -> Html {
        let page = ctx.link().callback(Msg::Page);
        let on = page.reform(PageMsg::Time);
        let (is_free, is_playing) =
            (!self.page.look.holds_time(), self.page.time.is_going() && !self.page.look.holds_time());
        let has_solid = self.page.has_primary_action();
        let closer = page.reform(|_: MouseEvent| PageMsg::Look(LookMsg::Closer));
        html! {
            <>
                <Transport {is_playing} is_next={is_free && !is_playing && !has_solid} pace={self.page.time.pace()} clock={self.main.motion.clock()} on={on.clone()} />
                if is_close {
                    { self.closer(ctx, session) }
                } else {
                    <TimeLine reigns={self.reigns.clone()} now_us={session.sim().now_us()} width={self.line.0} rem={self.line.1}
                        now={self.main.motion.now()} past={self.main.motion.past()} on_go={on.reform(TimeMsg::GoTo)} />
                    if self.has_logs() {
                        <button class="look" type="button" onclick={closer}>{ labels().messages_and_logs }</button>
                    }
                }
            </>
        }
    }

    pub(super) fn closer(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let page = ctx.link().callback(Msg::Page);
        let show = |msg: LookMsg| page.reform(move |_: MouseEvent| PageMsg::Look(msg.clone()));
        let zoom = |is_more: bool| ctx.link().callback(move |_: MouseEvent| Msg::Zoom(is_more));
        let nodes: Rc<[_]> = self.page.scene.iter().flat_map(column::by_id).collect();
        let [less, more] = labels().panels.zoom;
        let counts_from = say::words(session).first;
        html! {
            <section class="closer" tabindex="-1" aria-label={labels().messages_and_logs}>
                <p class="tools">
                    <button type="button" aria-label={less} onclick={zoom(false)}>{ "+" }</button>
                    <button type="button" aria-label={more} onclick={zoom(true)}>{ "−" }</button>
                    { self.column(ctx).traffic(session) }
                    <button type="button" onclick={show(LookMsg::Show(Panel::Safety))}>{ labels().panels.safety }</button>
                    <button type="button" onclick={show(LookMsg::Show(Panel::Costs))}>{ labels().costs.numbers }</button>
                    <button type="button" onclick={show(LookMsg::Show(Panel::Hunt))}>{ labels().hunt.hunt }</button>
                    <button type="button" onclick={show(LookMsg::Closer)}>{ labels().close }</button>
                </p>
                <closer::LaneChart lanes={self.lanes.clone()} size={self.chart} now={self.main.motion.lane_now()} past={self.main.motion.lane_past()}
                    on_go={page.reform(|us| PageMsg::Time(TimeMsg::GoTo(us)))} on_choose={ctx.link().callback(Msg::Thread)} />
                if let Some(table) = &self.table {
                    <closer::Logs table={table.clone()} {nodes} {counts_from} clients={session.sim().clients().len()} on_first={ctx.link().callback(Msg::FirstEntry)}
                        on_choose={page.reform(|offset| PageMsg::Look(LookMsg::Show(Panel::Details(Chosen::Entry(offset)))))} />
                }
            </section>
        }
    }

    /// What stands on paper below the picture: the time, all logs, and the link.
    pub(super) fn sheet(&self, session: &Session) -> Html {
        if let Some(course) = self.page.school.latest() {
            return lesson_sheet(course, session);
        }
        let table = Rc::new(log_table(session.sim(), None, LOG_WIDTH));
        let nodes: Rc<[_]> = self.page.scene.iter().flat_map(column::by_id).collect();
        let [link, _] = share::links(session, &browser::address(), &Asks::default());
        html! {
            <section class="sheet">
                <p><b>{ plain(&session.settings().title, 80) }</b>{ " " }{ language().time(session.playhead_us()) }</p>
                <closer::Logs {table} {nodes} counts_from={say::words(session).first} clients=0 on_first={Callback::noop()} on_choose={Callback::noop()} />
                <p class="note">{ link }</p>
            </section>
        }
    }
}

/// A lesson on paper: below the picture its questions, with room to write, and on a page of their own the answers.
fn lesson_sheet(course: &Course, session: &Session) -> Html {
    let question = |(place, words, _): (usize, &ChapterWords, Option<Guess>)| {
        html! {
            <li value={(place + 1).to_string()}>
                { words.says.clone() }{ " " }<b>{ words.asks.clone() }</b>
                <p class="room">{ for words.choices.iter().map(|choice| html! { <span>{ format!("☐ {choice}") }</span> }) }</p>
            </li>
        }
    };
    let answer = |(place, words, _): (usize, &ChapterWords, Option<Guess>)| {
        // Which choice is true, the text says itself.
        let node = course.answer(place).filter(|guess| matches!(guess, Guess::Node(_)));
        let node = node.map(|guess| say::plain(session, &language().guess(guess, &[]).capital()));
        html! { <li value={(place + 1).to_string()}><b>{ node.map(|node| format!("{node} ")) }</b>{ words.then.clone() }</li> }
    };
    html! {
        <section class="sheet">
            <h1>{ course.title().to_owned() }</h1>
            <ol>{ for course.questions().map(question) }</ol>
            <h2>{ language().answers(course.variant() + 1) }</h2>
            <ol>{ for course.questions().map(answer) }</ol>
        </section>
    }
}
