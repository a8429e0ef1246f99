import path from "node:path";
import type { BuildOptions } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";

/** The npm packages that the cluster's programs may import. */
export const libraries = ["yaml", "@marcbachmann/cel-js", "re2js", "diff/lib/diff/array.js"];

/**
 * A package as a module of the cluster bundle. It is evaluated when one of its exports is first read, so a cluster that never
 * needs it doesn't pay for it.
 */
export async function compileLibrary(root: string, name: string): Promise<string> {
  const options = {
    stdin: { contents: `export * from "${name}";`, resolveDir: root },
    bundle: true,
    write: false,
  } satisfies BuildOptions;
  const { metafile } = await bundle({ ...options, format: "esm", metafile: true });
  const names = Object.values(metafile.outputs).flatMap(({ exports }) => exports);
  const { outputFiles } = await bundle({
    ...options,
    minify: true,
    format: "cjs",
    target: "es2022",
    charset: "utf8",
    logLevel: "error",
    // The package has to behave the same in Node, a browser and the server's sandbox.
    define: { Buffer: "undefined", atob: "undefined", "Date.now": "stoppedClock" },
    inject: ["lib/grader/harness/text-encoding.ts", "cluster/live/linker/library-globals.ts"].map(
      (file) => path.join(root, file),
    ),
  });
  return `(function(exports){
    const load = (module) => { ${outputFiles[0]?.text}
      return module.exports;
    };
    let loaded;
    for (const name of ${JSON.stringify(names)})
      Object.defineProperty(exports, name, { get: () => (loaded ??= load({}))[name] });
  })`;
}
