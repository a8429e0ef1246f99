import { runInNewContext } from "node:vm";
import { QuickJS } from "quickjs-wasi";
import { describe, expect, test } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { engineCode } from "../publish/engine-code";
import { Image } from "./image";
import { loadQuickJs } from "./quickjs";

const code = await engineCode(root);
const wasm = await WebAssembly.compile(code);
const engineFor = await loadQuickJs(code);
const limits = { fuel: 1_000, memoryBytes: 16 * 2 ** 20 };

/** An engine whose `describe` runs the given function body. */
const describing = (body: string) => engineFor(`let calls = 0; ({ describe() { ${body} } })`);

describe("a memory image", () => {
  // The public snapshot() and restore() cannot reuse an instance or reach the step budget.
  test("finds the members of quickjs-wasi that the package marks as internal", async () => {
    const vm = await QuickJS.create({ wasm });
    expect(vm._getMemory()).toBeInstanceOf(WebAssembly.Memory);
    expect(vm._getExports()).toMatchObject({
      __stack_pointer: expect.any(WebAssembly.Global),
      wasm_malloc: expect.any(Function),
      wasm_free: expect.any(Function),
      qjs_set_memory_limit: expect.any(Function),
    });
  });

  test("overwrites every byte that an earlier run has left", async () => {
    const vm = await QuickJS.create({ wasm });
    const image = new Image(vm);
    const memory = Buffer.from(vm._getMemory().buffer);
    const before = Buffer.from(memory);
    memory.fill(0xaa);
    image.writeTo(vm);
    expect(memory.equals(before)).toBe(true);
  });

  test("does not fit an instance whose memory has grown", async () => {
    const vm = await QuickJS.create({ wasm });
    const image = new Image(vm);
    vm.evalCode("new Uint8Array(2 ** 20)");
    expect(image.fits(vm)).toBe(true);
    vm.evalCode("new Uint8Array(2 ** 23)");
    expect(image.fits(vm)).toBe(false);
  });

  test("gives each run the same start, after a run of any lab and beside another run", async () => {
    const counting = await describing("for (let i = 0; i < 50000; i++); return `${++calls}`;");
    const other = await describing("calls = 7; return `other`;");
    const results = [];
    for (const engine of [counting, counting, other, counting]) {
      const instance = await engine.restore(limits);
      const beside = await counting.restore(limits);
      beside.describe();
      results.push([instance.describe(), instance.fuel]);
      instance.release();
    }
    const first = ["1", results[0]?.[1]];
    expect(results).toEqual([first, first, ["other", 0], first]);
  });
});

describe("the engine after our optimizer passes", () => {
  test("builds the same objects as V8 under random property operations", async () => {
    const body = `
      let state = 1;
      const draw = (n) => (state = (state * 48271) % 2147483647) % n;
      const prototypes = [Object.prototype, null, { inherited: 1 }, Array.prototype];
      const objects = [];
      for (let i = 0; i < 600; i++) {
        let object = draw(8) === 0 ? [] : Object.create(prototypes[draw(4)]);
        for (let n = draw(12); n > 0; n--) {
          const key = ["a", "b", "c", "d", "0"][draw(5)];
          [
            () => Reflect.set(object, key, i),
            () => Reflect.set(object, key, i),
            () => Reflect.defineProperty(object, key, { value: i, enumerable: true }),
            () => Reflect.defineProperty(object, key, { get: Math.abs, configurable: true }),
            () => Reflect.deleteProperty(object, key),
            () => Reflect.setPrototypeOf(object, prototypes[draw(4)]),
            () => (object = { a: i, b: n, ...object, c: n }),
            () => draw(3) === 0 && Object.preventExtensions(object),
            () => {
              try {
                new (class extends function () { return object; } { a = n; d = i; })();
              } catch {}
            },
          ][draw(9)]();
        }
        objects.push(object);
      }
      return JSON.stringify(objects.map((object) => [
        prototypes.indexOf(Object.getPrototypeOf(object)),
        Reflect.ownKeys(object).map((key) => {
          const { value, writable, enumerable, configurable } = Object.getOwnPropertyDescriptor(object, key);
          return [key, value, writable, enumerable, configurable];
        }),
      ]));`;
    const instance = await (await describing(body)).restore(limits);
    expect(JSON.parse(instance.describe())).toEqual(
      JSON.parse(runInNewContext(`(() => { ${body} })()`) as string),
    );
  });

  test("frees prototypes that are no longer used", async () => {
    const engine = await describing(`
      for (let i = 0; i < 60; i++) Object.create({ large: new Uint8Array(2 ** 20) }).own = i;
      return "done";`);
    expect((await engine.restore(limits)).describe()).toBe("done");
  });
});
