//! The story at the top of the list, with a link to each part.

use crate::app::common::ui::address;
use crate::app::common::view::wording::language;
use crate::app::places::lessons::model::record::{Record, Status};
use crate::app::stage::story::ui::chapter_url;
use crate::label;
use crate::lesson::unit::Unit;
use yew::prelude::*;

pub fn section(all: &[Unit], record: &Record) -> Option<Html> {
    let (unit, story) = all.iter().find_map(|unit| Some((unit, unit.story.as_ref()?)))?;
    let part = |(index, title): (usize, &String)| html! { <li><a href={chapter_url(story.start_of(index))}>{ title.clone() }</a></li> };
    Some(html! {
        <section>
            <div><h2>{ label!("story-section") }</h2><p class="note">{ label!("story-section-about") }</p></div>
            <div class="card story-card">
                <a class="button primary" href={address::of_lesson(&unit.lesson.name)}>{ unit.words.title.clone() }</a>
                <small>
                    { language().minutes(unit.lesson.minutes) }
                    if record.status(unit) != Status::New { { " · " }{ label!("lessons-seen") } }
                </small>
                <ol>{ for story.text.parts.iter().enumerate().map(part) }</ol>
            </div>
        </section>
    })
}
