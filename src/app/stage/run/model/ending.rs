//! The position at which the answer to a shared question stops.

/// Where *See what happens* stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub position: u64,
    /// Whether the link names the position.
    pub is_chosen: bool,
    pub run: RunIdentity,
}

/// Changes when another run opens, or when an action changes the later events of this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunIdentity {
    pub generation: u64,
    pub branch: u32,
    pub actions: usize,
}

impl Ending {
    /// The value of the parameter `until`.
    pub fn parameter(self) -> Option<String> {
        self.is_chosen.then(|| self.position.to_string())
    }
}
