//! The modules of a split program: the first, and those that fill places of its function table and
//! pieces of its memory when they are brought in.
//!
//! A call from an earlier chunk to a later one goes through a place of the table. Before it stands
//! a call of an import that waits for the later chunk. A function may also be called by its place,
//! as methods of `dyn` types are. Until its chunk comes a stand-in is there, which waits for the
//! chunk and calls that place again.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ElementSection, Elements, EntityType, ExportKind,
    ExportSection, Function, FunctionSection, GlobalSection, ImportSection, MemorySection,
    StartSection, TableSection, TypeSection,
};
use wasmparser::{FuncType, FunctionBody, GlobalType, MemoryType, Operator};

use super::plan::Plan;
use super::read::{Coded, Data, Module, Unsplit, Uses, unsplit};

/// A chunk imports what an earlier one exports under that chunk's number. Under this name it
/// imports, also by number, the functions that wait for later chunks (`web/worker.js`).
const WAITS: &str = "wait";

/// A function that earlier chunks call.
#[derive(Clone, Copy)]
struct Later {
    /// In the table.
    place: u32,
    ty: u32,
    /// The function's chunk.
    chunk: usize,
    /// The chunk that has its stand-in, if any. Callers in earlier chunks ask for its chunk.
    stands: Option<usize>,
}

/// Numbers of the old module in a new one.
#[derive(Default)]
struct Numbers<'w> {
    functions: BTreeMap<u32, u32>,
    /// Functions of later chunks.
    later: Option<&'w BTreeMap<u32, Later>>,
    /// The chunk that is written.
    chunk: usize,
    /// The functions that wait for later chunks, by chunk.
    waits: BTreeMap<usize, u32>,
    /// Absent: the numbers stay.
    globals: Option<BTreeMap<u32, u32>>,
    tables: Option<BTreeMap<u32, u32>>,
}

fn lost(what: &str, number: u32) -> reencode::Error<Unsplit> {
    unsplit(&format!("{what} {number} is in another part"))
}

impl Reencode for Numbers<'_> {
    type Error = Unsplit;

    fn function_index(&mut self, old: u32) -> Coded<u32> {
        self.functions.get(&old).copied().ok_or_else(|| lost("function", old))
    }

    fn global_index(&mut self, old: u32) -> Coded<u32> {
        let Some(globals) = &self.globals else { return Ok(old) };
        globals.get(&old).copied().ok_or_else(|| lost("global", old))
    }

    fn table_index(&mut self, old: u32) -> Coded<u32> {
        let Some(tables) = &self.tables else { return Ok(old) };
        tables.get(&old).copied().ok_or_else(|| lost("table", old))
    }

    fn parse_function_body(&mut self, code: &mut CodeSection, body: FunctionBody<'_>) -> Coded<()> {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let mut operators = body.get_operators_reader()?;
        while !operators.eof() {
            let operator = operators.read()?;
            let later = match operator {
                Operator::Call { function_index }
                    if !self.functions.contains_key(&function_index) =>
                {
                    self.later.and_then(|later| later.get(&function_index))
                }
                _ => None,
            };
            if let Some(later) = later {
                let table = self.table_index(0)?;
                let mut code = function.instructions();
                let asks = later.stands.is_none_or(|stands| stands > self.chunk);
                if let Some(wait) = self.waits.get(&later.chunk).filter(|_| asks) {
                    code.call(*wait);
                }
                code.i32_const(later.place.cast_signed()).call_indirect(table, later.ty);
            } else {
                function.instruction(&self.instruction(operator)?);
            }
        }
        code.function(&function);
        Ok(())
    }
}

/// The functions that a chunk has itself.
struct Own {
    functions: FunctionSection,
    code: CodeSection,
    /// Those that stand for others, by place.
    stand: BTreeMap<u32, u32>,
    /// The number of the next one.
    next: u32,
}

impl Own {
    /// Behind so many imported ones.
    fn new(imported: u32) -> Self {
        let (functions, code) = (FunctionSection::new(), CodeSection::new());
        Self { functions, code, stand: BTreeMap::new(), next: imported }
    }

    /// The number of one more function.
    fn add(&mut self, ty: u32) -> u32 {
        self.functions.function(ty);
        self.next += 1;
        self.next - 1
    }
}

