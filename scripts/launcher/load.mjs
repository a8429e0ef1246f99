/** Loads TypeScript: a checkout compiles it on demand, and everything else has it in bundles. */
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { fail } from "./output.mjs";
import { root } from "./root.mjs";

/** The built server's folder, which has the packages that it needs. A course with figures has its own. */
export function serverFolder(site = process.env.RECONCILE_ROOT ?? root) {
  const own = path.join(site, ".next", "standalone");
  return existsSync(own) ? own : path.join(root, ".next", "standalone");
}

/** Imports a bundle from the server's folder, and makes that the working directory. */
export function importFromServer(name) {
  const file = path.join(serverFolder(), name);
  process.env.RECONCILE_ROOT ??= root;
  if (existsSync(file)) process.chdir(path.dirname(file));
  return importBuilt(file);
}

export function importBuilt(file) {
  if (!existsSync(file)) fail(`The site has not been built: ${file} is missing.`);
  return import(pathToFileURL(file).href);
}

/**
 * Imports a checkout's TypeScript file as a bundle, in which `import.meta` is that file's. A loader
 * such as tsx would take part in every import, and take three times as long to load the cluster.
 *
 * @param {string} name the file's path from the checkout's root
 * @param {object} [options]
 * @param {boolean} [options.lazy] whether the file behind each `import()` is bundled only when that runs
 * @param {typeof import("esbuild").build} [options.build] replaces esbuild's function
 */
export async function importSource(name, { lazy = false, build } = {}) {
  const esbuild = await import("esbuild");
  const file = path.resolve(root, name);
  const outdir = bundleFolder();
  try {
    await (build ?? esbuild.build)({
      entryPoints: { main: file },
      absWorkingDir: root,
      outdir,
      outExtension: { ".js": ".mjs" },
      bundle: true,
      // In a single file, packages that only an `import()` leads to would be loaded at once.
      splitting: true,
      platform: "node",
      format: "esm",
      // For an older target, esbuild drops the attribute that Node needs to import JSON.
      target: "node20.19",
      logLevel: "silent",
      define: {
        "import.meta.url": JSON.stringify(pathToFileURL(file).href),
        "import.meta.dirname": JSON.stringify(path.dirname(file)),
      },
      plugins: [leaveJavaScript, ...(lazy ? [compileOnDemand] : [])],
    });
  } catch (error) {
    fail(`${error.message}\nIf a generated file is missing, run: npm run assets`);
  }
  // On Windows, a running esbuild would keep a later installation from replacing node_modules.
  await esbuild.stop();
  return import(pathToFileURL(path.join(outdir, "main.mjs")).href);
}

/**
 * Makes a temporary folder, because the checkout may be read-only. A process that a signal ends cannot
 * remove its own, so the next one does. A handler for Ctrl+C would make a busy command ignore that key.
 */
function bundleFolder() {
  const remove = (folder) => rmSync(folder, { recursive: true, force: true });
  try {
    for (const name of readdirSync(tmpdir())) {
      const pid = /^reconcile-bundle-(\d+)-/.exec(name)?.[1];
      if (pid && hasEnded(Number(pid))) remove(path.join(tmpdir(), name));
    }
  } catch {
    // The temporary folder, or a bundle in it, belongs to another user.
  }
  const folder = mkdtempSync(path.join(tmpdir(), `reconcile-bundle-${process.pid}-`));
  process.once("exit", () => remove(folder));
  return folder;
}

function hasEnded(pid) {
  try {
    return !process.kill(pid, 0);
  } catch (error) {
    return error.code === "ESRCH";
  }
}

/** Packages and the launcher need no compiler, and all bundles must share their state. */
const leaveJavaScript = {
  name: "leave-javascript",
  setup: ({ onResolve }) =>
    onResolve({ filter: /^[@a-z]|\/launcher\// }, ({ path: name, resolveDir, kind }) => {
      if (kind === "entry-point" || /^@(reconcile)?\//.test(name)) return undefined;
      const url = name.startsWith(".")
        ? pathToFileURL(path.join(resolveDir, name)).href
        : import.meta.resolve(name);
      return { path: url, external: true };
    }),
};

/** A module that exports `then` makes its `import()` resolve to another value: here, to the real module. */
const compileOnDemand = {
  name: "compile-on-demand",
  setup({ onResolve, onLoad, resolve }) {
    onResolve({ filter: /^(\.|@\/)/ }, async ({ path: name, resolveDir, kind }) => {
      if (kind !== "dynamic-import") return undefined;
      const found = await resolve(name, { resolveDir, kind: "import-statement" });
      return { path: found.path, errors: found.errors, namespace: "on-demand" };
    });
    onLoad({ filter: /./, namespace: "on-demand" }, ({ path: file }) => ({
      resolveDir: root,
      contents: `import { importSource } from "./scripts/launcher/load.mjs";
        export const then = (...callbacks) => importSource(${JSON.stringify(file)}).then(...callbacks);`,
    }));
  },
};
