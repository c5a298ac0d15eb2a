//! Draws the panels beside the cluster view: the node table, the tabs, and the selected tab's content. A tab has one or
//! more [`Pane`]s, each drawn by its own feature from the prepared [`Contents`].

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::view::message_filter::Spacing;
use crate::app::panels::events::ui::list::event_list;
use crate::app::panels::events::ui::next_events::{BulkActions, NextEvents, possible_bulk_actions};
use crate::app::panels::executor::ui::panel::executor_panel;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::protocol_view::model::contents::Contents;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::panels::rules::ui::RuleList;
use crate::app::panels::rules::ui::states::diagram;
use crate::app::panels::sequence::ui::SequenceDiagram;
use crate::app::panels::{analysis, outcomes, sequence};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::{Highlights, Table};
use crate::app::stage::playback::model::bulk::Bulk;
use crate::app::stage::playback::ui::transport::button_icon;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;
use crate::raft::{ReplicaSet, Variant};
use crate::report::wording;
use crate::sim::FlightName;
use yew::prelude::*;

/// The tabs, each with the Fluent id of its label and its panes. Selecting a tab opens its first pane.
const TABS: [(&str, &[Pane]); 6] = [
    ("list-events", &[Pane::Next]),
    ("state", &[Pane::State]),
    ("tab-rules", &[Pane::Rules, Pane::AllRules, Pane::States]),
    ("tab-sequence", &[Pane::Sequence]),
    ("executor", &[Pane::Executor, Pane::Modes]),
    ("tab-analysis", &[Pane::Election, Pane::Entries, Pane::Safety, Pane::Statistics]),
];

/// The parts of *Analysis*, each with the Fluent id of its label.
const ANALYSES: [(&str, Pane); 4] = [
    ("outcomes", Pane::Election),
    ("outlook", Pane::Entries),
    ("panel-safety", Pane::Safety),
    ("statistics-title", Pane::Statistics),
];

fn tab_label_id(pane: Pane) -> &'static str {
    TABS.iter().find(|(_, panes)| panes.contains(&pane)).map_or("table", |(label_id, _)| label_id)
}

/// The callbacks for the requests that an [`Effect`] cannot express.
pub struct PanelCallbacks {
    /// Delivers or drops many messages at once.
    pub on_bulk_action: Callback<Bulk>,
    pub show_me: Callback<ShowMe>,
    /// Searches for a shorter run with the same safety violation.
    pub shrink: Callback<()>,
    /// Opens a rule's variant in *What if?*.
    pub open_variant: Callback<Variant>,
    /// The pointer is on the row of this message, or has left it.
    pub hover_message: Callback<Option<FlightName>>,
}

#[derive(Clone, Copy)]
pub struct Panels<'a> {
    pub run: RunContext<'a>,
    pub controls: Controls,
    pub arrangement: Arrangement,
    pub contents: &'a Contents,
    /// The message whose arrow is under the pointer.
    pub hovered_message: Option<FlightName>,
    /// The width and the height of the sequence diagram, in pixels.
    pub diagram_size: Point,
    /// The size of 1 rem in pixels.
    pub rem: f64,
    /// Whether the table has a place of its own on this screen, and so needs no tab.
    pub has_table_room: bool,
    pub callbacks: &'a PanelCallbacks,
    pub on_effect: &'a Callback<Effect>,
}