/// Writes the chunks of a module.
pub(super) struct Writer<'m, 'a> {
    module: &'m Module<'a>,
    plan: &'m Plan,
    /// The module's own functions as the chunks are to have them.
    order: &'m [u32],
    /// Functions that earlier chunks call.
    later: BTreeMap<u32, Later>,
    /// How large the table is with the new places.
    places: u64,
    /// The things that later chunks take from the first.
    shared: Uses,
    /// Functions that later chunks take from each chunk, those of one type together.
    exported: Vec<Vec<u32>>,
}

impl<'m, 'a> Writer<'m, 'a> {
    pub(super) fn new(module: &'m Module<'a>, plan: &'m Plan, order: &'m [u32]) -> Result<Self> {
        let mut places = module.tables.first().context("the program has no table")?.ty.initial;
        let linked: BTreeMap<u32, u32> = module.places.iter().map(|(p, f)| (*f, *p)).collect();
        let mut later = BTreeMap::new();
        let mut shared = Uses::default();
        let mut exported = vec![BTreeSet::new(); plan.chunks];
        // The later chunks put their functions there, whether or not they call through it.
        shared.tables.insert(0);
        for caller in module.imported..module.count() {
            let (from, Some(uses)) = (plan.of(caller), module.used(caller)) else { continue };
            if from > 0 {
                shared.globals.extend(&uses.globals);
                shared.tables.extend(&uses.tables);
            }
            for &called in &uses.functions {
                let chunk = plan.of(called);
                if chunk < from {
                    exported[chunk].insert((module.functions[called as usize], called));
                }
                if chunk > from && !later.contains_key(&called) {
                    let known = linked.get(&called).copied();
                    let place = known.unwrap_or(u32::try_from(places)?);
                    places += u64::from(known.is_none());
                    let ty = module.functions[called as usize];
                    let stands = plan.stand_ins.get(&place).copied();
                    later.insert(called, Later { place, ty, chunk, stands });
                }
            }
        }
        let all = |of: BTreeSet<(u32, u32)>| of.into_iter().map(|(_, function)| function).collect();
        let exported = exported.into_iter().map(all).collect();
        Ok(Self { module, plan, order, later, places, shared, exported })
    }

    /// All chunks, in the order in which they are brought.
    pub(super) fn chunks(&self) -> Result<Vec<Vec<u8>>> {
        let first = self.first()?;
        let later = (1..self.plan.chunks).map(|chunk| self.behind(chunk));
        std::iter::once(Ok(first)).chain(later).collect()
    }

    fn own(&self, chunk: usize) -> impl Iterator<Item = u32> {
        self.order.iter().copied().filter(move |function| self.plan.of(*function) == chunk)
    }

    /// Every place of the table that a function has, the new ones last.
    fn filled(&self) -> impl Iterator<Item = (u32, u32)> {
        let size = self.module.tables.first().map_or(0, |table| table.ty.initial);
        let new = self.later.iter().map(|(function, later)| (later.place, *function));
        let mut new: Vec<(u32, u32)> = new.filter(|(p, _)| u64::from(*p) >= size).collect();
        new.sort_unstable();
        self.module.places.iter().copied().chain(new)
    }

    fn first(&self) -> Result<Vec<u8>> {
        let module = self.module;
        let mut numbers = Numbers { later: Some(&self.later), ..Numbers::default() };
        let mut out = wasm_encoder::Module::new();
        out.section(&self.types(&mut numbers)?);
        let mut imports = ImportSection::new();
        if let Some(all) = &module.imports {
            numbers.parse_import_section(&mut imports, all.clone())?;
        }
        numbers.functions.extend((0..module.imported).map(|function| (function, function)));
        let mut own = Own::new(module.imported);
        numbers.waits = self.stand(0, 0, &mut imports, &mut own)?;
        self.number(0, &mut numbers, &mut own);
        out.section(&imports).section(&own.functions);

        let mut tables = TableSection::new();
        for (k, table) in module.tables.iter().enumerate() {
            let mut ty = numbers.table_type(table.ty)?;
            if k == 0 {
                ty.minimum = self.places;
                ty.maximum = ty.maximum.map(|maximum| maximum.max(ty.minimum));
            }
            tables.table(ty);
        }
        out.section(&tables);
        let mut memories = MemorySection::new();
        if let Some(all) = &module.memories {
            numbers.parse_memory_section(&mut memories, all.clone())?;
        }
        out.section(&memories);
        let mut globals = GlobalSection::new();
        if let Some(all) = &module.globals {
            numbers.parse_global_section(&mut globals, all.clone())?;
        }
        out.section(&globals);

        let mut exports = ExportSection::new();
        numbers.parse_export_section(&mut exports, module.exports.clone())?;
        self.export_functions(&mut exports, 0, &numbers)?;
        for (k, old) in self.shared.tables.iter().enumerate() {
            exports.export(&name('t', k), ExportKind::Table, *old);
        }
        exports.export(&name('m', 0), ExportKind::Memory, 0);
        for (k, old) in self.shared.globals.iter().enumerate() {
            exports.export(&name('g', k), ExportKind::Global, *old);
        }
        out.section(&exports);
        if let Some(start) = module.start {
            out.section(&StartSection { function_index: numbers.function_index(start)? });
        }
        self.contents(&mut out, 0, &mut numbers, own)?;
        Ok(out.finish())
    }

