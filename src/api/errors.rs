//! The errors that the JavaScript package throws. Each is an `Error` named `RaftwerkError`, with a code and the path of
//! the invalid field.

use crate::report::wording;
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError};
use crate::session::{ActError, Session};
use js_sys::{Error, Reflect};
use wasm_bindgen::JsValue;

/// Creates a `RaftwerkError`. A non-empty path is prefixed to the message.
pub fn error(code: &str, path: &str, message: &str) -> JsValue {
    let full_message = if path.is_empty() { message.to_owned() } else { format!("{path}: {message}") };
    let error = Error::new(&full_message);
    error.set_name("RaftwerkError");
    for (field, value) in [("code", code), ("path", path)] {
        let _ = Reflect::set(&error, &field.into(), &value.into());
    }
    error.into()
}

/// Converts an error in the input.
pub fn input_error(problem: &InputError) -> JsValue {
    error(problem.code.name(), &problem.path, &problem.message)
}

pub fn link_error(problem: &LinkError) -> JsValue {
    match problem {
        LinkError::Invalid(invalid_input) => input_error(invalid_input),
        LinkError::Damaged | LinkError::Unknown(_) => error(problem.code(), "", &problem.to_string()),
    }
}

/// Converts the reason why an action could not be performed.
pub fn act_error(session: &Session, act_error: &ActError) -> JsValue {
    match act_error {
        ActError::Input(invalid_input) => input_error(invalid_input),
        ActError::Command(_) | ActError::TooManyBranches => {
            error(Code::CannotBeDone.name(), "", &wording::plain(session, &wording::action_error(act_error)))
        }
    }
}
