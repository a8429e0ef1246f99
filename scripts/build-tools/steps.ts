import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { copyTree } from "../copy-tree.mjs";
import { missionBugs, mutantPatchPath } from "./cluster/mission-bugs";
import { writeEditorMessages } from "./editor-messages";
import { publishFormulaStyles } from "./formula-styles";
import { runCompiler } from "./run-node";
import type { Step } from "./run-steps";
import { root } from "../launcher/root.mjs";

/** What every step depends on: versions of the libraries, and how imports are resolved. */
const project = ["package.json", "package-lock.json", "tsconfig.json", "tsconfig.paths.json"];
/** What a lab is made of besides its own folder; scripts/dev-tools/lint/parts.mjs sees to it that labs import nothing else. */
const grading = ["lib/sim", "lib/contract", "lib/grader", "lib/config", "lib/browser", "lib/yaml"];
const notInBundles = /\.(mdx|patch)$|\/survivors\.txt$/;

/** The build. Of those that could begin, the first in the list does: the longest way to the end comes first. */
export const steps: readonly Step[] = [
  {
    name: "database",
    title: "database client",
    after: [],
    reads: [...project, "prisma", "lib/db/schema-source.ts", "scripts/build-tools/prisma.ts"],
    makes: ["lib/db/generated/sqlite", "lib/db/generated/postgresql"],
    run: bundled("prisma.ts"),
  },
  labsStep(),
  {
    name: "site",
    title: "site",
    after: ["database"],
    reads: [
      ...project,
      "app",
      "cluster",
      "labs",
      "lib",
      "next.config.mjs",
      "proxy.ts",
      "instrumentation.ts",
      "scripts/build-tools/browser-only-imports.cjs",
      "scripts/build-tools/site.ts",
    ],
    without: notInBundles,
    makes: [".next/BUILD_ID", ".next/standalone/server.js"],
    run: bundled("site.ts"),
  },
  {
    name: "web",
    title: "web server",
    after: ["site"],
    reads: [...project, "public", "cluster", "lib", "labs", "prisma", "scripts"],
    makes: [".next/standalone/serve.mjs", ".next/standalone/public"],
    run: bundled("web.ts"),
  },
  {
    name: "types",
    title: "types for the editor",
    after: [],
    reads: [
      ...project,
      "labs/api",
      "lib/sim",
      "scripts/build-tools/api-types",
      "scripts/build-tools/api-types.ts",
      "lib/grader/publish/files.ts",
    ],
    makes: ["build/api/index.json", "public/_reconcile/api"],
    run: bundled("api-types.ts"),
  },
  {
    name: "sandbox",
    title: "browser sandbox",
    after: ["labs"],
    reads: ["scripts/build-tools/sandbox.ts", "scripts/build-tools/publish-labs.ts"],
    makes: ["build/sandbox/index.json", "public/_reconcile/labs", "public/_reconcile/sandbox"],
    run: bundled("sandbox.ts"),
  },
  {
    name: "cluster",
    title: "the capstone's cluster",
    after: [],
    reads: [
      ...project,
      ...grading,
      "labs",
      "cluster",
      "lib/lab-folder",
      "scripts/build-tools/cluster",
      "scripts/build-tools/cluster.ts",
      "scripts/build-tools/publish-cluster.ts",
      // Naming them changes the digest when a mission gets another bug, but not when its text changes.
      ...[...missionBugs(root).keys()].map(mutantPatchPath),
    ],
    without: /\.mdx$|^cluster\/(ui|local-port)\//,
    makes: [
      "build/cluster/version",
      "build/cluster/kit-version",
      "build/grader/replay.js",
      "build/grader/replay.counted.js",
      "public/_reconcile/cluster",
    ],
    run: script("cluster.ts"),
  },
  {
    name: "lessons",
    title: "lessons",
    // A tour runs on the built cluster.
    after: ["labs", "cluster"],
    reads: [
      ...project,
      "content",
      "labs",
      "lib",
      "scripts/build-tools/content.ts",
      "scripts/build-tools/write-content.ts",
      "scripts/build-tools/render-text.ts",
      "scripts/build-tools/check-all-content.ts",
    ],
    without: /\.patch$/,
    makes: ["build/content", "build/content-check.json", "public/_reconcile/search"],
    run: bundled("content.ts"),
    canWait: true,
    firstPart: { title: "course map, missions and search", run: bundled("content-overview.ts") },
  },
  {
    name: "mistakes",
    title: "hints for known mistakes",
    after: ["sandbox"],
    reads: [
      "labs",
      "scripts/build-tools/mistakes.ts",
      "scripts/build-tools/known-mistakes.ts",
      "scripts/build-tools/mutant-runs.ts",
    ],
    without: /\.mdx$/,
    makes: ["build/mistakes", "public/_reconcile/labs"],
    canWait: true,
    run: bundled("mistakes.ts"),
  },
  {
    name: "editor",
    title: "editor",
    after: [],
    reads: [...project, "scripts/build-tools/editor-messages.ts"],
    makes: ["public/_reconcile/monaco"],
    run: async () => copyMonaco(),
  },
  {
    name: "formulas",
    title: "fonts for formulas",
    after: [],
    reads: [...project, "scripts/build-tools/formula-styles.ts"],
    makes: ["public/_reconcile/formulas"],
    run: async () => publishFormulaStyles(),
  },
  {
    name: "roster",
    title: "roster reader",
    after: [],
    reads: [...project, "lib/classes/roster", "lib/i18n", "scripts/build-tools/roster-reader.ts"],
    makes: ["build/roster/reader.mjs"],
    run: bundled("roster-reader.ts"),
  },
  {
    name: "tools",
    title: "tools for courses",
    after: [],
    reads: [...project, "cluster", "lib", "labs", "scripts"],
    without: notInBundles,
    makes: ["build/tools/digests.json"],
    run: bundled("tools.ts"),
    canWait: true,
  },
  {
    name: "minify",
    title: "smaller server code",
    after: ["site"],
    reads: ["scripts/build-tools/minify.ts"],
    makes: [".next/minified"],
    run: bundled("minify.ts"),
    canWait: true,
  },
  {
    name: "server",
    title: "server folder",
    after: [
      ...["web", "minify", "types", "sandbox", "mistakes", "lessons"],
      ...["cluster", "editor", "formulas", "roster", "tools"],
    ],
    reads: [...project, "cluster", "lib", "labs", "prisma", "scripts"],
    makes: [".next/standalone/admin.mjs", ".next/standalone/public/_reconcile"],
    run: bundled("server.ts"),
    canWait: true,
  },
];

