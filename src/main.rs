//! The page's wasm exports. They are defined here so that the npm package and the log worker do not link the page.

#[cfg(target_arch = "wasm32")]
mod exports {
    use raftwerk::internal::entry;
    use wasm_bindgen::prelude::*;

    #[wasm_bindgen(js_name = loadLanguage)]
    pub async fn load_language(code: String) -> Result<(), JsValue> {
        entry::load_language(&code).await
    }

    // Creates the page's model. `linked_lesson` is the downloaded file of the lesson that the URL names.
    #[wasm_bindgen]
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot borrow an optional string")]
    pub fn begin(language_code: &str, linked_lesson: Option<String>) {
        entry::begin(language_code, linked_lesson.as_deref());
    }

    // Renders the page in place of the static picture that is shown while the wasm loads.
    #[wasm_bindgen]
    pub fn show() {
        entry::show();
    }

    // The web worker's entry point. Runs a task, such as a search for a safety violation, and reports in JSON.
    #[wasm_bindgen]
    pub fn hunt(task: &str, report: &js_sys::Function) -> Result<(), JsValue> {
        entry::hunt(task, report)
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    eprintln!("the page runs in a browser: cargo xtask serve");
}
