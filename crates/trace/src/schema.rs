//! Generates the JSON schema of the JSON-lines format, `docs/trace.schema.json`.

use crate::line::wire::Line;
use schemars::generate::SchemaSettings;
use serde_json::json;

#[test]
fn the_schema_in_docs_is_that_of_the_types() {
    let mut schema = SchemaSettings::draft2020_12().into_generator().into_root_schema_for::<Line>().to_value();
    // The reader also accepts `cut` and `id`. They are added by hand, because new fields in the public structs would
    // break their users.
    schema["properties"]["cut"] =
        json!({ "description": "Whether the request is sent on a disabled link.", "type": ["boolean", "null"] });
    schema["$defs"]["Message"]["properties"]["id"] = json!({
        "description": "A number that a request and its response share.",
        "type": ["integer", "null"],
        "minimum": 0,
    });
    let expected_json = serde_json::to_string_pretty(&schema).expect("a schema is JSON") + "\n";
    crate::generated_files::check("docs/trace.schema.json", &expected_json);
}
