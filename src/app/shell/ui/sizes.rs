//! The measured sizes from which the page lays out its drawings.

use crate::app::common::ui::browser;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::node_table::view::columns::{LogSpace, Tightening};
use gloo_utils::document;

/// The node table of the current run.
const TABLE: &str = ".page .node-table:not(.comparison-stage *)";
/// The least height of a table row in which a log entry has room for two lines.
const LARGE_ROW_REM: f64 = 2.6;
/// The same for a compact entry.
const COMPACT_ROW_REM: f64 = 1.875;

/// The sizes of the page and its regions in pixels. Each `Point` is a width and a height.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    pub rem: f64,
    pub screen_size: Point,
    pub timeline_width: f64,
    pub table_width: f64,
    /// The height of a row of the table.
    pub row_height: f64,
    /// The space-time diagram.
    pub diagram_size: Point,
    pub is_presentation: bool,
}

/// The width and the height of the first matching element, or zeros if there is none.
fn element_size(selector: &str) -> Point {
    let bounds = document().query_selector(selector).ok().flatten().map(|element| element.get_bounding_client_rect());
    bounds.map_or((0.0, 0.0), |rect| (rect.width(), rect.height()))
}

impl Sizes {
    pub fn measure() -> Self {
        Self {
            rem: browser::rem_px(),
            screen_size: element_size("#page"),
            timeline_width: element_size(".time").0,
            table_width: element_size(TABLE).0,
            row_height: element_size(".page > .dock tbody th").1,
            diagram_size: element_size(".diagram"),
            is_presentation: browser::has_element("[data-view=projector]"),
        }
    }

    /// Measures again. What is out of sight keeps its size, because each change costs a second render and layout.
    pub fn updated(self) -> Self {
        let mut sizes = Self::measure();
        if sizes.diagram_size == (0.0, 0.0) {
            sizes.diagram_size = self.diagram_size;
        }
        let table = document().query_selector(TABLE).ok().flatten();
        if self.table_width > 0.0 && table.is_some_and(|table| browser::is_hidden(&table)) {
            (sizes.table_width, sizes.row_height) = (self.table_width, self.row_height);
        }
        sizes
    }

    pub fn screen_rem(self) -> Point {
        (self.screen_size.0 / self.rem, self.screen_size.1 / self.rem)
    }

    /// The widths of the table and the diagram, in rem. A table that is not on screen gets the page's width.
    pub fn widths(self) -> Widths {
        let table_width = if self.table_width > 0.0 { self.table_width } else { self.screen_size.0 };
        Widths {
            table_space: LogSpace {
                width_rem: table_width / self.rem,
                is_large: self.row_height >= LARGE_ROW_REM * self.rem,
                tightening: match self.is_presentation {
                    false => Tightening::Nothing,
                    true if self.row_height >= COMPACT_ROW_REM * self.rem => Tightening::VariablesAndSize,
                    true => Tightening::Variables,
                },
            },
            diagram_rem: self.diagram_size.0 / self.rem,
        }
    }
}
