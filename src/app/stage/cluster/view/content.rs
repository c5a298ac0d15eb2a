//! What a cluster view shows besides its [`Scene`].

use super::arrows::MessageDetails;
use super::clients::NamedClient;
use super::layout::SceneLayout;
use super::request_receipt::RequestReceipt;
use super::scene::Scene;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct ClusterContent {
    pub clients: Rc<[NamedClient]>,
    /// How many unnamed clients are drawn inside the ring. The scene's client is drawn even if this is 0.
    pub client_count: u8,
    pub request_receipt: Option<RequestReceipt>,
    pub details: MessageDetails,
}

impl ClusterContent {
    /// A layout with the places of this content's texts.
    pub fn placed_in(&self, layout: &SceneLayout, scene: &Scene) -> SceneLayout {
        layout.with_texts(scene, self.client_count, &self.clients, self.request_receipt.as_ref())
    }
}
