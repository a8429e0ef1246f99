import type { QuickJS } from "quickjs-wasi";

const pageBytes = 2 ** 16;

/** Free memory in an image. A run that needs no more leaves its instance as large as it found it, and so fit for the next. */
const roomBytes = 3 * 2 ** 20;

/** The state of an engine between two calls. Its table of functions never changes, and the host sets its budget of steps for each run. */
export class Image {
  readonly #bytes: number;
  /** Pages of zeros are left out: they are most of the stack and of the free memory. */
  readonly #pages: (Uint8Array | undefined)[] = [];
  readonly #stackPointer: number;

  constructor(vm: QuickJS) {
    const exports = vm._getExports();
    exports.wasm_free(exports.wasm_malloc(roomBytes));
    const { buffer } = vm._getMemory();
    const zeros = Buffer.alloc(pageBytes);
    for (let at = 0; at < buffer.byteLength; at += pageBytes) {
      const page = new Uint8Array(buffer, at, pageBytes);
      this.#pages.push(zeros.equals(page) ? undefined : page.slice());
    }
    this.#bytes = buffer.byteLength;
    this.#stackPointer = exports.__stack_pointer.value as number;
  }

  /** Memory cannot shrink, and a run could tell if there were more of it. */
  fits(vm: QuickJS): boolean {
    return vm._getMemory().buffer.byteLength <= this.#bytes;
  }

  /** Overwrites every byte of an engine that it {@link fits}. All handles into that engine are void afterwards. */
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