    /// A chunk that is brought in later.
    fn behind(&self, chunk: usize) -> Result<Vec<u8>> {
        let module = self.module;
        let mut numbers = Numbers { later: Some(&self.later), chunk, ..Numbers::default() };
        let mut out = wasm_encoder::Module::new();
        let types = self.types(&mut numbers)?;
        out.section(&types);

        let mut imports = ImportSection::new();
        let mut used: BTreeSet<u32> = BTreeSet::new();
        for function in self.own(chunk) {
            used.extend(module.used(function).into_iter().flat_map(|uses| &uses.functions));
        }
        let mut count = 0;
        for (from, shared) in self.exported.iter().enumerate().take(chunk) {
            for (k, old) in shared.iter().enumerate().filter(|(_, f)| used.contains(f)) {
                numbers.functions.insert(*old, count);
                let ty = EntityType::Function(module.functions[*old as usize]);
                imports.import(&from.to_string(), &name('f', k), ty);
                count += 1;
            }
        }
        let mut tables = BTreeMap::new();
        for (new, old) in self.shared.tables.iter().enumerate() {
            tables.insert(*old, u32::try_from(new)?);
            let table = module.tables.get(*old as usize).context("a table is missing")?;
            // The first chunk's is larger: it may be of any size.
            let ty = wasm_encoder::TableType { maximum: None, ..numbers.table_type(table.ty)? };
            imports.import("0", &name('t', new), ty);
        }
        let memory: MemoryType =
            module.memories.clone().context("no memory")?.into_iter().next().context("none")??;
        imports.import("0", &name('m', 0), numbers.memory_type(memory)?);
        let of_globals: Vec<GlobalType> = match &module.globals {
            Some(globals) => {
                globals.clone().into_iter().map(|g| g.map(|g| g.ty)).collect::<Result<_, _>>()?
            }
            None => Vec::new(),
        };
        let mut globals = BTreeMap::new();
        for (new, old) in self.shared.globals.iter().enumerate() {
            globals.insert(*old, u32::try_from(new)?);
            let ty = of_globals.get(*old as usize).context("a global is missing")?;
            imports.import("0", &name('g', new), numbers.global_type(*ty)?);
        }
        numbers.globals = Some(globals);
        numbers.tables = Some(tables);

        let mut own = Own::new(count);
        numbers.waits = self.stand(chunk, numbers.table_index(0)?, &mut imports, &mut own)?;
        self.number(chunk, &mut numbers, &mut own);
        out.section(&imports).section(&own.functions);
        if !self.exported[chunk].is_empty() {
            let mut exports = ExportSection::new();
            self.export_functions(&mut exports, chunk, &numbers)?;
            out.section(&exports);
        }
        self.contents(&mut out, chunk, &mut numbers, own)?;
        Ok(out.finish())
    }

    /// Writes the functions that stand for those of later chunks. Gives the imports that wait for
    /// these chunks.
    fn stand(
        &self,
        chunk: usize,
        table: u32,
        imports: &mut ImportSection,
        own: &mut Own,
    ) -> Result<BTreeMap<usize, u32>> {
        let all = self.func_types()?;
        let ty = all.iter().position(|ty| ty.params().is_empty() && ty.results().is_empty());
        let ty = u32::try_from(ty.context("the program has no function without arguments")?)?;
        let mut waits = BTreeMap::new();
        for later in chunk + 1..self.plan.chunks {
            imports.import(WAITS, &later.to_string(), EntityType::Function(ty));
            waits.insert(later, own.next);
            own.next += 1;
        }
        let places = self.module.places.iter().copied();
        for (place, function) in
            places.filter(|(at, _)| self.plan.stand_ins.get(at) == Some(&chunk))
        {
            let ty = self.module.functions[function as usize];
            let mut body = Function::new([]);
            let mut code = body.instructions();
            code.call(*waits.get(&self.plan.of(function)).context("a stand-in without a part")?);
            let parameters = all.get(ty as usize).context("a type is missing")?.params().len();
            for parameter in 0..parameters {
                code.local_get(u32::try_from(parameter)?);
            }
            code.i32_const(place.cast_signed()).call_indirect(table, ty).end();
            own.code.function(&body);
            let number = own.add(ty);
            own.stand.insert(place, number);
        }
        Ok(waits)
    }

