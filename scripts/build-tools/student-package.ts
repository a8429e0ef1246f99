/**
 * Packs the students' commands and the grader as an npm package without dependencies. The site
 * cannot offer the full package instead, because that has the solutions and the hidden tests.
 * `cluster` and `run` download the cluster's files from the site, as its page does.
 */
import { execSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { compiledForBrowsers } from "@/cluster/live/linked-sources";
import { studentPackagePath } from "@/lib/config/student-package";
import { bin, license, name, version } from "@/package.json";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";
import { withoutOwnPrograms } from "./cluster/cluster-bundle";
import { writeThirdPartyFiles } from "./third-party";

const withoutSecrets: Plugin = {
  name: "without-secrets",
  setup({ onLoad }) {
    onLoad({ filter: /labs[\\/][\w-]+[\\/](solution[\\/]|hidden)/ }, ({ path: file }) => {
      const [, lab = "", folder] = path.relative(root, file).split(path.sep);
      if (folder === "solution" && compiledForBrowsers.includes(lab)) return undefined;
      return { errors: [{ text: `The students' commands must not import ${file}.` }] };
    });
  },
};

/** In this package, `name-source.student.ts` takes the place of `name-source.ts`. */
const studentVariants: Plugin = {
  name: "student-variants",
  setup({ onResolve }) {
    onResolve({ filter: /^\..*-source$/ }, ({ path: name, resolveDir }) => {
      const variant = path.resolve(resolveDir, `${name}.student.ts`);
      return existsSync(variant) ? { path: variant } : undefined;
    });
  },
};

function copyFiles(folder: string): void {
  const launcher = readdirSync(path.join(root, "scripts", "launcher"))
    .filter((file) => file.endsWith(".mjs"))
    .map((file) => `scripts/launcher/${file}`);
  const grader = ["build/grader/child.mjs", "build/grader/engine.mjs", "build/grader/quickjs.wasm"];
  const template = readdirSync(path.join(root, "examples", "controller")).map(
    (file) => `examples/controller/${file}`,
  );
  const built = [...grader, "build/api/reconcile-api.d.ts", "build/cluster/engine-version"];
  for (const file of ["LICENSE", "NOTICE", bin.reconcile, ...launcher, ...template, ...built]) {
    const target = path.join(folder, file);
    mkdirSync(path.dirname(target), { recursive: true });
    copyFileSync(path.join(root, file), target);
  }
}

const temporary = mkdtempSync(path.join(root, "build", "student-"));
try {
  const folder = path.join(temporary, "package");
  copyFiles(folder);
  writeThirdPartyFiles(root, folder);
  // That list is the server's. The licenses may cover more than this package contains.
  rmSync(path.join(folder, "sbom.cdx.json"));
  // With `main`, `node node_modules/reconcile` runs the first command, which adds the npm scripts.
  const manifest = {
    name,
    version,
    license,
    bin,
    main: bin.reconcile,
    type: "module",
    private: true,
  };
  writeFileSync(path.join(folder, "package.json"), JSON.stringify(manifest));
  await bundleCommands({
    entryPoints: { main: path.join(root, "scripts", "commands", "index.student.ts") },
    outdir: path.join(folder, "build", "tools"),
    splitting: true,
    external: ["esbuild"],
    plugins: [withoutSecrets, studentVariants, withoutOwnPrograms],
  });
  // An npm that runs this build passes its own options on, so these override them.
  const options = "--dry-run=false --global=false --pack-destination=. --cache=./cache";
  execSync(`npm pack ./package --no-update-notifier ${options}`, { cwd: temporary, stdio: "pipe" });
  renameSync(path.join(temporary, `${name}-${version}.tgz`), path.join(root, studentPackagePath));
} finally {
  rmSync(temporary, { recursive: true, force: true });
}
