/** Bundles the scripts that a page starts by their URL, outside Next's build. */
import type { BuildOptions, Plugin } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import { root } from "../launcher/root.mjs";

export const browserOptions = {
  absWorkingDir: root,
  bundle: true,
  minify: true,
  write: false,
  format: "iife",
  platform: "browser",
  target: "es2022",
  charset: "utf8",
  legalComments: "none",
  logLevel: "error",
} as const satisfies BuildOptions;

const globalName = "sharedTypeScript";

const sharedTypeScript: Plugin = {
  name: "shared-typescript",
  setup(build) {
    const namespace = "shared";
    build.onResolve({ filter: /^typescript$/ }, ({ path }) => ({ path, namespace }));
    build.onLoad({ filter: /^/, namespace }, () => ({
      contents: `module.exports = ${globalName}`,
    }));
  },
};

/** If the script imports TypeScript, it must run after the result of `bundleTypeScript`. */
export async function bundleScript(entryPoint: string): Promise<string> {
  const { outputFiles } = await bundle({
    ...browserOptions,
    entryPoints: [entryPoint],
    plugins: [sharedTypeScript],
  });
  return outputFiles[0]?.text ?? "";
}

/** The whole TypeScript library, as a script that defines one global. */
export async function bundleTypeScript(): Promise<string> {
  const { outputFiles } = await bundle({
    ...browserOptions,
    entryPoints: ["typescript"],
    globalName,
    // It asks for these where it finds itself in Node, and nowhere else.
    external: ["fs", "os", "path", "inspector", "perf_hooks", "crypto", "source-map-support"],
  });
  return outputFiles[0]?.text ?? "";
}
