/**
 * Packs the students' commands and the grader as an npm package without dependencies. The site
 * cannot offer the full package instead, because that has the solutions and the hidden tests.
 */
import { execSync } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { studentPackagePath } from "@/lib/config/student-package";
import { bin, license, name, version } from "@/package.json";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";
import { writeThirdPartyFiles } from "./third-party";

/** A controller's tests need the simulated cluster, which is made of the labs' solutions. */
const withoutSolutions: Plugin = {
  name: "without-solutions",
  setup({ onLoad }) {
    onLoad({ filter: /commands[\\/]test[\\/]controller\.ts$/ }, () => ({
      contents: `import { fail } from "../../launcher/output.mjs";
        export const run = () => fail("To test a controller, install Reconcile's full package.");`,
    }));
    onLoad({ filter: /labs[\\/][\w-]+[\\/](solution[\\/]|hidden)/ }, ({ path: file }) => ({
      errors: [{ text: `The students' commands must not import ${file}.` }],
    }));
  },
};

function copyFiles(folder: string): void {
  const launcher = readdirSync(path.join(root, "scripts", "launcher"))
    .filter((file) => file.endsWith(".mjs"))
    .map((file) => `scripts/launcher/${file}`);
  const grader = ["build/grader/child.mjs", "build/grader/engine.mjs", "build/grader/quickjs.wasm"];
  for (const file of ["LICENSE", "NOTICE", bin.reconcile, ...launcher, ...grader]) {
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
  const manifest = { name, version, license, bin, type: "module", private: true };
  writeFileSync(path.join(folder, "package.json"), JSON.stringify(manifest));
  await bundleCommands({
    entryPoints: { main: path.join(root, "scripts", "commands", "index.student.ts") },
    outdir: path.join(folder, "build", "tools"),
    splitting: true,
    external: ["esbuild"],
    plugins: [withoutSolutions],
  });
  // An npm that runs this build passes its own options on, so these override them.
  const options = "--dry-run=false --global=false --pack-destination=. --cache=./cache";
  execSync(`npm pack ./package --no-update-notifier ${options}`, { cwd: temporary, stdio: "pipe" });
  renameSync(path.join(temporary, `${name}-${version}.tgz`), path.join(root, studentPackagePath));
} finally {
  rmSync(temporary, { recursive: true, force: true });
}
