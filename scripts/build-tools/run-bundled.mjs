/**
 * `node scripts/build-tools/run-bundled.mjs <script> [arguments]` runs a TypeScript script as one bundle, without tsx. tsx takes part in every
 * import, also in those of packages, and compiling the lessons makes thousands. The script cannot import TypeScript by a computed
 * name, and `import.meta` is the bundle's, which lies directly in build/.
 */
import path from "node:path";
import { pathToFileURL } from "node:url";
import { bundle, reportInputs } from "../../lib/config/bundle.mjs";
import { root } from "../launcher/root.mjs";

/** They need no compiler, and find files beside themselves. */
const plainScriptsStay = {
  name: "plain-scripts-stay",
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\..*\.mjs$/ }, ({ path: file, resolveDir }) => {
      reportInputs(resolveDir, [file]);
      return { path: pathToFileURL(path.join(resolveDir, file)).href, external: true };
    }),
};

const script = process.argv[2];
const outfile = path.join(root, "build", `${path.parse(script).name}-${process.pid}.mjs`);
await bundle({
  entryPoints: [script],
  outfile,
  bundle: true,
  packages: "external",
  platform: "node",
  format: "esm",
  // For an older target, esbuild drops the attribute that Node needs to import JSON.
  target: "node20.19",
  logLevel: "error",
  plugins: [plainScriptsStay],
  // The bundle deletes itself once Node has read it, because Ctrl+C would skip an exit handler.
  banner: { js: 'process.getBuiltinModule("node:fs").rmSync(import.meta.filename);' },
});
process.argv.splice(1, 2, outfile);
await import(pathToFileURL(outfile).href);
