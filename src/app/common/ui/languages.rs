//! Downloads the wording of a language that the page does not embed.

use crate::text::fluent::{FILES, is_available, store_downloaded};
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

#[wasm_bindgen]
extern "C" {
    /// Downloads this version's copy of a file. `www/boot.js` and `www/hunter.js` define it.
    #[wasm_bindgen(js_name = fetchAsset)]
    pub fn fetch_asset(name: &str) -> Promise;
}

/// Makes a language available.
///
/// # Errors
/// If one of its files cannot be downloaded.
pub async fn load_language(code: &str) -> Result<(), JsValue> {
    if is_available(code) {
        return Ok(());
    }
    let requests: js_sys::Array = FILES.iter().map(|file| fetch_asset(&format!("locales/{code}/{file}"))).collect();
    let mut file_texts = Vec::new();
    for response in js_sys::Array::from(&JsFuture::from(Promise::all(&requests)).await?) {
        let response: Response = response.dyn_into()?;
        if !response.ok() {
            return Err(js_sys::Error::new(&format!("{}: HTTP {}", response.url(), response.status())).into());
        }
        file_texts.push(JsFuture::from(response.text()?).await?.as_string().unwrap_or_default());
    }
    store_downloaded(code, file_texts);
    Ok(())
}
