import { describe, expect, it } from "vitest";
import type { Stop } from "@/lib/contract/report";
import { withoutEchoes } from "./editor/diagnostics";
import { createFileStore } from "./file-store";
import { asProblems, compileAhead } from "./use-compile-problems";

const at = { file: "queue.ts", line: 2, column: 5 };
const strange: Stop = {
  code: "compile-error",
  message: "； is full-width.",
  explanation: { en: "； is full-width.", zh: "；是全角符号。" },
  at,
};
const plain: Stop = {
  code: "compile-error",
  message: "Expression expected.",
  at: { ...at, line: 9 },
};

describe("what keeps code from being compiled", () => {
  it("is told in the reader's language; the full editor is told only what it does not find by itself", () => {
    expect(
      asProblems([strange, plain], (text) => text.zh, false).map(
        ({ line, message }) => `${line} ${message}`,
      ),
    ).toEqual(["2 ；是全角符号。", "9 Expression expected."]);
    expect(asProblems([strange, plain], (text) => text.zh, true)).toEqual([
      { ...at, severity: "error", message: "；是全角符号。" },
    ]);
  });

  it("is told once for a line", () => {
    const marker = (owner: string, startLineNumber: number) => ({ owner, startLineNumber });
    expect(
      withoutEchoes([marker("typescript", 2), marker("compiler", 2), marker("typescript", 3)]),
    ).toEqual([marker("compiler", 2), marker("typescript", 3)]);
  });
});

describe("compiling ahead of a run", () => {
  it("begins at once, skips what was typed over meanwhile, and ends with the newest text", async () => {
    const files = createFileStore({ "queue.ts": "" }, new Set());
    const compiled: unknown[] = [];
    const edited = compileAhead(async (text) => compiled.push(text["queue.ts"]), files);
    const type = (text: string) => {
      files.edit("queue.ts", text);
      return edited();
    };
    await Promise.all(["a", "ab", "abc"].map(type));
    await type("abcd");
    expect(compiled).toEqual(["a", "abc", "abcd"]);
  });
});
