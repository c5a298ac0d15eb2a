//! Offers to repeat a download that has failed. `www/bridge/retry.js` keeps the offers, and lists the downloads' names.

use super::bridge::Bridge;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = offerRetry)]
    fn open_offer(download: &str) -> js_sys::Promise;
}

/// Reports a failed download, and returns whether the user has selected *Try again*.
pub async fn offer_retry(download: &str) -> bool {
    JsFuture::from(open_offer(download)).await.is_ok_and(|is_accepted| is_accepted.is_truthy())
}

/// Repeats a download until it succeeds, or until the user gives up.
pub async fn with_retries<T>(download: &str, attempt: impl AsyncFn() -> Option<T>) -> Option<T> {
    Bridge::WithdrawRetry.send(download);
    loop {
        let result = attempt().await;
        if result.is_some() || !offer_retry(download).await {
            return result;
        }
    }
}
