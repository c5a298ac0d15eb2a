//! Helpers with which an animation frame changes SVG elements directly, without a Yew render.

use yew::NodeRef;

/// How long a step or a manual delivery is animated, in milliseconds.
pub const STEP_MS: f64 = 280.0;

/// Leaves an attribute alone if it has that value. The browser would otherwise lay out and paint the shape again.
pub fn set_attribute(element: &NodeRef, name: &str, value: &str) {
    if let Some(element) = element.cast::<web_sys::Element>()
        && element.get_attribute(name).as_deref() != Some(value)
    {
        let _ = element.set_attribute(name, value);
    }
}

/// Changes an element's text in place. A new text node would make the browser restyle everything that a `:has` rule
/// could select.
pub fn set_text(element: &NodeRef, text: &str) {
    if let Some(element) = element.get()
        && element.text_content().as_deref() != Some(text)
    {
        let text_node = element.first_child().filter(|child| child.node_type() == web_sys::Node::TEXT_NODE);
        text_node.unwrap_or(element).set_text_content(Some(text));
    }
}

/// Adds or removes an attribute for the styles.
pub fn toggle_attribute(element: &NodeRef, name: &str, is_on: bool) {
    if let Some(element) = element.cast::<web_sys::Element>() {
        let _ = element.toggle_attribute_with_force(name, is_on);
    }
}

/// Maps the elapsed fraction of an animation to its progress, so that it slows down towards the end.
pub fn ease_out(fraction: f64) -> f64 {
    1.0 - (1.0 - fraction.clamp(0.0, 1.0)).powi(3)
}
