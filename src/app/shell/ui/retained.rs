//! Lets a render leave out a region of the page, which then stays as it is.

use crate::app::common::ui::controls::nothing;
use yew::prelude::*;

#[derive(Properties)]
pub struct RetainedProps {
    /// `None` keeps the previous content.
    pub content: Option<Html>,
}

/// Any new content counts as a change, because comparing two trees would cost as much as reconciling them.
impl PartialEq for RetainedProps {
    fn eq(&self, other: &Self) -> bool {
        self.content.is_none() && other.content.is_none()
    }
}

pub struct Retained;

impl Component for Retained {
    type Message = ();
    type Properties = RetainedProps;

    fn create(_: &Context<Self>) -> Self {
        Self
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &RetainedProps) -> bool {
        ctx.props().content.is_some()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <>{ ctx.props().content.clone().unwrap_or_default() }{ nothing() }</> }
    }
}
