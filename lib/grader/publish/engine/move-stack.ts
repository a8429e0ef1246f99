import { reservedStackBytes } from "../../engine/stack-size";
import { is, parse, rewrite, unexpected, type List } from "./tree";

const pageBytes = 2 ** 16;

/**
 * Gives the engine a larger stack than it was linked with, in pages after its initial memory. The
 * heap grows only above them. An overflow would now reach the engine's data instead of address 0,
 * so the stack pointer is checked whenever it may go down.
 * @returns the name of the added function
 */
export function moveStack(module: List): string {
  const memory = module.find((item) => is(item, "memory")) as List | undefined;
  const pointer = module.find(
    (item) => is(item, "global") && item.some((part) => is(part, "mut")),
  ) as List | undefined;
  // The memory is declared as `(memory $name initialPages …)`.
  const bottom = Number(memory?.[2]) * pageBytes;
  if (!memory || !pointer || !bottom) unexpected("it has no memory or no stack pointer of its own");
  const top = bottom + reservedStackBytes;
  memory[2] = String(top / pageBytes);
  pointer[pointer.length - 1] = ["i32.const", String(top)];
  rewrite(module, (list) => {
    if (!is(list, "global.set", pointer[1] as string) || is(list[2], "i32.add")) return undefined;
    return [...list.slice(0, 2), ["call", "$checked.stack", ...list.slice(2)]];
  });
  module.push(
    parse(`(func $checked.stack (param i32) (result i32)
      (if (i32.lt_s (local.get 0) (i32.const ${bottom})) (then (unreachable)))
      (local.get 0))`),
  );
  return "$checked.stack";
}
