//! A drop-down list that follows the model.

use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SelectProps {
    pub options: Rc<[String]>,
    pub selected: usize,
    pub on_change: Callback<usize>,
    /// The accessible name, if no label provides it.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The id of the element that shows the error.
    #[prop_or_default]
    pub error_id: Option<String>,
}

#[component]
pub fn Select(SelectProps { options, selected, on_change, label, error_id }: &SelectProps) -> Html {
    // The `selected` attribute has no effect once the user has made a choice.
    let element = use_node_ref();
    use_effect_with((element.clone(), *selected, options.len()), |(element, selected, _)| {
        element.cast::<HtmlSelectElement>().inspect(|select| select.set_value(&selected.to_string()));
    });
    let onchange = on_change
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0));
    let render_option =
        |(index, text): (usize, &String)| html! { <option value={index.to_string()}>{ text.clone() }</option> };
    html! {
        <select
            ref={element}
            aria-label={label.clone()}
            aria-invalid={error_id.is_some().to_string()}
            aria-describedby={error_id.clone()}
            {onchange}
        >
            { for options.iter().enumerate().map(render_option) }
        </select>
    }
}
