//! Starts the page. `www/boot.js` calls these functions in separate tasks, so that the browser stays responsive.

use super::root;
use super::update_offer::UpdateOffer;
use crate::app::common::ui::browser;
use crate::lesson::Lesson;

/// Creates the model. `lesson_file` is the file of the lesson that the URL names, if it has been downloaded.
pub fn begin(language_code: &str, lesson_file: Option<&str>) {
    browser::report_panics();
    crate::report::wording::switch_language(language_code);
    root::create_app(lesson_file.and_then(Lesson::read_linked));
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