/** @param only the labs to build; all of them if empty */
export function labsStep(only: readonly string[] = []): Step {
  // Naming them changes the step's digest, so a build of some never counts as a build of all.
  const named = only.map((id) => `labs/${id}/lab.ts`);
  return {
    name: "labs",
    title: "labs and the server's grader",
    after: [],
    reads: [
      ...project,
      ...grading,
      "labs",
      "lib/lab-folder",
      "scripts/build-tools/labs.ts",
      "scripts/build-tools/comparison.ts",
      "scripts/build-tools/break-it.ts",
      "lib/i18n/messages/break-it.ts",
      ...named,
    ],
    without: notInBundles,
    makes: ["build/labs", "build/grader/child.mjs"],
    run: bundled("labs-step.ts", ...only),
  };
}

/** Some of the steps, with all that they come after. */
export function stepsFor(names: readonly string[], all = steps): Step[] {
  const wanted = new Set(names);
  for (const { name, after } of [...all].reverse()) {
    if (wanted.has(name)) after.forEach((other) => wanted.add(other));
  }
  return all.filter(({ name }) => wanted.has(name));
}

function packageFile(file: string): string {
  return path.join(root, "node_modules", file);
}

function script(file: string): () => Promise<unknown> {
  return () => runCompiler(["--import", "tsx", scriptFile(file)], root);
}

/** Faster than {@link script}, for scripts that find no file by `import.meta`. */
function bundled(file: string, ...args: string[]): () => Promise<unknown> {
  return () => runCompiler([scriptFile("run-bundled.mjs"), scriptFile(file), ...args], root);
}

function scriptFile(file: string): string {
  return path.join(root, "scripts", "build-tools", file);
}

/** The editor is served by this site, under its version, so that browsers may keep it for ever. */
function copyMonaco(): void {
  const { version } = JSON.parse(
    readFileSync(packageFile("monaco-editor/package.json"), "utf8"),
  ) as { version: string };
  const target = path.join(root, "public", "_reconcile", "monaco", version, "vs");
  if (!existsSync(path.join(target, "loader.js"))) {
    rmSync(path.join(root, "public", "_reconcile", "monaco"), { recursive: true, force: true });
    mkdirSync(target, { recursive: true });
    copyTree(packageFile("monaco-editor/min/vs"), target);
  }
  writeEditorMessages(target);
}
