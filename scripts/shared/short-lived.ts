import { setFlagsFromString } from "node:v8";

/**
 * V8's flags for processes whose code mostly runs only briefly, such as tests. Node 20 wastes time on
 * optimizing it, Prisma's WebAssembly above all. With these flags and a larger young generation (vitest.config.ts),
 * a database's and a lab's unit tests took 0.83 times the processor time.
 * Later versions optimize in smaller steps, and have other flags.
 */
export const shortLivedFlags = process.versions.node.startsWith("20.")
  ? ["--interrupt-budget=1500000", "--wasm-tiering-budget=200000000"]
  : [];

/** Sets them for this process. */
export function optimizeLate(): void {
  for (const flag of shortLivedFlags) setFlagsFromString(flag);
}
