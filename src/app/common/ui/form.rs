//! Keeps what the user types into a panel's fields in the page's model, so that it survives when the components are
//! unmounted. A component gets its fields by name, from [`use_form`].

use crate::app::common::model::fields::Fields;
use std::str::FromStr;
use yew::prelude::*;

/// The context of the open panel's fields.
#[derive(Clone, Default, PartialEq)]
pub struct PanelForm {
    pub fields: Fields,
    /// Takes a field's name and its new text.
    pub on_input: Callback<(String, String)>,
}

impl PanelForm {
    /// A field's value, and the callback that changes it.
    pub fn field<T: FromStr + ToString + 'static>(&self, name: &str, initial_value: T) -> (T, Callback<T>) {
        let value = self.fields.get(name).and_then(|text| text.parse().ok());
        let name = name.to_owned();
        (value.unwrap_or(initial_value), self.on_input.reform(move |value: T| (name.clone(), value.to_string())))
    }

    /// A field that is reset whenever its initial value changes, because that value is part of its key.
    pub fn resetting_field(&self, name: &str, initial_value: String) -> (String, Callback<String>) {
        self.field(&format!("{name} {initial_value}"), initial_value)
    }
}

#[hook]
pub fn use_form() -> PanelForm {
    use_context().unwrap_or_default()
}
