//! The product name and the navigation.

use crate::app::common::view::wording::PRODUCT;
use crate::label;
use yew::prelude::*;

pub fn header(nav: Html) -> Html {
    html! {
        <header>
            <p class="name">{ PRODUCT }</p>
            <p class="tagline">{ label!("tagline") }</p>
            { nav }
        </header>
    }
}
