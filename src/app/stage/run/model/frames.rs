//! Which frames of the workspace are collapsed or maximised.

/// A framed area of the workspace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Frame {
    Events,
    Table,
    Inspector,
    Sequence,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameMsg {
    /// Collapses a frame, or expands it again.
    Collapse(Frame),
    /// Maximises a frame, or restores it.
    Maximise(Frame),
}

#[derive(Clone, Debug, Default)]
pub struct Frames {
    pub collapsed: Vec<Frame>,
    pub maximised: Option<Frame>,
}

impl Frames {
    pub fn update(&mut self, msg: FrameMsg) {
        let (FrameMsg::Collapse(frame) | FrameMsg::Maximise(frame)) = msg;
        let was_collapsed = self.collapsed.contains(&frame);
        self.collapsed.retain(|&other| other != frame);
        match msg {
            FrameMsg::Collapse(_) => {
                self.collapsed.extend((!was_collapsed).then_some(frame));
                self.maximised = None;
            }
            FrameMsg::Maximise(_) => self.maximised = Some(frame).filter(|_| self.maximised != Some(frame)),
        }
    }
}
