import path from "node:path";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { stepsExport } from "../engine/steps";
import { engineCode } from "./engine-code";

describe("the engine's code", () => {
  it("asks its host for nothing that its package's module does not ask for, and gives only its budget of steps besides", async () => {
    const original = await WebAssembly.compile(
      readFileSync(path.join(root, "node_modules/quickjs-wasi/quickjs.wasm")),
    );
    const ours = await WebAssembly.compile(await engineCode(root));
    expect(WebAssembly.Module.imports(ours)).toEqual(WebAssembly.Module.imports(original));
    expect(WebAssembly.Module.exports(ours)).toEqual([
      ...WebAssembly.Module.exports(original),
      { name: stepsExport, kind: "global" },
    ]);
  });
});
