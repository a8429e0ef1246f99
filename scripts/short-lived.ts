import { setFlagsFromString } from "node:v8";

/**
 * V8's flags for processes that run tests. Most of their code runs only briefly, and Node 20 spends a quarter of their time on
 * optimizing it, Prisma's WebAssembly above all. Later versions optimize in smaller steps, and have other flags.
 */
export const shortLivedFlags = process.versions.node.startsWith("20.")
  ? ["--interrupt-budget=1500000", "--wasm-tiering-budget=200000000"]
  : [];

/** Sets them for this process. */
export function optimizeLate(): void {
  for (const flag of shortLivedFlags) setFlagsFromString(flag);
}
