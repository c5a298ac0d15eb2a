//! The JSON schema of a line of the format that anybody can print: `docs/trace.schema.json`.

use super::line::wire::Line;
use schemars::generate::SchemaSettings;

#[test]
fn the_schema_in_docs_is_that_of_the_types() {
    let schema = SchemaSettings::draft2020_12().into_generator().into_root_schema_for::<Line>();
    let wanted = serde_json::to_string_pretty(&schema).expect("a schema is JSON") + "\n";
    raftwerk_course::files::check("docs/trace.schema.json", &wanted);
}
