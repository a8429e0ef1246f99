import { is, pathTo, unexpected, type List } from "./tree";

/** QuickJS has about 250 opcodes. Its next largest switch has about half as many cases. */
const fewestOpcodes = 200;

/** Finds the loops around the interpreter's switch over opcodes. */
export function dispatchLoops(module: List): List[] {
  const isOpcodeSwitch = (list: List): boolean =>
    is(list, "br_table") && list.length > fewestOpcodes;
  const [path, ...others] = module
    .map((item) => (is(item, "func") ? pathTo(item, isOpcodeSwitch) : []))
    .filter((found) => found.length > 0);
  if (path === undefined || others.length > 0)
    unexpected(`exactly one function should have a switch with over ${fewestOpcodes} cases`);
  return path.filter((list) => list[0] === "loop");
}

/**
 * An instance is reused by overwriting its memory and its stack pointer (engine/image.ts). Any
 * other mutable state would leak from one student's run into the next, so it stops the build.
 */
export function checkStateIsInMemory(module: List): void {
  const mutableGlobals = module.filter(
    (item) => is(item, "global") && item.some((part) => is(part, "mut")),
  );
  if (mutableGlobals.length > 1) unexpected("it has a mutable global besides the stack pointer");
  const changesState = /^(table\.(set|grow|fill|copy|init)|(elem|data)\.drop)$/;
  const change = pathTo(module, ([name]) => typeof name === "string" && changesState.test(name));
  if (change.length > 0) unexpected("it changes a table or drops a segment at run time");
}
