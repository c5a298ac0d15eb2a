//! Renders a [`Sentence`] with its interactive parts. Hovering over a node's name highlights that node, and selecting a
//! glossary term ([`Referent::GlossaryTerm`]) opens its definition.

use super::button::{Button, ButtonKind};
use crate::raft::ReplicaSet;
use crate::text::{GlossaryTerm, Part, Referent, Sentence};
use yew::prelude::*;

#[derive(Clone, Copy, Debug)]
pub enum SentenceMsg {
    /// A term was selected.
    Define(GlossaryTerm),
    /// The pointer is over the names of these nodes.
    Highlight(ReplicaSet),
}

/// The length of the punctuation with which a text begins.
fn leading_punctuation_len(text: &str) -> usize {
    text.find(|letter: char| letter.is_alphanumeric() || letter.is_whitespace()).unwrap_or(text.len())
}

/// Text in which no line ends inside a write, such as `x = 2`.
fn with_whole_writes(text: &str) -> Html {
    let Some((before, after)) = text.split_once(" = ") else { return html! { { text.to_owned() } } };
    let is_in_name = |letter: char| letter.is_ascii_alphanumeric();
    let (start, rest) = (before.trim_end_matches(is_in_name), after.trim_start_matches(is_in_name));
    let write = &text[start.len()..text.len() - rest.len()];
    html! {
        <>
            { start.to_owned() }
            <span class="reference">{ write.to_owned() }</span>
            { with_whole_writes(rest) }
        </>
    }
}

/// Text in which the name of a Kafka setting can wrap after each dot, instead of inside a word.
fn breakable(text: &str) -> Html {
    if !text.contains("controller.quorum.") {
        return with_whole_writes(text);
    }
    html! { <>{ for text.split_inclusive('.').map(|piece| html! { <>{ piece.to_owned() }<wbr /></> }) }</> }
}

/// Renders a sentence, with the user's `node_names` for the nodes. Lines never break between a name and its number, or
/// before punctuation.
pub fn render_sentence(sentence: &Sentence, node_names: &[String], send: &Callback<SentenceMsg>) -> Html {
    let is_glossary_term = |part: &Part| matches!(part, Part::Subject(Referent::GlossaryTerm(_), _));
    let part = |(index, part): (usize, &Part)| {
        let text = part.shown(node_names).into_owned();
        match *part {
            // The leading punctuation was rendered with the preceding button.
            Part::Text(_) if index > 0 && is_glossary_term(&sentence.parts[index - 1]) => {
                breakable(&text[leading_punctuation_len(&text)..])
            }
            Part::Text(_) => breakable(&text),
            Part::Subject(Referent::GlossaryTerm(term), _) => {
                let show_definition = send.reform(move |_: MouseEvent| SentenceMsg::Define(term));
                // A line could break after the button, so any punctuation that follows goes into the same span.
                let next_part = sentence.parts.get(index + 1).filter(|next_part| matches!(next_part, Part::Text(_)));
                let next_text = next_part.map(|next_part| next_part.shown(node_names)).unwrap_or_default();
                html! {
                    <span class="reference">
                        <Button kind={ButtonKind::Term} onclick={show_definition}>{ text }</Button>
                        { next_text[..leading_punctuation_len(&next_text)].to_owned() }
                    </span>
                }
            }
            Part::Subject(Referent::Nodes(nodes), _) => {
                let highlight_nodes = send.reform(move |_: PointerEvent| SentenceMsg::Highlight(nodes));
                let clear_highlight = send.reform(|_: PointerEvent| SentenceMsg::Highlight(ReplicaSet::default()));
                html! {
                    <span class="reference" onpointerenter={highlight_nodes} onpointerleave={clear_highlight}>
                        { text }
                    </span>
                }
            }
            Part::Subject(_, _) => html! { <span class="reference">{ text }</span> },
        }
    };
    html! { <>{ for sentence.parts.iter().enumerate().map(part) }</> }
}
