//! Selects the [`Source`] that provides the content of the stage, the area of the page that shows the cluster.

use super::election::ElectionSource;
use super::interface::Source;
use super::log::LogSource;
use super::node::NodeSource;
use super::run::RunSource;
use super::story::StorySource;
use crate::app::shell::model::page::Page;
use crate::app::stage::run::model::context::RunContext;

/// An imported log takes precedence, and then an [election by hand](crate::app::stage::election). Otherwise the source
/// is the run or one node's view of it. During the introductory [story](crate::lesson::story), a [`StorySource`] wraps
/// that source to simplify it.
pub fn current_source(page: &Page) -> Box<dyn Source + '_> {
    source_in(page, page.context())
}

/// Like [`current_source`], for a context that may hold another moment of the run.
pub fn source_in<'a>(page: &'a Page, context: RunContext<'a>) -> Box<dyn Source + 'a> {
    if let Some(log) = &page.imported_logs {
        return Box::new(LogSource { log, context });
    }
    // While the user fills in *New cluster*, the stage shows the cluster that the form describes.
    let preview = page.panels.new_cluster.preview.as_deref().filter(|_| context.view_state.is_setting_up());
    let (run_generation, _) = page.runs.generation();
    let run_source = RunSource {
        context,
        preview,
        mode_comparison: &page.mode_comparison,
        outcome_sampling: &page.outcome_sampling,
        table_plan: &page.table_plan,
        shown_steps: &page.shown_steps,
        named_moves: &page.named_moves,
        run_generation,
    };
    let Some(session) = context.session else { return Box::new(run_source) };
    if page.runs.election().is_some() && context.question().is_none() {
        return Box::new(ElectionSource { run_source, session });
    }
    let inner_source: Box<dyn Source> = match &page.viewpoint.main {
        Some(node_view) => Box::new(NodeSource {
            run_source,
            session,
            view: node_view,
            compared_view: page.viewpoint.compared.as_ref(),
        }),
        None => Box::new(run_source),
    };
    match context.story() {
        Some(story_place) => Box::new(StorySource { base: inner_source, context, session, story_place }),
        None => inner_source,
    }
}
