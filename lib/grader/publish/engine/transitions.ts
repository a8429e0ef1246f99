import { functions, intercept, tables } from "./known-build";
import { parse, type List } from "./tree";

const { add_property, JS_DefinePropertyValue, JS_RunGC, js_free_shape, js_realloc_rt } = functions;

/** The table has 2^11 entries of 16 bytes. */
const bits = 11;
/** An object with more properties is probably used as a map, and its shapes will not come again. */
const mostProperties = 40;

/** The fields that are used here, as the operand of a load or store. */
const entry = {
  from: `offset=${tables.transitions} (local.get $entry)`,
  atom: `offset=${tables.transitions + 4} (local.get $entry)`,
  flags: `offset=${tables.transitions + 8} (local.get $entry)`,
  to: `offset=${tables.transitions + 12} (local.get $entry)`,
};
const object = {
  flags: "offset=8 (local.get $object)",
  shape: "offset=12 (local.get $object)",
  values: "offset=16 (local.get $object)",
};
const shape = (local: string) => ({
  references: `(i32.sub (local.get ${local}) (i32.const 4))`,
  shared: `offset=8 (local.get ${local})`,
  room: `offset=20 (local.get ${local})`,
  count: `offset=24 (local.get ${local})`,
});
const [from, to] = [shape("$from"), shape("$to")];
const runtime = "(i32.load offset=8 (local.get $ctx))";

const add = (field: string, n: number): string =>
  `(i32.store ${field} (i32.add (i32.load ${field}) (i32.const ${n})))`;

const parameters = "(param $ctx i32) (param $object i32) (param $atom i32) (param $flags i32)";
const passOn = "(local.get $ctx) (local.get $object) (local.get $atom) (local.get $flags)";

const findEntry = `(local.set $entry (i32.shl (i32.shr_u
  (i32.mul (i32.add (i32.add (local.get $from) (local.get $flags)) (i32.mul (local.get $atom) (i32.const 40503))) (i32.const 0x61c88647))
  (i32.const ${32 - bits})) (i32.const 4)))`;

/**
 * QuickJS frees a shape as soon as no object has it, so each `{ a, b, c }`, closure and instance makes the shapes of `{ a }` and `{ a, b }`
 * anew. This table remembers which shape follows from which, and holds a reference to both, so the engine never changes them in place.
 * A shape keeps its prototype alive, so the table is emptied before each collection.
 * @returns the functions that are worth inlining
 */
export function rememberTransitions(module: List): string[] {
  module.push(
    // Adds a property by a known transition. Returns where its value goes, or 0.
    parse(`(func $follow ${parameters} (result i32) (local $entry i32) (local $from i32) (local $to i32) (local $values i32)
      (local.set $from (i32.load ${object.shape}))
      ${findEntry}
      (if (i32.or (i32.or
          (i32.xor (i32.load ${entry.from}) (local.get $from))
          (i32.xor (i32.load ${entry.atom}) (local.get $atom)))
          (i32.xor (i32.load ${entry.flags}) (local.get $flags)))
        (then (return (i32.const 0))))
      (local.set $to (i32.load ${entry.to}))
      (local.set $values (i32.load ${object.values}))
      (if (i32.ne (i32.load ${to.room}) (i32.load ${from.room})) (then
        (local.set $values (call ${js_realloc_rt} ${runtime} (local.get $values) (i32.shl (i32.load ${to.room}) (i32.const 3))))
        (if (i32.eqz (local.get $values)) (then (return (i32.const 0))))
        (i32.store ${object.values} (local.get $values))))
      (i32.store ${object.shape} (local.get $to))
      ${add(to.references, 1)}
      ${add(from.references, -1)}
      (i32.add (local.get $values) (i32.shl (i32.load ${from.count}) (i32.const 3))))`),
    parse(`(func $forget (param $rt i32) (param $entry i32) (local $from i32)
      (if (local.tee $from (i32.load ${entry.from})) (then
        (i32.store ${entry.from} (i32.const 0))
        (call ${js_free_shape} (local.get $rt) (local.get $from))
        (call ${js_free_shape} (local.get $rt) (i32.load ${entry.to})))))`),
  );
  // A negative atom is an index, which the original has more to do about.
  intercept(
    module,
    add_property,
    `${parameters} (result i32) (local $entry i32) (local $from i32) (local $to i32) (local $place i32)
    (if (local.tee $place (call $follow ${passOn})) (then (return (local.get $place))))
    (local.set $from (i32.load ${object.shape}))
    (if (i32.or (i32.or
        (i32.eqz (i32.load8_u ${from.shared}))
        (i32.ge_u (i32.load ${from.count}) (i32.const ${mostProperties})))
        (i32.lt_s (local.get $atom) (i32.const 0)))
      (then (return (call $original ${passOn}))))
    ${add(from.references, 1)}
    (if (i32.eqz (local.tee $place (call $original ${passOn}))) (then
      (call ${js_free_shape} ${runtime} (local.get $from))
      (return (i32.const 0))))
    (local.set $to (i32.load ${object.shape}))
    ${add(to.references, 1)}
    ${findEntry}
    (call $forget ${runtime} (local.get $entry))
    ${(["from", "atom", "flags", "to"] as const).map((field) => `(i32.store ${entry[field]} (local.get $${field}))`).join(" ")}
    (local.get $place)`,
  );
  // A known transition also proves that the property is new. That is all there is to check of an object that is extensible (2) and not
  // exotic (8), if the flags are only the property's attributes (7) and JS_PROP_THROW (0x4000).
  intercept(
    module,
    JS_DefinePropertyValue,
    `(param $ctx i32) (param $this i64) (param $atom i32) (param $value i64) (param $flags i32) (result i32) (local $object i32) (local $place i32)
    (block $other
      (br_if $other (i64.lt_u (local.get $this) (i64.const 0xffffffff00000000)))
      (br_if $other (i32.and (local.get $flags) (i32.const ${~0x4007})))
      (local.set $object (i32.wrap_i64 (local.get $this)))
      (br_if $other (i32.ne (i32.and (i32.load8_u ${object.flags}) (i32.const 10)) (i32.const 2)))
      (br_if $other (i32.eqz (local.tee $place
        (call $follow (local.get $ctx) (local.get $object) (local.get $atom) (i32.and (local.get $flags) (i32.const 7))))))
      (i64.store (local.get $place) (local.get $value))
      (return (i32.const 1)))
    (call $original (local.get $ctx) (local.get $this) (local.get $atom) (local.get $value) (local.get $flags))`,
  );
  intercept(
    module,
    JS_RunGC,
    `(param $rt i32) (local $entry i32)
    (loop $entries
      (call $forget (local.get $rt) (local.get $entry))
      (br_if $entries (i32.lt_u (local.tee $entry (i32.add (local.get $entry) (i32.const 16))) (i32.const ${16 << bits}))))
    (call $original (local.get $rt))`,
  );
  return ["$follow"];
}
