import { addFreeLists } from "./free-lists";
import { checkBuild, find, functions, intercept } from "./known-build";
import { rememberTransitions } from "./transitions";
import { is, parse, pathTo, print, rewrite, unexpected, type List } from "./tree";

const small = [
  functions.JS_FreeValue,
  functions.JS_FreeValueRT,
  functions.js_poll_interrupts,
  functions.find_own_property,
  functions.set_value,
  functions.blockSize,
  functions.freeBlock,
];

/**
 * The package's QuickJS is compiled for size and with debugging aids, and a build of our own would need a C compiler at install. These
 * changes get back some of the speed. None changes what the engine computes.
 * @returns the loops around the interpreter's switch, and the functions that are worth inlining whatever their size
 */
export function speedUp(module: List, code: Uint8Array): { dispatchLoops: List[]; hot: string[] } {
  checkBuild(code);
  dropDumps(module);
  splitFree(module);
  compareAddressesFirst(module);
  addFreeLists(module);
  const hot = [...small, ...rememberTransitions(module)];
  const path = pathTo(
    find(module, functions.JS_CallInternal),
    (list) => is(list, "br_table") && list.length > 200,
  );
  const dispatchLoops = path.filter((list) => list[0] === "loop");
  dispatchDirectly(path.at(-1) as List, dispatchLoops.at(-1) as List, code);
  return { dispatchLoops, hot };
}

/** Two equal strings are mostly the same one: a key of a Map, the result of `typeof`. */
function compareAddressesFirst(module: List): void {
  intercept(
    module,
    functions.js_string_eq,
    `(param $a i32) (param $b i32) (result i32)
    (if (result i32) (i32.eq (local.get $a) (local.get $b))
      (then (i32.const 1))
      (else (call $original (local.get $a) (local.get $b))))`,
  );
}

/** After every instruction the interpreter looks whether it is to print it (`rt->dump_flags`). Nobody ever sets these flags. */
function dropDumps(module: List): void {
  rewrite(module, (list) => {
    const [operation, load] = list;
    if (operation !== "i32.and" || !Array.isArray(load)) return undefined;
    if (!/^i32\.load(8|16)_u offset=75[34]$/.test(load.slice(0, 2).map(print).join(" ")))
      return undefined;
    const address = load.at(-1) as List;
    const zero = ["i32.const", "0"];
    return /local\.tee|call/.test(print(address)) ? ["i32.and", zero, address] : zero;
  });
}

/** Most values that are let go of have no count of references, or are still held by others. Only the rest needs a call. */
function splitFree(module: List): void {
  const last = structuredClone(find(module, functions.JS_FreeValueRT));
  last[1] = "$freeLast";
  module.push(last);
  for (const [name, runtime] of [
    [functions.JS_FreeValueRT, "(local.get $owner)"],
    [functions.JS_FreeValue, "(i32.load offset=8 (local.get $owner))"],
  ] as const) {
    module[module.indexOf(find(module, name))] = parse(`
      (func ${name} (param $owner i32) (param $value i64) (local $at i32) (local $count i32)
        (if (i64.ge_u (local.get $value) (i64.const -38654705664)) (then
          (local.set $at (i32.sub (i32.wrap_i64 (local.get $value)) (i32.const 4)))
          (local.set $count (i32.load (local.get $at)))
          (if (i32.gt_s (local.get $count) (i32.const 1))
            (then (i32.store (local.get $at) (i32.sub (local.get $count) (i32.const 1))))
            (else (call $freeLast ${runtime} (local.get $value)))))))`);
  }
}

/**
 * The switch looks an opcode up in a table in memory, and jumps by what it finds there. Now it jumps by the opcode. The compiler also carries
 * both `pc` ($8) and `pc + 1` ($6) round the loop, which takes a register.
 */
function dispatchDirectly(jump: List, loop: List, code: Uint8Array): void {
  const opcode = "(local.tee $12 (i32.load8_u (local.get $8)))";
  const [table, firstCase] = [1_090_640, 2];
  const lookUp = `(i32.sub (i32.load offset=${table} (i32.shl ${opcode} (i32.const 2))) (i32.const ${firstCase}))`;
  if (print(jump.at(-1) as List) !== lookUp) unexpected("the interpreter's switch has changed");
  const labels = jump.slice(1, -1);
  const fallback = labels.at(-1) as string;
  const memory = initialMemory(code);
  const byOpcode = Array.from(
    { length: 256 },
    (_, i) => labels[memory.getUint32(table + 4 * i, true) - firstCase] ?? fallback,
  );
  jump.splice(1, Infinity, ...byOpcode, fallback, parse(opcode));
  loop.splice(2, 0, parse("(local.set $6 (i32.add (local.get $8) (i32.const 1)))"));
}

function initialMemory(code: Uint8Array): DataView {
  const unused = new Proxy({}, { get: () => () => 0 });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(code)), {
    env: unused,
    wasi_snapshot_preview1: unused,
  });
  return new DataView((exports.memory as WebAssembly.Memory).buffer);
}
