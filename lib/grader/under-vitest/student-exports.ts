/** Under Vitest, a test's import of a student's file leads to a module that config.ts writes. */
import { readExport } from "../harness/vitest/life-exports";

let isSimulating = false;

/** Vitest loads its modules again for each test file, so this applies to one file. */
export function markSimulating(): void {
  isSimulating = true;
}

/** Gives `exports` the names of the student's module. */
export function forwardExports(exports: object, id: string, shared: object): void {
  for (const name of Object.keys(shared)) {
    Object.defineProperty(exports, name, {
      enumerable: true,
      configurable: true,
      get: (): unknown => (isSimulating ? readExport(id, shared, name) : Reflect.get(shared, name)),
    });
  }
}
