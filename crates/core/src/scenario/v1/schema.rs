//! Generates `docs/scenario.schema.json`, the JSON schema of a scenario file, from the wire types.

use super::wire::{self, Big};
use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use std::borrow::Cow;

// `Big` is a `u64` that JSON holds as a decimal string.
impl JsonSchema for Big {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Big".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "pattern": "^(0|[1-9][0-9]{0,19})$" })
    }
}

pub fn schema() -> Schema {
    SchemaSettings::draft2020_12().into_generator().into_root_schema_for::<wire::Scenario>()
}

#[test]
fn the_schema_in_docs_is_that_of_the_types() {
    let expected_json = serde_json::to_string_pretty(&schema()).expect("a schema is JSON") + "\n";
    crate::generated_files::check("docs/scenario.schema.json", &expected_json);
}
