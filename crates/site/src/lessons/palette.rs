//! Gives the stored figures the page's colours. They only name their colours, so changing one redraws no figure.

use anyhow::{Context, Result};
use std::collections::BTreeMap;

/// The stylesheet that defines the colours, from the repository's root.
pub(super) const STYLESHEET: &str = "www/styles/common.css";

struct Colour<'a> {
    light: &'a str,
    dark: &'a str,
}

/// The colours by name, such as `--ink`.
pub(super) struct Palette<'a>(BTreeMap<&'a str, Colour<'a>>);

impl<'a> Palette<'a> {
    /// Reads the lines of the form `--ink: var(--light, #111) var(--dark, #eee);`.
    pub(super) fn parse(stylesheet: &'a str) -> Self {
        let definition = |line: &'a str| {
            let (name, values) = line.trim().split_once(": var(--light, ")?;
            let (light, dark) = values.strip_suffix(");")?.split_once(") var(--dark, ")?;
            Some((name, Colour { light, dark }))
        };
        Self(stylesheet.lines().filter_map(definition).collect())
    }

    fn colour(&self, name: &str) -> Result<&Colour<'a>> {
        self.0.get(name).with_context(|| format!("{STYLESHEET} has no colour {name}"))
    }

    /// Replaces each `var()` in a figure's styles with its light colour, and adds the rules for the dark theme. The
    /// result has plain values, which drawing programs understand too.
    pub(super) fn paint(&self, figure: &str) -> Result<String> {
        let (head, rest) = figure.split_once("<style>").context("the figure has no styles")?;
        let (rules, shapes) = rest.split_once("</style>").context("the figure's styles have no end")?;
        // Safari draws an SVG image in the light theme even on a dark page, so a light figure needs its own background.
        let mut light_rules = format!(":root{{background:{}}}", self.colour("--paper")?.light);
        let mut dark_rules = ":root{background:none}".to_owned();
        for (selector, declarations) in rules.split('}').filter_map(|rule| rule.trim().split_once('{')) {
            let (mut light_declarations, mut dark_declarations) = (Vec::new(), Vec::new());
            for declaration in declarations.split(';') {
                if let Some((property, name)) = declaration.split_once(":var(") {
                    let Colour { light, dark } = self.colour(name.trim_end_matches(')'))?;
                    light_declarations.push(format!("{property}:{light}"));
                    dark_declarations.push(format!("{property}:{dark}"));
                } else {
                    light_declarations.push(declaration.to_owned());
                }
            }
            light_rules += &format!("{selector}{{{}}}", light_declarations.join(";"));
            dark_rules += &format!("{selector}{{{}}}", dark_declarations.join(";"));
        }
        Ok(format!("{head}<style>{light_rules}@media (prefers-color-scheme:dark){{{dark_rules}}}</style>{shapes}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COLOURS: &str = ":root {
        --paper: var(--light, #fff) var(--dark, #000);
        --ink: var(--light, rgb(1 2 3)) var(--dark, #eee);
    }";

    #[test]
    fn a_figure_gets_the_colours_of_both_themes_and_keeps_its_text() {
        let figure = "<svg><style>\n.s0{fill:var(--ink);stroke:none}\n</style><text>fill:var(--ink)</text></svg>";
        let expected = "<svg><style>:root{background:#fff}.s0{fill:rgb(1 2 3);stroke:none}\
            @media (prefers-color-scheme:dark){:root{background:none}.s0{fill:#eee}}</style>\
            <text>fill:var(--ink)</text></svg>";
        assert_eq!(Palette::parse(COLOURS).paint(figure).unwrap(), expected);
    }

    #[test]
    fn a_colour_that_the_page_has_lost_is_named() {
        let error = Palette::parse(COLOURS).paint("<style>.s0{fill:var(--sand)}</style>").unwrap_err();
        assert_eq!(error.to_string(), "www/styles/common.css has no colour --sand");
    }
}
