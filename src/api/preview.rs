//! Reads the [`Condition`] on which JavaScript's `Simulation.run` stops. Scripts written for the preview release, which
//! preceded 1.0, use other names, such as `"two_leaders"`. Both forms are accepted.

use crate::session::{Condition, Jump};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;

struct ConditionVisitor;

impl<'de> Visitor<'de> for ConditionVisitor {
    type Value = Option<Condition>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a condition")
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        Ok(None)
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<Self::Value, E> {
        Ok(Some(match name {
            "two_leaders" => Condition::Leaders(2),
            "election" => Condition::Next(Jump::Election),
            "role_change" => Condition::Next(Jump::RoleChange),
            "commit" => Condition::Next(Jump::Commit),
            "timer" => Condition::Next(Jump::Timer),
            "delivery" => Condition::Next(Jump::Message),
            _ => Condition::deserialize(StrDeserializer::new(name))?,
        }))
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        Condition::deserialize(MapAccessDeserializer::new(map)).map(Some)
    }
}

/// Reads an optional condition, under its current name or that of the preview.
pub(super) fn condition<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Condition>, D::Error> {
    deserializer.deserialize_any(ConditionVisitor)
}
