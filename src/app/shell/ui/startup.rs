//! Starts the page. `www/boot.js` calls these functions in separate tasks, so that the browser stays responsive.

use super::root;
use super::update_offer::UpdateOffer;
use crate::app::common::ui::browser;

/// Creates the model.
pub fn begin() {
    browser::report_panics();
    crate::app::common::view::wording::speak(&browser::language());
    root::begin();
}

/// Renders the page in place of its static first picture.
pub fn show() {
    if let Some(element) = gloo_utils::document().get_element_by_id("update") {
        yew::Renderer::<UpdateOffer>::with_root(element).render();
    }
    if let Some(element) = gloo_utils::document().get_element_by_id("page") {
        yew::Renderer::<root::Root>::with_root(element).render();
    }
}
