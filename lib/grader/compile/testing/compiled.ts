import { compile, type CompileResult } from "..";
import { ignoreResult } from "../../harness/unawaited";

/** A lab with two editable files and one read-only file, for the compiler's tests. */
export const lab = {
  files: [{ path: "queue.ts" }, { path: "heap.ts" }, { path: "types.ts", readonly: true }],
  starter: { "types.ts": "export interface Item { id: string }\nexport const one = 1;" },
  api: [],
};

export function compiled(queue: string, heap = "export {}"): CompileResult {
  return compile({ "queue.ts": queue, "heap.ts": heap }, lab);
}

/** The position and message of the first error, or "ok". */
export function outcome(queue: string, heap?: string): string {
  const result = compiled(queue, heap);
  if (result.ok) return "ok";
  const { at, message } = result.stop;
  return `${at ? `${at.file}:${at.line}:${at.column} ` : ""}${message}`;
}

/** Runs a compiled lab the way the harness does and returns what queue.ts exports. */
export function run(queue: string, heap?: string): Record<string, unknown> {
  const result = compiled(queue, heap);
  if (!result.ok) throw new Error(result.stop.message);
  const modules = new Map<string, Record<string, unknown>>();
  const load = (id: string): Record<string, unknown> => {
    const known = modules.get(id);
    if (known) return known;
    const exports = {};
    modules.set(id, exports);
    const module = result.modules.find((m) => m.id === id);
    if (module) {
      (0, eval)(module.code)(
        exports,
        (from: string) => load(module.imports[from] ?? ""),
        Math.pow,
        ignoreResult,
      );
    }
    return exports;
  };
  return load("queue");
}
