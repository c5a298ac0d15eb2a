//! The words of a message's label, made from its [`ArrowText`].

use crate::app::stage::cluster::view::lines::wrap;
use crate::app::stage::cluster::view::messages::{ArrowText, Flight, MessageStyle};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::walls::Wall;
use crate::label;
use crate::sim::client_number;

/// The widths at which the long and the short label of a message in a wall are wrapped, in units of the font size.
const WALL_LABEL_WIDTHS: [f64; 2] = [6.5, 5.5];
/// The same for the label that a lesson asks for.
const LESSON_LABEL_WIDTHS: [f64; 3] = [16.0, 8.0, 5.5];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelText {
    /// The RPC. It is empty for a response in the story, which has not introduced RPCs yet.
    name: String,
    /// The outcome of a response, or that a request is a heartbeat or from an earlier term.
    detail: String,
    /// "held" or "lost".
    status: String,
    /// The wall that the message passes through. Its label then says only why.
    pub wall: Option<Wall>,
}

impl LabelText {
    pub fn new(flight: &Flight, scene: &Scene) -> Self {
        if flight.held.is_none()
            && !flight.is_kept()
            && let Some(wall) = Wall::crossed_by(flight, scene)
        {
            return Self { wall: Some(wall), ..Self::default() };
        }
        let ArrowText { name, has_term, outcome } = &flight.text;
        let later_node = scene.nodes.iter().find(|node| node.id == flight.to && node.term > flight.term);
        // The mark already shows the entries, and the sign of the outcome.
        let detail = match (outcome.as_ref().filter(|outcome| !outcome.is_range), later_node) {
            (Some(outcome), _) => outcome.words.clone(),
            _ if !has_term => String::new(),
            (_, Some(node)) => format!("{} {}", node.term_word, flight.term),
            _ if flight.style == MessageStyle::Heartbeat => label!("arrow-heartbeat"),
            _ => String::new(),
        };
        // A response to a client belongs to no RPC.
        let name = if client_number(flight.to).is_some() { "" } else { name };
        let status = flight.held.map(|_| label!("arrow-held")).or_else(|| flight.lost.map(|_| label!("arrow-lost")));
        Self { name: name.to_owned(), detail, status: status.unwrap_or_default(), wall: None }
    }

    /// The words of a message that a lesson names. They say whether it is a response, and leave its term to the script.
    pub fn for_lesson(flight: &Flight, scene: &Scene) -> Self {
        let text = Self::new(flight, scene);
        match flight.style {
            MessageStyle::Heartbeat => Self { name: label!("arrow-heartbeat"), detail: String::new(), ..text },
            MessageStyle::Request => Self { detail: String::new(), ..text },
            _ if text.name.is_empty() => text,
            _ => Self { name: label!("mark-response-to", rpc = text.name.as_str()), ..text },
        }
    }

    /// The lines of the whole label, and of a short one.
    pub fn long_and_short(&self) -> [Vec<String>; 2] {
        if let Some(wall) = self.wall {
            return WALL_LABEL_WIDTHS.map(|width| wrap(&wall.why_crossed(), width));
        }
        let without_empty =
            |parts: [&String; 2]| Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty()).cloned());
        let long = without_empty([&self.name, &without_empty([&self.detail, &self.status]).join(" · ")]);
        let short = [&self.status, &self.detail].into_iter().find(|part| !part.is_empty()).unwrap_or(&self.name);
        [long, vec![short.clone()]]
    }

    /// The ways to write a lesson's label, from wide to narrow. The narrowest omit the name of the RPC.
    pub fn with_fields(&self, field_texts: &[String]) -> Vec<Vec<String>> {
        let [mut lines, _] = self.long_and_short();
        lines.extend_from_slice(field_texts);
        let wrapped = |lines: &[String], width| lines.iter().flat_map(|line| wrap(line, width)).collect();
        let essential_lines = if field_texts.is_empty() {
            &lines[usize::from(!self.name.is_empty() && !self.detail.is_empty())..]
        } else {
            field_texts
        };
        let [wide, narrow, narrowest] = LESSON_LABEL_WIDTHS;
        vec![
            wrapped(&lines, wide),
            wrapped(&lines, narrow),
            wrapped(essential_lines, narrow),
            wrapped(essential_lines, narrowest),
        ]
    }
}
