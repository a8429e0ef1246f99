import { createRequire } from "node:module";

/** mdx-bundler asks for this variable when it is bundled. Child processes inherit it. */
export function locateEsbuild(): void {
  const esbuild = createRequire(import.meta.url).resolve("esbuild");
  const program = process.platform === "win32" ? "esbuild.exe" : "bin/esbuild";
  process.env.ESBUILD_BINARY_PATH ??= createRequire(esbuild).resolve(
    `@esbuild/${process.platform}-${process.arch}/${program}`,
  );
}
