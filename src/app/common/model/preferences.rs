//! Display preferences. They are stored in the browser; an unreadable value falls back to its default.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::message_filter::TrafficKinds;
use crate::raft::Traffic;

const PREFERENCES_KEY: &str = "choices.1";

/// A preference that can override the system setting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SystemOverride {
    #[default]
    System,
    Yes,
    No,
}

/// The new value of one preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preference {
    DarkTheme(SystemOverride),
    ReducedMotion(SystemOverride),
    ProtocolView(bool),
    Presentation(bool),
}

/// The display preferences.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Preferences {
    pub is_dark: SystemOverride,
    /// Whether animation is off.
    pub reduces_motion: SystemOverride,
    /// Whether the protocol view is shown.
    pub is_protocol_view: bool,
    /// Presentation mode. It is not stored.
    pub is_presenting: bool,
}

impl SystemOverride {
    const ALL: [Self; 3] = [Self::System, Self::Yes, Self::No];

    fn stored_code(self) -> String {
        (self as u8).to_string()
    }

    /// The effective value, given the system setting.
    #[must_use]
    pub const fn or(self, system_setting: bool) -> bool {
        match self {
            Self::System => system_setting,
            Self::Yes => true,
            Self::No => false,
        }
    }
}

/// Reads the preferences and the hidden message kinds in the format of Raftwerk's preview release. `None` if there are
/// none, or if preferences in the current format exist.
///
/// The old format is six numbers: theme, motion, hidden panels, two panel sizes (which are ignored) and hidden kinds.
pub(crate) fn preview_release_preferences(environment: &dyn PageEnvironment) -> Option<(Preferences, TrafficKinds)> {
    const LOGS_AND_TIME_PANELS: u8 = 0b110;
    let text = environment.item("page.0").filter(|_| environment.item(PREFERENCES_KEY).is_none())?;
    let field = |index| text.split(' ').nth(index).and_then(|field| field.parse::<u8>().ok());
    let override_at = |index| match field(index) {
        Some(1) => SystemOverride::No,
        Some(2) => SystemOverride::Yes,
        _ => SystemOverride::System,
    };
    // The hidden panels are a bit set. A user who showed the logs panel or the time panel gets the protocol view.
    let shows_protocol_view =
        field(2).is_some_and(|hidden_panels| hidden_panels & LOGS_AND_TIME_PANELS != LOGS_AND_TIME_PANELS);
    let hidden =
        Traffic::ALL.into_iter().filter(|&traffic| field(5).is_some_and(|bits| bits >> traffic as u8 & 1 == 1));
    let preferences = Preferences {
        is_dark: override_at(0),
        reduces_motion: override_at(1),
        is_protocol_view: shows_protocol_view,
        ..Preferences::default()
    };
    Some((preferences, hidden.fold(TrafficKinds::default(), TrafficKinds::toggled)))
}

impl Preferences {
    /// The stored preferences, or the defaults.
    #[must_use]
    pub fn load(environment: &dyn PageEnvironment) -> Self {
        if let Some((preferences, _)) = preview_release_preferences(environment) {
            return preferences;
        }
        let stored_text = environment.item(PREFERENCES_KEY).unwrap_or_default();
        let mut overrides = stored_text
            .split(' ')
            .map(|code| SystemOverride::ALL.into_iter().find(|system_override| system_override.stored_code() == code));
        let mut next_override = || overrides.next().flatten().unwrap_or_default();
        let (is_dark, reduces_motion) = (next_override(), next_override());
        Self { is_dark, reduces_motion, is_protocol_view: next_override() == SystemOverride::Yes, is_presenting: false }
    }

    /// Applies a change and stores the result.
    pub fn set(&mut self, preference: Preference, environment: &mut dyn PageEnvironment) {
        match preference {
            Preference::DarkTheme(system_override) => self.is_dark = system_override,
            Preference::ReducedMotion(system_override) => self.reduces_motion = system_override,
            Preference::ProtocolView(is_on) => self.is_protocol_view = is_on,
            Preference::Presentation(is_on) => self.is_presenting = is_on,
        }
        self.store(environment);
    }

    /// Stores three digits, for the dark theme, reduced motion and the protocol view. `0 1 2` means system, yes and no.
    fn store(self, environment: &mut dyn PageEnvironment) {
        let protocol_view = if self.is_protocol_view { SystemOverride::Yes } else { SystemOverride::No };
        let codes = [self.is_dark, self.reduces_motion, protocol_view].map(SystemOverride::stored_code);
        environment.try_item(PREFERENCES_KEY, Some(&codes.join(" ")));
    }
}
