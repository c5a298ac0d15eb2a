//! Selects the [`Source`] that provides the content of the stage.

use super::election::ElectionSource;
use super::interface::Source;
use super::log::LogSource;
use super::node::NodeSource;
use super::run::RunSource;
use super::story::StorySource;
use crate::app::shell::model::page::Page;

/// An imported log takes precedence, and then an election by hand. Otherwise the source is the run or one node's view
/// of it, which a [`StorySource`] wraps during the story.
pub fn choose(page: &Page) -> Box<dyn Source + '_> {
    let run = page.context();
    if let Some(log) = &page.traced {
        return Box::new(LogSource { log, run });
    }
    let preview = page.panels.new_cluster.preview.as_deref().filter(|_| run.look.is_setting_up());
    let cluster = RunSource { run, preview, modes: &page.executor, sampling: &page.outcomes };
    let Some(session) = run.session else { return Box::new(cluster) };
    if page.runs.election().is_some() {
        return Box::new(ElectionSource { cluster, session });
    }
    let base: Box<dyn Source> = match &page.viewpoint.main {
        Some(view) => Box::new(NodeSource { cluster, session, view, compared: page.viewpoint.beside.as_ref() }),
        None => Box::new(cluster),
    };
    match run.story() {
        Some(place) => Box::new(StorySource { base, run, session, place }),
        None => base,
    }
}
