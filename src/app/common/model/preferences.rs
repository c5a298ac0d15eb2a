//! Display preferences. They are stored in the browser; an unreadable value falls back to its default.

use crate::app::common::model::environment::{Outside, Slot};
use crate::app::common::view::message_filter::Kinds;
use crate::raft::TRAFFIC_PARTS;

/// A preference that can override the system setting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Wish {
    #[default]
    System,
    Yes,
    No,
}

/// A change to the display preferences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChoicesMsg {
    /// Cycles through system, dark and light.
    NextTheme,
    /// Cycles through system, off and on.
    NextMotion,
    /// Selects the protocol view or the simple view.
    Close(bool),
    /// Turns presentation mode on or off.
    Projector(bool),
}

/// A value that was selected in *Settings*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preference {
    Dark(Wish),
    Still(Wish),
    Presentation(bool),
}

/// The display preferences.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    pub is_dark: Wish,
    /// Whether animation is off.
    pub is_still: Wish,
    /// Whether the protocol view is shown.
    pub is_close: bool,
    /// Presentation mode. It is not stored.
    pub is_projector: bool,
}

impl Wish {
    const ALL: [Self; 3] = [Self::System, Self::Yes, Self::No];

    const fn next(self) -> Self {
        match self {
            Self::System => Self::Yes,
            Self::Yes => Self::No,
            Self::No => Self::System,
        }
    }

    fn word(self) -> String {
        (self as u8).to_string()
    }

    /// The effective value, given the system setting.
    #[must_use]
    pub const fn or(self, system: bool) -> bool {
        match self {
            Self::System => system,
            Self::Yes => true,
            Self::No => false,
        }
    }
}

/// The preferences and hidden message kinds that the preview release stored, unless newer choices supersede them. Its
/// fields are theme, motion, hidden panels, two panel sizes (which have no equivalent) and hidden kinds.
pub(crate) fn preview(outside: &dyn Outside) -> Option<(Choices, Kinds)> {
    const LOGS_AND_TIME_PANELS: u8 = 0b110;
    let text = outside.item("page.0").filter(|_| outside.read(Slot::Choices).is_none())?;
    let field = |index| text.split(' ').nth(index).and_then(|field| field.parse::<u8>().ok());
    let wish = |index| match field(index) {
        Some(1) => Wish::No,
        Some(2) => Wish::Yes,
        _ => Wish::System,
    };
    let is_close = field(2).is_some_and(|hidden| hidden & LOGS_AND_TIME_PANELS != LOGS_AND_TIME_PANELS);
    let hidden = (0..TRAFFIC_PARTS).filter(|kind| field(5).is_some_and(|bits| bits >> kind & 1 == 1));
    let choices = Choices { is_dark: wish(0), is_still: wish(1), is_close, ..Choices::default() };
    Some((choices, hidden.fold(Kinds::default(), Kinds::toggled)))
}

impl Choices {
    /// The stored preferences, or the defaults.
    #[must_use]
    pub fn kept(outside: &dyn Outside) -> Self {
        if let Some((choices, _)) = preview(outside) {
            return choices;
        }
        let kept = outside.read(Slot::Choices).unwrap_or_default();
        let mut words = kept.split(' ').map(|word| Wish::ALL.into_iter().find(|wish| wish.word() == word));
        let mut next = || words.next().flatten().unwrap_or_default();
        let (is_dark, is_still) = (next(), next());
        Self { is_dark, is_still, is_close: next() == Wish::Yes, is_projector: false }
    }

    /// Applies a change and stores the result.
    pub fn update(&mut self, msg: ChoicesMsg, outside: &mut dyn Outside) {
        match msg {
            ChoicesMsg::NextTheme => self.is_dark = self.is_dark.next(),
            ChoicesMsg::NextMotion => self.is_still = self.is_still.next(),
            ChoicesMsg::Close(is_close) => self.is_close = is_close,
            ChoicesMsg::Projector(is_projector) => self.is_projector = is_projector,
        }
        self.store(outside);
    }

    pub(crate) fn prefer(&mut self, preference: Preference, outside: &mut dyn Outside) {
        match preference {
            Preference::Dark(wish) => self.is_dark = wish,
            Preference::Still(wish) => self.is_still = wish,
            Preference::Presentation(is_on) => self.is_projector = is_on,
        }
        self.store(outside);
    }

    fn store(self, outside: &mut dyn Outside) {
        let is_close = if self.is_close { Wish::Yes } else { Wish::No };
        outside.write(Slot::Choices, &[self.is_dark, self.is_still, is_close].map(Wish::word).join(" "));
    }
}
