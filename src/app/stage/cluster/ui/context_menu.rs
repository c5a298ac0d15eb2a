//! The pop-up menu of a selected node, message, client or partition.

use crate::app::common::ui::browser;
use crate::app::stage::cluster::model::actions::{Act, Menu, Row};
use crate::app::stage::cluster::view::layout::Floor;
use crate::app::stage::cluster::view::placement::Point;
use std::rc::Rc;
use yew::prelude::*;

/// The least distance from the edge of the page, in pixels.
const EDGE: f64 = 8.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ContextMenuProps {
    pub menu: Rc<Menu>,
    /// The name of a selected node.
    pub title: Option<String>,
    pub names: Rc<[String]>,
    pub floor: Rc<Floor>,
    /// Where the thing is on the stage.
    pub at: Point,
    pub stage: NodeRef,
    /// A row was pressed: what it does; nothing for *All details*.
    pub on_act: Callback<Option<Act>>,
    /// The text, key and effect of the rows that the released [`Act`] cannot express.
    pub extras: Vec<(String, char, Callback<()>)>,
}

/// Puts the menu against its subject, on the outside of the ring if it fits there. After a click the focus is on the menu
/// itself, where `Space` still plays; on the first row it would crash a node.
fn open(menu: &NodeRef, stage: &NodeRef, floor: &Floor, at: Point) {
    let (Some(menu), Some(stage)) = (menu.cast::<web_sys::HtmlElement>(), stage.cast::<web_sys::Element>()) else {
        return;
    };
    let (own, ground) = (menu.get_bounding_client_rect(), stage.get_bounding_client_rect());
    let Some(page) = menu.offset_parent().map(|it| it.get_bounding_client_rect()) else { return };
    let (x, y, gap) = (ground.left() - page.left() + at.0, ground.top() - page.top() + at.1, 1.4 * floor.radius);
    let (before, after) = (x - gap - own.width(), x + gap);
    let is_left = at.0 < ground.width() / 2.0 - 5.0 && before > 0.0 || after + own.width() > page.width();
    let top = (y - own.height() / 2.0).min(page.height() - own.height() - EDGE).max(EDGE);
    let style = menu.style();
    let _ = style.set_property("left", &format!("{}px", if is_left { before.max(EDGE) } else { after }));
    let _ = style.set_property("top", &format!("{top}px"));
    if !browser::has_focus() {
        browser::focus(&menu);
    } else if !browser::has(".menu:focus-within") {
        browser::focus_first(".menu button");
    }
}

#[component]
pub fn ContextMenu(props: &ContextMenuProps) -> Html {
    let ContextMenuProps { menu, title, names, on_act, extras, .. } = props;
    let element = use_node_ref();
    use_effect_with((props.at, props.floor.clone(), menu.name.clone()), {
        let (element, stage) = (element.clone(), props.stage.clone());
        move |(at, floor, _)| open(&element, &stage, floor, *at)
    });
    let press = {
        let (menu, on_act, extras, element) = (menu.clone(), on_act.clone(), extras.clone(), element.clone());
        Callback::from(move |event: KeyboardEvent| {
            let key = event.key().to_ascii_uppercase();
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            if let arrow @ ("ARROWDOWN" | "ARROWUP") = key.as_str() {
                event.prevent_default();
                browser::move_in_menu(&element, arrow == "ARROWDOWN");
            } else if let Some(row) = menu.rows.iter().find(|row| key == row.letter.to_string()) {
                event.prevent_default();
                event.stop_propagation();
                on_act.emit(row.act);
            } else if let Some((.., on)) = extras.iter().find(|(_, letter, _)| key == letter.to_string()) {
                event.prevent_default();
                event.stop_propagation();
                on.emit(());
            }
        })
    };
    let item = |text: &String, key: char, onclick: Callback<MouseEvent>| {
        html! { <button type="button" role="menuitem" {onclick}>{ text.clone() }<kbd>{ key }</kbd></button> }
    };
    let row = |&Row { ref text, letter, act }: &Row| item(text, letter, on_act.reform(move |_| act));
    html! {
        <div class="menu" ref={element} role="menu" tabindex="-1" aria-label={menu.name.clone()} onkeydown={press}>
            <p role="presentation">
                if let Some(title) = title { <b class="subject">{ title.clone() }</b> }
                { menu.reason.plain(names) }
            </p>
            { for menu.rows.iter().filter(|it| it.act.is_some()).map(row) }
            { for extras.iter().map(|(text, key, on)| item(text, *key, on.reform(|_| ()))) }
            { for menu.rows.iter().filter(|it| it.act.is_none()).map(row) }
        </div>
    }
}
