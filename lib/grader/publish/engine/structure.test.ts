import { describe, expect, it } from "vitest";
import { checkStateIsInMemory, dispatchLoops } from "./structure";
import { parse } from "./tree";

const switchOf = (cases: number): string => `(br_table ${"$case ".repeat(cases)} (local.get 0))`;
const interpreter = `(func (loop $outer (loop $inner (block ${switchOf(230)}) (loop $lookup))))`;

describe("dispatchLoops", () => {
  it("returns only the loops around the opcode switch, wherever its function is", () => {
    const module = parse(`(module (func (loop $parser ${switchOf(120)})) ${interpreter})`);
    expect(dispatchLoops(module).map(([, label]) => label)).toEqual(["$outer", "$inner"]);
  });

  it.each(["", interpreter + interpreter])("refuses to guess which function it is", (functions) => {
    expect(() => dispatchLoops(parse(`(module ${functions})`))).toThrow("exactly one function");
  });
});

describe("checkStateIsInMemory", () => {
  const check = (items: string) => () =>
    checkStateIsInMemory(parse(`(module (global $stack (mut i32) (i32.const 0)) ${items})`));

  it("accepts constants besides the stack pointer", () => {
    expect(check("(global $base i32 (i32.const 0))")).not.toThrow();
  });

  it("rejects state that a memory image would not reset", () => {
    expect(check("(global $used (mut i32) (i32.const 0))")).toThrow("mutable global");
    expect(check("(func (block (table.set (i32.const 0) (ref.null func))))")).toThrow("table");
  });
});
