//! Renders the [`Slide`] into the content of `<template id="slide">`, which is no part of the visible page.
//! `www/bridge/drawing.js` turns it into an image.

use crate::app::common::ui::browser;
use crate::app::common::ui::recap::recap_list;
use crate::app::shell::model::slide::{ComparedSide, Slide, SlideShape};
use crate::app::stage::callout::ui::{callout_annotation, callout_block};
use crate::app::stage::callout::view::placement::place_whole_bubble;
use crate::app::stage::cluster::ui::drawing::ClusterView;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::narration::ui::results::ResultTableView;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::playback::model::recorded::TravellingWave;
use crate::raft::ReplicaSet;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlTemplateElement};
use yew::prelude::*;

fn host() -> Option<HtmlElement> {
    let template: HtmlTemplateElement = gloo_utils::document().get_element_by_id("slide")?.dyn_into().ok()?;
    template.content().first_element_child()?.dyn_into().ok()
}

fn table_view(table: Option<&Rc<NodeTable>>) -> Html {
    html! {
        if let Some(table) = table {
            <div class="panel">
                <Table table={table.clone()} />
                { legend(table) }
            </div>
        }
    }
}

/// The headings of two compared runs, and the second run. Each is a child of the slide, which is traced by itself.
fn compared_view(side: &ComparedSide, viewport: &Viewport) -> Option<Html> {
    let layout = viewport.layout.as_ref()?;
    let heading = |(name, headline): (&String, &String)| {
        html! {
            <div class="slide-heading">
                <b>{ name.clone() }</b>
                <p>{ headline.replace(" = ", "\u{a0}=\u{a0}") }</p>
            </div>
        }
    };
    Some(html! {
        <>
            { for side.names.iter().zip(&side.headlines).map(heading) }
            <ClusterView
                scene={side.scene.clone()}
                layout={layout.clone()}
                arrows={viewport.motion.arrows()}
                motion={viewport.motion.clone()}
                selected={None}
                pointed={ReplicaSet::default()}
                size={Some((layout.area().width, layout.area().height))}
                request_receipt={side.request_receipt.clone()}
                on_press={Callback::noop()}
            />
            { table_view(side.table.as_ref()) }
        </>
    })
}

pub struct SlideView {
    slide: Slide,
    viewport: Viewport,
    compared_viewport: Viewport,
}

impl SlideView {
    /// Continues from the previous view, so that the arrows of a video keep their routes.
    pub fn new(slide: Slide, previous: Option<Self>, at_us: u64) -> Self {
        let rem = browser::rem_px();
        let (mut viewport, mut compared_viewport) =
            previous.map(|view| (view.viewport, view.compared_viewport)).unwrap_or_default();
        viewport.area = Some(StageArea {
            width: slide.layout.stage_width * rem,
            height: slide.layout.stage_height * rem,
            rem,
            has_client: true,
        });
        viewport.content.clients = slide.clients.clone();
        viewport.content.client_count = slide.client_count;
        viewport.content.request_receipt.clone_from(&slide.request_receipt);
        viewport.content.details = slide.details.clone();
        viewport.lay_out(&slide.scene, at_us, &[]);
        if let Some(side) = &slide.compared {
            compared_viewport.area = viewport.area;
            compared_viewport.content.request_receipt.clone_from(&side.request_receipt);
            compared_viewport.lay_out(&side.scene, side.playhead_us, &[]);
        }
        Self { slide, viewport, compared_viewport }
    }

    /// Positions the arrows and the timers, and passes the sizes to the styles.
    pub fn draw(&self, at_us: u64, wave: TravellingWave) {
        let Some((layout, host)) = self.viewport.layout.as_ref().zip(host()) else { return };
        self.viewport.motion.set_wave_progress(wave.progress, wave.only_message);
        self.viewport.motion.draw(&self.slide.scene, layout, at_us, 0.0, /* has_reduced_motion */ true);
        if let Some((side, layout)) = self.slide.compared.as_ref().zip(self.compared_viewport.layout.as_ref()) {
            let motion = &self.compared_viewport.motion;
            motion.draw(&side.scene, layout, side.playhead_us, 0.0, /* has_reduced_motion */ true);
        }
        let area = layout.area();
        for (name, pixels) in [
            ("--r", layout.radius),
            ("--stage-width", area.width),
            ("--stage-height", area.height),
            ("--row", self.slide.layout.row_height * area.rem),
        ] {
            let _ = host.style().set_property(name, &format!("{pixels}px"));
        }
    }

    /// `class` selects the styles that the picture has on the page.
    pub fn view(&self, class: Classes) -> Option<Html> {
        let Self { slide, viewport, compared_viewport } = self;
        let Slide { text, scene, callout, .. } = slide;
        let layout = viewport.layout.as_ref()?;
        let arrows = viewport.motion.arrows();
        let bubble = callout.as_ref().and_then(|callout| place_whole_bubble(callout, scene, layout, &arrows));
        let annotation = callout.as_ref().map(|callout| callout_annotation(callout, bubble.as_ref(), scene, layout));
        let shape_class = match slide.layout.shape {
            SlideShape::Columns => "",
            SlideShape::TableBelow => "table-below",
            SlideShape::TextAbove => "text-above",
            SlideShape::Pair => "two-runs",
        };
        let content = html! {
            <div class={classes!("slide", shape_class, class)}>
                <div class="slide-text">
                    <h1>{ text.headline.replace(" = ", "\u{a0}=\u{a0}") }</h1>
                    <p>{ text.body.replace(" = ", "\u{a0}=\u{a0}") }</p>
                    if let Some(table) = &slide.differences.table {
                        <ResultTableView table={table.clone()} />
                    }
                    if let Some(sentence) = &slide.differences.sentence {
                        <p>{ sentence.clone() }</p>
                    }
                    { recap_list(&text.recap, crate::label!("recap")) }
                    { for text.choices.iter().map(|choice| html! { <p class="slide-choice">{ choice.clone() }</p> }) }
                    if let (Some(callout), None) = (callout, &bubble) {
                        { callout_block(callout, scene) }
                    }
                </div>
                <ClusterView
                    scene={scene.clone()}
                    layout={layout.clone()}
                    {arrows}
                    motion={viewport.motion.clone()}
                    selected={None}
                    pointed={ReplicaSet::default()}
                    size={Some((layout.area().width, layout.area().height))}
                    clients={slide.clients.clone()}
                    request_receipt={slide.request_receipt.clone()}
                    groups={slide.bands.clone()}
                    referenced={slide.marked_nodes}
                    annotation={annotation.unwrap_or_default()}
                    on_press={Callback::noop()}
                />
                { table_view(slide.table.as_ref()) }
                { slide.compared.as_ref().and_then(|side| compared_view(side, compared_viewport)) }
            </div>
        };
        Some(create_portal(content, host()?.into()))
    }
}
