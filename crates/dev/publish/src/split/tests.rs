//! A small program, written by hand as a linker would write it, and its chunks.

use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, Encode, ExportKind, ExportSection,
    Function, FunctionSection, MemorySection, MemoryType, NameMap, NameSection, RefType,
    TableSection, TableType, TypeSection,
};
use wasmparser::{DataKind, ElementKind, Operator, Parser, Payload};

use super::read::{Module, constant};
use super::{cut, deferred};

/// Where the data stand; `LEFT`, `SMALL` and `RIGHT` are neighbours.
const LEFT: u32 = 1024;
const SMALL: u32 = 1028;
const RIGHT: u32 = 1032;
const DIGITS: u32 = 2048;
/// The first chunk reads the digits from this far before them.
const FOLDED: u32 = 200;

/// `run` reads `SMALL` and the digits and calls `second`. That one reads `LEFT` and calls `third`,
/// which reads `RIGHT`. `listed`: with the linker's list of references.
fn program(listed: bool) -> Vec<u8> {
    let mut types = TypeSection::new();
    types.ty().function([], []);
    let mut functions = FunctionSection::new();
    for _ in 0..3 {
        functions.function(0);
    }
    let mut tables = TableSection::new();
    tables.table(TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: 4,
        maximum: Some(4),
        shared: false,
    });
    let mut memories = MemorySection::new();
    memories.memory(MemoryType {
        minimum: 1,
        maximum: None,
        memory64: false,
        shared: false,
        page_size_log2: None,
    });
    let mut exports = ExportSection::new();
    exports.export("run", ExportKind::Func, 0);
    let reads = |addresses: &[u32], calls: Option<u32>| {
        let mut function = Function::new([]);
        let mut code = function.instructions();
        for address in addresses {
            code.i32_const(address.cast_signed()).drop();
        }
        if let Some(called) = calls {
            code.call(called);
        }
        code.end();
        function
    };
    let first = [SMALL, DIGITS - FOLDED];
    let rest = [LEFT, RIGHT];
    let mut code = CodeSection::new();
    code.function(&reads(&first, Some(1)));
    code.function(&reads(&[LEFT; 8], Some(2)));
    code.function(&reads(&[RIGHT; 8], None));
    let mut data = DataSection::new();
    for (at, bytes) in [(LEFT, "left"), (SMALL, "smal"), (RIGHT, "righ"), (DIGITS, "0001")] {
        data.active(0, &ConstExpr::i32_const(at.cast_signed()), bytes.bytes());
    }

    let mut module = wasm_encoder::Module::new();
    module.section(&types).section(&functions).section(&tables).section(&memories);
    module.section(&exports).section(&code).section(&data);
    if listed {
        let mut bodies = Vec::new();
        code.encode(&mut bodies);
        // The section's size stands before its contents.
        let contents = &bodies[1..];
        let mut list = Vec::new();
        5_u32.encode(&mut list);
        let all: Vec<u32> = first.iter().chain(&rest).copied().collect();
        list.push(u8::try_from(all.len() + 2).unwrap());
        for called in [1, 2] {
            // `drop`, then `call`.
            let at = contents.windows(3).position(|bytes| bytes == [0x1a, 0x10, called]).unwrap();
            list.push(0); // R_WASM_FUNCTION_INDEX_LEB
            u32::try_from(at + 2).unwrap().encode(&mut list);
            0_u32.encode(&mut list);
        }
        for address in all {
            let mut written = vec![0x41];
            address.cast_signed().encode(&mut written);
            let at = contents.windows(written.len()).position(|bytes| bytes == written).unwrap();
            let addend = if address == DIGITS - FOLDED { -FOLDED.cast_signed() } else { 0 };
            list.push(4); // R_WASM_MEMORY_ADDR_SLEB
            u32::try_from(at + 1).unwrap().encode(&mut list);
            0_u32.encode(&mut list);
            addend.encode(&mut list);
        }
        module.section(&CustomSection { name: "reloc.CODE".into(), data: list.into() });
    }
    let mut names = NameSection::new();
    let mut of_functions = NameMap::new();
    for (function, name) in (0..).zip(["run", "second", "third"]) {
        of_functions.append(function, name);
    }
    names.functions(&of_functions);
    module.section(&names);
    module.finish()
}

