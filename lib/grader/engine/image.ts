import type { QuickJS } from "quickjs-wasi";

const pageBytes = 2 ** 16;

/**
 * Free memory in an image. A run that needs no more does not grow its instance, which can then be
 * reused.
 */
const freeBytes = 3 * 2 ** 20;

/**
 * An engine's state between two calls. It leaves out the function table, which never changes, and
 * the step budget, which the host sets for each run.
 */
export class Image {
  readonly #bytes: number;
  /** Pages of zeros are not stored. They make up most of the stack and the free memory. */
  readonly #pages: (Uint8Array | undefined)[] = [];
  readonly #stackPointer: number;

  constructor(vm: QuickJS) {
    const exports = vm._getExports();
    exports.wasm_free(exports.wasm_malloc(freeBytes));
    const { buffer } = vm._getMemory();
    const zeros = Buffer.alloc(pageBytes);
    for (let at = 0; at < buffer.byteLength; at += pageBytes) {
      const page = new Uint8Array(buffer, at, pageBytes);
      this.#pages.push(zeros.equals(page) ? undefined : page.slice());
    }
    this.#bytes = buffer.byteLength;
    this.#stackPointer = exports.__stack_pointer.value as number;
  }

  /** Whether `vm` can be reused. Memory cannot shrink, and a run could detect extra memory. */
  fits(vm: QuickJS): boolean {
    return vm._getMemory().buffer.byteLength <= this.#bytes;
  }

  /**
   * Overwrites every byte of an engine that the image {@link fits}. This invalidates all its
   * handles.
   */
  writeTo(vm: QuickJS): void {
    const memory = vm._getMemory();
    const missing = this.#bytes - memory.buffer.byteLength;
    if (missing !== 0) memory.grow(missing / pageBytes);
    const bytes = new Uint8Array(memory.buffer);
    this.#pages.forEach((page, i) => {
      if (page) bytes.set(page, i * pageBytes);
      else bytes.fill(0, i * pageBytes, (i + 1) * pageBytes);
    });
    vm._getExports().__stack_pointer.value = this.#stackPointer;
  }
}
