import { stepsExport } from "../../engine/steps";
import { is, parse, rewrite, type List } from "./tree";

/** Copying or filling 2 to the power of this many bytes counts as one step. */
const log2BytesPerStep = 6;

/**
 * Adds a step budget to the engine. QuickJS polls its host while it runs a script, but not inside a
 * built-in, so joining a list of four billion holes would go uncounted. Now each loop iteration in
 * the engine's code takes a step, and so does copying memory. The engine traps when the budget is
 * spent. Calling the host instead would make every loop save its registers.
 * @param uncounted the interpreter's dispatch loops, which already poll at each branch and call
 * @returns the names of the added functions
 */
export function countSteps(module: List, uncounted: readonly List[]): string[] {
  rewrite(module, (list) => {
    if (is(list, "memory.copy") || is(list, "memory.fill"))
      return ["call", `$counted.${list[0] as string}`, ...list.slice(1)];
    return list[0] === "loop" && !uncounted.includes(list) ? countRepeats(list) : undefined;
  });
  module.push(
    parse(`(global $steps (mut i64) (i64.const ${Number.MAX_SAFE_INTEGER}))`),
    parse(`(export "${stepsExport}" (global $steps))`),
    writeCountedOperation("memory.copy"),
    writeCountedOperation("memory.fill"),
  );
  return ["$counted.memory.copy", "$counted.memory.fill"];
}

/**
 * Makes each branch back to the loop's label take a step. A loop that never repeats costs nothing.
 */
function countRepeats(loop: List): List {
  const [, label, ...rest] = loop;
  if (typeof label !== "string") return loop;
  const result = is(rest[0], "result") ? rest.splice(0, 1) : [];
  const again = `${label}.again`;
  const done = `${label}.done`;
  const body =
    result.length > 0 ? [["br", done, ["block", ...result, ...rest]]] : [...rest, ["br", done]];
  const repeat = [parse(writeStepCharge("(i64.const 1)")), ["br", again]];
  return [
    "block",
    done,
    ...result,
    ["loop", again, ...result, ["block", label, ...body], ...repeat],
  ];
}

function writeStepCharge(steps: string): string {
  return `(block
    (global.set $steps (i64.sub (global.get $steps) ${steps}))
    (if (i64.lt_s (global.get $steps) (i64.const 0)) (then (unreachable))))`;
}

function writeCountedOperation(operation: string): List {
  return parse(`(func $counted.${operation} (param i32 i32 i32)
    ${writeStepCharge(`(i64.extend_i32_u (i32.shr_u (local.get 2) (i32.const ${log2BytesPerStep})))`)}
    (${operation} (local.get 0) (local.get 1) (local.get 2)))`);
}
