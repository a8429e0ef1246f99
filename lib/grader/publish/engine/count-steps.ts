import { stepsExport } from "../../engine/steps";
import { is, parse, rewrite, type List } from "./tree";

/** Bytes copied or filled at once that count as one step, as a power of two. */
const bytesPerStep = 6;

/**
 * QuickJS polls its host while it runs a script, but not while a built-in works: joining a list of four billion holes would go on uncounted.
 * So each turn of a loop in the engine's code takes a step from a budget that the host sets, and so does copying. The engine traps when the
 * budget is spent. A call to the host in that place would make every loop save its registers.
 * @returns the names of the functions that it adds
 * @param uncounted the loops in which the interpreter takes one instruction after the other: it polls by itself at each branch and call
 */
export function countSteps(module: List, uncounted: readonly List[]): string[] {
  rewrite(module, (list) => {
    if (is(list, "memory.copy") || is(list, "memory.fill"))
      return ["call", `$counted.${list[0] as string}`, ...list.slice(1)];
    if (list[0] === "loop" && !uncounted.includes(list)) {
      const body = 1 + Number(typeof list[1] === "string");
      list.splice(body + Number(is(list[body], "result")), 0, parse(take("(i64.const 1)")));
    }
    return undefined;
  });
  module.push(
    parse(`(global $steps (mut i64) (i64.const ${Number.MAX_SAFE_INTEGER}))`),
    parse(`(export "${stepsExport}" (global $steps))`),
    counted("memory.copy"),
    counted("memory.fill"),
  );
  return ["$counted.memory.copy", "$counted.memory.fill"];
}

function take(steps: string): string {
  return `(block
    (global.set $steps (i64.sub (global.get $steps) ${steps}))
    (if (i64.lt_s (global.get $steps) (i64.const 0)) (then (unreachable))))`;
}

function counted(operation: string): List {
  return parse(`(func $counted.${operation} (param i32 i32 i32)
    ${take(`(i64.extend_i32_u (i32.shr_u (local.get 2) (i32.const ${bytesPerStep})))`)}
    (${operation} (local.get 0) (local.get 1) (local.get 2)))`);
}