/// The program with each of its functions in a chunk of its own.
fn chunks(listed: bool) -> anyhow::Result<Vec<Vec<u8>>> {
    cut(&Module::read(&program(listed))?, &Module::read(&program(false))?, &[0, 1, 2])
}

/// The data of a chunk, by address.
fn data(wasm: &[u8]) -> Vec<(u32, Vec<u8>)> {
    let mut all = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::DataSection(data) = payload.expect("a part") else { continue };
        for data in data {
            let data = data.expect("data");
            let DataKind::Active { offset_expr, .. } = data.kind else { panic!("no address") };
            let at = offset_expr.get_operators_reader().read().expect("an address");
            all.push((constant(at).expect("a constant"), data.data.to_vec()));
        }
    }
    all
}

/// The places of the table that a chunk fills.
fn filled(wasm: &[u8]) -> Vec<u32> {
    let mut all = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::ElementSection(elements) = payload.expect("a part") else { continue };
        for element in elements {
            let ElementKind::Active { offset_expr, .. } = element.expect("elements").kind else {
                panic!("no place")
            };
            let at = offset_expr.get_operators_reader().read().expect("a place");
            all.push(constant(at).expect("a constant"));
        }
    }
    all
}

/// Whether a chunk calls this import, and then through the table.
fn asks(wasm: &[u8], import: u32) -> bool {
    let mut called = false;
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::CodeSectionEntry(body) = payload.expect("a part") else { continue };
        for operator in body.get_operators_reader().expect("code") {
            match operator.expect("an operator") {
                Operator::Call { function_index } if function_index == import => called = true,
                Operator::CallIndirect { .. } if called => return true,
                _ => {}
            }
        }
    }
    false
}

#[test]
fn each_chunk_has_the_data_that_it_reads_first_and_writes_over_no_others() {
    let chunks = chunks(true).expect("it can be cut");
    assert_eq!(data(&chunks[0]), [(SMALL, b"smal".to_vec()), (DIGITS, b"0001".to_vec())]);
    assert_eq!(data(&chunks[1]), [(LEFT, b"left".to_vec())]);
    assert_eq!(data(&chunks[2]), [(RIGHT, b"righ".to_vec())]);
}

#[test]
fn a_call_of_a_later_function_waits_for_its_chunk_and_goes_through_the_table() {
    let chunks = chunks(true).expect("it can be cut");
    assert_eq!(Module::read(&chunks[0]).expect("a module").tables[0].ty.initial, 6);
    assert_eq!((filled(&chunks[1]), filled(&chunks[2])), (vec![4], vec![5]));
    assert!(
        asks(&chunks[0], 0) && !asks(&chunks[0], 1),
        "the first part waits for the second alone"
    );
    assert!(asks(&chunks[1], 0) && !asks(&chunks[2], 0));
}

#[test]
fn an_entry_and_what_only_it_reaches_are_deferred() {
    let (linked, shipped) = (program(true), program(false));
    let (linked, module) = (Module::read(&linked).unwrap(), Module::read(&shipped).unwrap());
    assert_eq!(deferred::chunks(&linked, &module, "second").unwrap(), [0, 1, 1]);
    assert_eq!(deferred::chunks(&linked, &module, "third").unwrap(), [0, 0, 1]);
    assert!(deferred::chunks(&linked, &module, "fourth").is_err());
}

#[test]
fn a_program_without_the_linkers_list_is_refused() {
    let error = chunks(false).expect_err("no list");
    assert!(error.to_string().contains("--emit-relocs"), "{error}");
}
