import { functions, intercept, tables } from "./known-build";
import type { List } from "./tree";

const { js_malloc_rt, js_mallocz_rt, js_realloc_rt, js_free_rt } = functions;

/** Up to this size, blocks come in steps of 8 bytes. */
const largest = 120;
/** Blocks kept of each size. They still count as used: 120 kB at most. */
const most = 128;

/** Each list is 8 bytes: its first block and its length. A block in a list begins with the address of the next. */
const first = `offset=${tables.freeLists} (local.get $list)`;
const length = `offset=${tables.freeLists + 4} (local.get $list)`;

const isSmall = `(i32.lt_u (i32.sub (local.get $size) (i32.const 1)) (i32.const ${largest}))`;

/** The list of `$block`, from the size class in its header. The class of a block outside the arenas is 255. */
const listOfBlock = `(i32.shl (i32.load8_u (i32.sub (local.get $block) (i32.const 6))) (i32.const 3))`;

/** Runs `code` for `$at` = `bytes` - 8, …, 8, 0. */
const eachWord = (bytes: string, code: string): string => `
  (local.set $at ${bytes})
  (loop $words
    (local.set $at (i32.sub (local.get $at) (i32.const 8)))
    ${code}
    (br_if $words (local.get $at)))`;

/**
 * Most blocks are small and live for a moment. They now wait in a list for the next request of their size, which saves the arenas'
 * bookkeeping. Small blocks are also cleared and copied in place, where `memory.fill` and `memory.copy` would call into V8.
 */
export function addFreeLists(module: List): void {
  intercept(
    module,
    js_malloc_rt,
    `(param $rt i32) (param $size i32) (result i32) (local $list i32) (local $block i32)
    (if ${isSmall} (then
      (local.set $list (i32.and (i32.sub (local.get $size) (i32.const 1)) (i32.const -8)))
      (if (local.tee $block (i32.load ${first})) (then
        (i32.store ${first} (i32.load (local.get $block)))
        (i32.store ${length} (i32.sub (i32.load ${length}) (i32.const 1)))
        (return (local.get $block))))))
    (call $original (local.get $rt) (local.get $size))`,
  );
  intercept(
    module,
    js_free_rt,
    `(param $rt i32) (param $block i32) (local $list i32)
    (if (i32.eqz (local.get $block)) (then (return)))
    (if (i32.lt_u (local.tee $list ${listOfBlock}) (i32.const ${largest})) (then
      (if (i32.lt_u (i32.load ${length}) (i32.const ${most})) (then
        (i32.store ${length} (i32.add (i32.load ${length}) (i32.const 1)))
        (i32.store (local.get $block) (i32.load ${first}))
        (i32.store ${first} (local.get $block))
        (return)))))
    (call $original (local.get $rt) (local.get $block))`,
  );
  intercept(
    module,
    js_mallocz_rt,
    `(param $rt i32) (param $size i32) (result i32) (local $block i32) (local $at i32)
    (if (i32.eqz ${isSmall}) (then (return (call $original (local.get $rt) (local.get $size)))))
    (if (local.tee $block (call ${js_malloc_rt} (local.get $rt) (local.get $size))) (then
      ${eachWord(
        "(i32.and (i32.add (local.get $size) (i32.const 7)) (i32.const -8))",
        "(i64.store (i32.add (local.get $block) (local.get $at)) (i64.const 0))",
      )}))
    (local.get $block)`,
  );
  // The last five bytes of the header hold the collector's marks and the count of references, and move with the block.
  intercept(
    module,
    js_realloc_rt,
    `(param $rt i32) (param $block i32) (param $size i32) (result i32) (local $room i32) (local $new i32) (local $at i32)
    (block $other
      (br_if $other (i32.eqz (local.get $block)))
      (br_if $other (i32.eqz ${isSmall}))
      (br_if $other (i32.gt_u (local.tee $room (i32.add ${listOfBlock} (i32.const 8))) (i32.const ${largest})))
      (if (i32.le_u (local.get $size) (local.get $room)) (then (return (local.get $block))))
      (br_if $other (i32.eqz (local.tee $new (call ${js_malloc_rt} (local.get $rt) (local.get $size)))))
      (i32.store8 (i32.sub (local.get $new) (i32.const 5)) (i32.load8_u (i32.sub (local.get $block) (i32.const 5))))
      (i32.store (i32.sub (local.get $new) (i32.const 4)) (i32.load (i32.sub (local.get $block) (i32.const 4))))
      ${eachWord(
        "(local.get $room)",
        "(i64.store (i32.add (local.get $new) (local.get $at)) (i64.load (i32.add (local.get $block) (local.get $at))))",
      )}
      (call ${js_free_rt} (local.get $rt) (local.get $block))
      (return (local.get $new)))
    (call $original (local.get $rt) (local.get $block) (local.get $size))`,
  );
}