impl Panels<'_> {
    pub fn view(self) -> Html {
        match self.arrangement {
            Arrangement::Simple(None) => Html::default(),
            Arrangement::Simple(Some(pane)) => self.dock(pane, Html::default()),
            Arrangement::Tabs(pane) => self.dock(pane, self.bar(pane)),
            Arrangement::Workspace(pane) | Arrangement::TallTab(pane) => self.workspace(pane),
        }
    }

    /// A single panel with `bar` on top, which holds the node table, another pane, or both.
    fn dock(self, pane: Pane, bar: Html) -> Html {
        let table = || {
            html! {
                <div class="panel-body">
                    { self.table() }
                    <div class="table-foot">{ self.legend() }{ self.edit_button() }</div>
                </div>
            }
        };
        let label_id = tab_label_id(pane);
        html! {
            <section class="panel dock" aria-label={label!(label_id)} data-tab={label_id}>
                { bar }
                <div class="dock-bodies">
                    if self.arrangement.shows(Pane::State) {
                        { table() }
                    }
                    if pane != Pane::State {
                        <div class="panel-body">{ self.pane_body(pane) }</div>
                    }
                </div>
            </section>
        }
    }

    /// The layout for large screens: a panel with tabs, and a second one for the node table.
    fn workspace(self, pane: Pane) -> Html {
        let has_table = self.arrangement.shows(Pane::State);
        let is_maximised = self.run.is_panel_maximised();
        let class = classes!("panel", "tab-panel", (!has_table).then_some("tall"), is_maximised.then_some("maximised"));
        html! {
            <>
                <section {class} aria-label={label!(tab_label_id(pane))}>
                    { self.bar(pane) }
                    <div class="panel-body">{ self.pane_body(pane) }</div>
                </section>
                if has_table {
                    { self.dock(Pane::State, Html::default()) }
                }
            </>
        }
    }

    /// The tabs, and the button that gives their panel the space of the cluster view.
    fn bar(self, pane: Pane) -> Html {
        let is_maximised = self.run.is_panel_maximised();
        let button_label = label!(if is_maximised { "frame-restore" } else { "frame-maximise" });
        html! {
            <div class="panel-bar">
                { self.tabs(pane) }
                if pane != Pane::Modes && self.run.compared_run.is_none() {
                    <Button
                        kind={ButtonKind::Quiet}
                        size={ButtonSize::Small}
                        class="maximise"
                        label={button_label.clone()}
                        title={button_label}
                        onclick={click_handler(Effect::Maximise(!is_maximised), self.on_effect)}
                    >
                        { button_icon(if is_maximised { "M14 7H9V2M2 9H7V14" } else { "M9 3H13V7M7 13H3V9" }) }
                    </Button>
                }
            </div>
        }
    }

    fn tabs(self, current_pane: Pane) -> Html {
        let is_offered = |pane| match pane {
            Pane::State => !self.has_table_room,
            Pane::Sequence => true,
            _ => self.run.session.is_some(),
        };
        let tabs = TABS.iter().filter(|(_, panes)| is_offered(panes[0]));
        html! {
            <p class="tabs panel-tabs" role="group" aria-label={label!("panels")}>
                for (label_id, panes) in tabs {
                    <Button kind={ButtonKind::Tab} pressed={panes.contains(&current_pane)}
                        onclick={click_handler(Effect::Protocol(ProtocolMsg::Show(panes[0])), self.on_effect)}>
                        { label!(label_id) }
                    </Button>
                }
            </p>
        }
    }

    fn table(self) -> Html {
        let Some(table) = &self.contents.table else { return Html::default() };
        // What the text of the current lesson chapter refers to is highlighted.
        let references = self.run.references().unwrap_or_default();
        let deciding_cell = self.contents.inspection.as_ref().and_then(|inspection| inspection.deciding_variable());
        let speech_bubble_cells = self.run.callout.into_iter().flat_map(|callout| callout.reason.variables.clone());
        // Beside framed entries, highlighted node numbers would look like their indexes.
        let has_frames =
            self.run.reached_beat().is_some_and(|beat| beat.offset.is_some()) && self.run.compared_run.is_none();
        let highlights = Highlights {
            nodes: if has_frames { ReplicaSet::default() } else { references.nodes },
            variables: references.variables,
            offsets: self.run.referenced_offsets(),
            cells: deciding_cell.into_iter().chain(speech_bubble_cells).collect(),
        };
        let selectable: ReplicaSet = match self.run.session {
            Some(session) if self.controls.has_selectable_entries => session.sim().ids().collect(),
            _ => ReplicaSet::default(),
        };
        html! {
            <Table
                table={table.clone()}
                {highlights}
                send={self.on_effect.clone()}
                selectable_rows={selectable}
                is_playing={self.run.is_moving}
            />
        }
    }

    /// The legend, or while the user pages through a long log, the controls for that.
    fn legend(self) -> Html {
        let Some(table) = &self.contents.table else { return Html::default() };
        let Some(offset) = self.run.protocol_view.first_entry else { return legend(table) };
        let scroll_log_to = |first_offset| Effect::Protocol(ProtocolMsg::FirstEntry(first_offset));
        let oninput = self.on_effect.reform(move |event| scroll_log_to(input_value(&event).parse().ok()));
        html! {
            <p class="legend browsing">
                <input
                    type="range"
                    aria-label={label!("table-position")}
                    min="0"
                    max={table.columns.last().map_or(0, |column| column.last_offset).to_string()}
                    value={offset.to_string()}
                    {oninput}
                />
                <Button kind={ButtonKind::Text} onclick={click_handler(scroll_log_to(None), self.on_effect)}>
                    { label!("table-follow") }
                </Button>
            </p>
        }
    }

    fn edit_button(self) -> Html {
        let is_protocol_view = self.run.view_state.is_protocol_view;
        html! {
            if is_protocol_view && self.run.is_sandbox() && !browser::is_embedded() {
                <Button
                    kind={ButtonKind::Text}
                    size={ButtonSize::Small}
                    onclick={click_handler(Effect::Toggle(Overlay::STATE_EDITOR), self.on_effect)}
                >
                    { label!("editor-open") }
                </Button>
            }
        }
    }

    fn events(self) -> Html {
        let (run, Some(session), Some(events)) = (self.run, self.run.session, &self.contents.next_events) else {
            return Html::default();
        };
        let nodes: Vec<_> = session.sim().ids().map(|id| (id, wording::short_node_name(session, id))).collect();
        let possible_actions = possible_bulk_actions(session.sim(), run.is_moving);
        let send = Callback::from({
            let is_sandbox = run.is_sandbox();
            let on_effect = self.on_effect.clone();
            let on_bulk_action = self.callbacks.on_bulk_action.clone();
            // A lesson controls playback itself, so its waves arrive at once.
            move |action| match action {
                Bulk::DeliverUntilIdle if is_sandbox => on_effect.emit(Effect::Toolbar(ToolbarMsg::DeliverAll)),
                _ => on_bulk_action.emit(action),
            }
        });
        let next_events = html! {
            <>
                <BulkActions {nodes} {possible_actions} {send} />
                <NextEvents
                    events={events.clone()}
                    previews={self.contents.previews.clone()}
                    node_names={session.names().to_vec()}
                    selected_event={run.view_state.inspected_event()}
                    hovered_message={self.hovered_message}
                    on_hover={self.callbacks.hover_message.clone()}
                    on_effect={self.on_effect.clone()}
                />
            </>
        };
        event_list(run, session, next_events, self.on_effect)
    }

    fn analysis(self, pane: Pane) -> Option<Html> {
        let Self { run, contents, callbacks, on_effect, .. } = self;
        Some(match pane {
            Pane::Election => outcomes::ui::outcomes_pane(contents.outcomes.as_ref(), &callbacks.show_me),
            Pane::Entries => outcomes::ui::safe_entries_pane(run, contents.forecasts.as_deref(), &callbacks.show_me),
            Pane::Safety => analysis::ui::safety::properties(run.session?, on_effect, &callbacks.shrink),
            _ => analysis::ui::statistics::tables(run, run.session?, on_effect),
        })
    }

    /// The content of a pane.
    fn pane_body(self, pane: Pane) -> Html {
        let (run, contents, on_effect) = (self.run, self.contents, self.on_effect);
        let pane_switch = |options: &[(&str, Pane)]| {
            html! {
                <p class="switch small">
                    for &(label_id, option) in options {
                        <Button kind={ButtonKind::Segment} size={ButtonSize::Small} pressed={option == pane}
                            onclick={click_handler(Effect::Protocol(ProtocolMsg::Show(option)), on_effect)}>
                            { label!(label_id) }
                        </Button>
                    }
                </p>
            }
        };
        // In the simple view, only a lesson shows a pane other than the node table.
        let is_lesson = matches!(self.arrangement, Arrangement::Simple(_));
        match (pane, contents) {
            (Pane::Next, _) => self.events(),
            (Pane::Rules | Pane::AllRules, Contents { rules: Some(rules), .. }) => html! {
                <>
                    { pane_switch(&[("states-list", pane), ("states-diagram", Pane::States)]) }
                    <RuleList
                        rules={rules.clone()}
                        is_playing={run.is_moving}
                        search_result={run.protocol_view.found_rule}
                        on_effect={on_effect.clone()}
                        protocol={run.session.map(|session| session.base().protocol.clone())}
                        on_variant={self.callbacks.open_variant.clone()}
                    />
                </>
            },
            (Pane::States, Contents { state_diagram: Some(states), .. }) => html! {
                <>
                    if !is_lesson {
                        { pane_switch(&[("states-list", Pane::Rules), ("states-diagram", pane)]) }
                    }
                    { diagram(states, !is_lesson) }
                </>
            },
            (Pane::Election | Pane::Entries | Pane::Safety | Pane::Statistics, _) => {
                // The key gives each part its own scroll position.
                html! { <key={format!("{pane:?}")}>{ pane_switch(&ANALYSES) }{ self.analysis(pane) }</> }
            }
            (Pane::Executor | Pane::Modes, Contents { executor_picture: Some(picture), .. }) => {
                executor_panel(run, picture, is_lesson, on_effect)
            }
            (Pane::Sequence, Contents { sequence: Some(sequence), .. }) => html! {
                <>
                    // The lessons use the diagram to show delays.
                    <SequenceDiagram
                        sequence={sequence.clone()}
                        activity={contents.activity.clone()}
                        spacing={if is_lesson { Spacing::ByTime } else { run.protocol_view.spacing }}
                        size={self.diagram_size}
                        rem={self.rem}
                        on_effect={on_effect.clone()}
                    />
                    if let Some(session) = run.session.filter(|_| !is_lesson) {
                        { sequence::ui::diagram_controls(run, sequence, session.length(), on_effect) }
                    }
                </>
            },
            _ => Html::default(),
        }
    }
}
