import { createRequire } from "node:module";

/** A bundled mdx-bundler has to be told where esbuild's program is. */
export function locateEsbuild(): void {
  process.env.ESBUILD_BINARY_PATH ??= esbuildBinary();
}

function esbuildBinary(): string {
  const esbuild = createRequire(import.meta.url).resolve("esbuild");
  const program = process.platform === "win32" ? "esbuild.exe" : "bin/esbuild";
  return createRequire(esbuild).resolve(`@esbuild/${process.platform}-${process.arch}/${program}`);
}
