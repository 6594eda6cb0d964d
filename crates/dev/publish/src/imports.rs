//! Numbers in place of the names of a program's imports.
//!
//! wasm-bindgen gives each import a long name that ends in 16 random digits, in the program and in
//! its script. No compression shrinks those.

use anyhow::{Result, ensure};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ImportSection, RawSection};
use wasmparser::{ImportSectionReader, Parser, Payload};

/// Sections that tell only how a program was built.
const UNREAD_SECTIONS: [&str; 2] = ["producers", "target_features"];

/// Numbers the imports of a program, and the same names in its script.
pub(super) fn numbered(wasm: &[u8], script: &mut String) -> Result<Vec<u8>> {
    let mut module = wasm_encoder::Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if matches!(&payload, Payload::CustomSection(own) if UNREAD_SECTIONS.contains(&own.name()))
        {
            continue;
        }
        if let Payload::ImportSection(imports) = payload {
            module.section(&renamed(imports, script)?);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: &wasm[range] });
        }
    }
    Ok(module.finish())
}

fn renamed(imports: ImportSectionReader<'_>, script: &mut String) -> Result<ImportSection> {
    let mut section = ImportSection::new();
    for (number, import) in imports.into_imports().enumerate() {
        let import = import?;
        let (old_key, name) = (format!("{}: ", import.name), format!("_{number}"));
        let places = script.matches(&old_key).count();
        ensure!(places == 1, "wasm-bindgen's script has {old_key:?} {places} times");
        *script = script.replace(&old_key, &format!("{name}: "));
        section.import(import.module, &name, RoundtripReencoder.entity_type(import.ty)?);
    }
    Ok(section)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn program(name: &str) -> Vec<u8> {
        let (mut module, mut imports) = (wasm_encoder::Module::new(), ImportSection::new());
        imports.import("./a.js", name, wasm_encoder::EntityType::Function(0));
        module.section(&imports);
        module.finish()
    }

    #[test]
    fn a_program_and_its_script_get_the_same_name() {
        let mut script = "{ __wbg_now_0123: function() {} }".to_owned();
        assert_eq!(numbered(&program("__wbg_now_0123"), &mut script).unwrap(), program("_0"));
        assert_eq!(script, "{ _0: function() {} }");
        assert!(numbered(&program("__wbg_other"), &mut script).is_err());
    }
}
