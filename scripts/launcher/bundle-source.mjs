/** Bundles a checkout's TypeScript for Node. */
import path from "node:path";
import { pathToFileURL } from "node:url";
import { fail } from "./output.mjs";
import { root } from "./root.mjs";

/**
 * Bundles a file in memory. In all of the bundle, `import.meta` describes that file. Every output
 * is named after its content, so several versions can share a folder.
 *
 * @param {string} file an absolute path
 * @param {string} outdir the folder that the caller will write to
 */
export async function bundleSource(file, outdir) {
  const esbuild = await import("esbuild");
  try {
    return await esbuild.build({
      entryPoints: { entry: file },
      entryNames: "[name]-[hash]",
      chunkNames: "chunk-[hash]",
      absWorkingDir: root,
      outdir,
      outExtension: { ".js": ".mjs" },
      write: false,
      metafile: true,
      bundle: true,
      // A command then loads only its own code and packages.
      splitting: true,
      sourcemap: true,
      sourcesContent: false,
      platform: "node",
      format: "esm",
      // For an older target, esbuild drops the attribute that Node needs to import JSON.
      target: "node26",
      logLevel: "silent",
      define: {
        "import.meta.url": JSON.stringify(pathToFileURL(file).href),
        "import.meta.dirname": JSON.stringify(path.dirname(file)),
      },
      plugins: [requireTypeScript, leaveJavaScript],
    });
  } catch (error) {
    return fail(`${error.message}\nIf a generated file is missing, run: npm run assets`);
  } finally {
    // On Windows, a running esbuild would keep a later installation from replacing node_modules.
    await esbuild.stop();
  }
}

/**
 * Before Node imports a CommonJS file, it parses it twice, for its format and its exports. TypeScript
 * has 9 MB, and `require` loads it in half the time.
 */
const requireTypeScript = {
  name: "require-typescript",
  setup({ onResolve, onLoad }) {
    const namespace = "required";
    onResolve({ filter: /^typescript$/ }, ({ path: name }) => ({ path: name, namespace }));
    onLoad({ filter: /./, namespace }, ({ path: name }) => ({
      contents: `import { createRequire } from "node:module";
        export default createRequire(${JSON.stringify(import.meta.url)})("${name}");`,
    }));
  },
};

/** Packages and the launcher need no compiler, and all bundles must share their state. */
const leaveJavaScript = {
  name: "leave-javascript",
  setup: ({ onResolve }) =>
    onResolve({ filter: /^[@a-z]|\/launcher\// }, ({ path: name, resolveDir, kind }) => {
      // This package has no state, and its import of TypeScript must go through the plugin above.
      if (name === "ts-blank-space") return undefined;
      if (kind === "entry-point" || /^@(reconcile)?\//.test(name)) return undefined;
      const url = name.startsWith(".")
        ? pathToFileURL(path.join(resolveDir, name)).href
        : import.meta.resolve(name);
      return { path: url, external: true };
    }),
};
