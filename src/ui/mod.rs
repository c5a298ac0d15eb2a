//! The page, in Yew.
//!
//! [`Root`](root::Root) owns the page's model ([`raftwerk::page`]) and passes messages in. What has a state or is drawn
//! often is a component with plain data in and callbacks out; what is drawn whole is a function that gives `Html`. Yew draws when something has changed; what moves in between is set by one frame loop
//! through node references ([`motion`]). While nothing moves, no frame is asked for.
//!
//! | place on the page | files |
//! | --- | --- |
//! | the column of words | `column` (which panel), `words/` (the panels) |
//! | the picture | `stage/`, `picture` (its size), `motion` (what moves in it) |
//! | time | `time/` |
//! | the protocol view and its switch | `protocol/`, `header` |
//! | a page of its own | `marks`, `lessons`, `practice/` |
//! | everything outside | `browser`, `address`, `bridge`, `listen`, `keys`, `take`; in a worker `hunter` |

mod address;
mod beside;
mod bridge;
mod browser;
mod column;
mod glossary;
mod header;
mod hunter;
mod keys;
mod lessons;
mod listen;
mod log_report;
mod marks;
mod motion;
mod msg;
mod picture;
mod practice;
mod protocol;
mod root;
mod stage;
mod take;
mod time;
mod words;

use wasm_bindgen::prelude::*;

/// Makes the page's model. `www/boot.js` calls this first.
#[wasm_bindgen]
pub fn begin() {
    browser::report_panics();
    raftwerk::view::say::speak(&browser::language());
    if !practice::is_requested() {
        root::begin();
    }
}

/// Draws the page in the place of its first picture. To make the model and to draw it takes a small machine a tenth of a second each, so
/// `www/boot.js` calls this in a task of its own: in between the browser can answer.
#[wasm_bindgen]
pub fn show() {
    if let Some(element) = gloo_utils::document().get_element_by_id("page") {
        if practice::is_requested() {
            yew::Renderer::<practice::Practice>::with_root(element).render();
        } else {
            yew::Renderer::<root::Root>::with_root(element).render();
        }
    }
}