    /// Gives a chunk's functions their numbers.
    fn number(&self, chunk: usize, numbers: &mut Numbers<'_>, own: &mut Own) {
        for function in self.own(chunk) {
            let number = own.add(self.module.functions[function as usize]);
            numbers.functions.insert(function, number);
        }
    }

    /// What a chunk puts into the table, its code and its data.
    fn contents(
        &self,
        out: &mut wasm_encoder::Module,
        chunk: usize,
        numbers: &mut Numbers<'_>,
        own: Own,
    ) -> Result<()> {
        let Own { mut code, stand, .. } = own;
        let mut filled = Vec::new();
        for (place, function) in self.filled() {
            if self.plan.of(function) == chunk {
                filled.push((place, numbers.function_index(function)?));
            } else if let Some(stands) = stand.get(&place) {
                filled.push((place, *stands));
            }
        }
        out.section(&elements(filled));
        for function in self.own(chunk) {
            let body = self.module.body(function).context("a function without code")?;
            numbers.parse_function_body(&mut code, body.clone())?;
        }
        out.section(&code);
        let pieces = self.module.data.iter().enumerate();
        out.section(&data(pieces.filter(|(k, _)| self.plan.data.get(*k) == Some(&chunk))));
        Ok(())
    }

    fn types(&self, numbers: &mut Numbers<'_>) -> Result<TypeSection> {
        let mut types = TypeSection::new();
        numbers.parse_type_section(&mut types, self.module.types.clone())?;
        Ok(types)
    }

    fn func_types(&self) -> Result<Vec<FuncType>> {
        Ok(self.module.types.clone().into_iter_err_on_gc_types().collect::<Result<_, _>>()?)
    }

    fn export_functions(
        &self,
        exports: &mut ExportSection,
        chunk: usize,
        numbers: &Numbers<'_>,
    ) -> Result<()> {
        for (k, old) in self.exported[chunk].iter().enumerate() {
            let new = numbers.functions.get(old).context("a shared function is missing")?;
            exports.export(&name('f', k), ExportKind::Func, *new);
        }
        Ok(())
    }
}

/// Short names for what later chunks import; none begins as wasm-bindgen's do.
fn name(kind: char, mut number: usize) -> String {
    const DIGITS: &[u8] = b"0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    let mut name = String::from(kind);
    while number > 0 {
        name.push(char::from(DIGITS[number % DIGITS.len()]));
        number /= DIGITS.len();
    }
    name
}

/// Neighbouring places share a segment.
fn elements(places: Vec<(u32, u32)>) -> ElementSection {
    let mut runs: Vec<(u32, Vec<u32>)> = Vec::new();
    for (place, function) in places {
        match runs.last_mut() {
            Some((start, run)) if *start as usize + run.len() == place as usize => {
                run.push(function);
            }
            _ => runs.push((place, vec![function])),
        }
    }
    let mut section = ElementSection::new();
    for (start, run) in runs {
        let at = ConstExpr::i32_const(start.cast_signed());
        section.active(None, &at, Elements::Functions(run.into()));
    }
    section
}

/// Neighbours share a segment, over a gap that costs less than a segment's head. A gap where
/// another chunk's data stand is none: what is written there would undo them.
fn data<'d>(chunks: impl Iterator<Item = (usize, &'d Data<'d>)>) -> DataSection {
    const GAP: usize = 8;
    let mut runs: Vec<(u32, Vec<u8>)> = Vec::new();
    let mut before = None;
    for (number, chunk) in chunks {
        let next = before.is_some_and(|before: usize| before + 1 == number);
        before = Some(number);
        let last = runs.last_mut().filter(|_| next).and_then(|(start, run)| {
            let gap = (chunk.at - *start) as usize - run.len();
            (gap <= GAP).then_some((run, gap))
        });
        match last {
            Some((run, gap)) => {
                run.resize(run.len() + gap, 0);
                run.extend_from_slice(chunk.bytes);
            }
            None => runs.push((chunk.at, chunk.bytes.to_vec())),
        }
    }
    let mut section = DataSection::new();
    for (start, run) in runs {
        section.active(0, &ConstExpr::i32_const(start.cast_signed()), run);
    }
    section
}
