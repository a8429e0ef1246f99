import path from "node:path";
import { linkedLabs } from "@/cluster/live/swappable-parts";
import { studentPackagePath } from "@/lib/config/student-package";
import { missionBugs } from "./cluster/mission-bugs";
import { runCompiler } from "./run-node";
import type { Step } from "./run-steps";
import { notInBundles, siteSources } from "./site-inputs";
import { notLabCode } from "./source-digests";
import { root } from "../launcher/root.mjs";

/** The files that fix the libraries' versions and how imports are resolved. */
const projectFiles = ["package.json", "package-lock.json", "tsconfig.json", "tsconfig.paths.json"];
/** A digest of this folder is part of each version that the build publishes. */
const compilerFolder = "lib/grader/compile";

/**
 * The steps of the build. Of the steps that are ready, the first in this list starts, so the longest
 * chain comes first.
 */
export const steps: readonly Step[] = [
  {
    name: "database",
    title: "database client",
    after: [],
    reads: [...projectFiles, "prisma"],
    makes: ["lib/db/generated/sqlite", "lib/db/generated/postgresql"],
    run: createScriptRunner("prisma.ts"),
  },
  labsStep(),
  {
    name: "site",
    title: "site",
    after: ["database"],
    // The step reports the labs that these import, so any other lab needs no build by Next.
    reads: [...projectFiles, ...siteSources],
    without: notInBundles,
    makes: [".next/BUILD_ID", ".next/standalone/server.js"],
    run: createScriptRunner("site.ts"),
  },
  {
    name: "web",
    title: "web server",
    after: ["site"],
    reads: ["public"],
    makes: [".next/standalone/serve.mjs", ".next/standalone/public"],
    run: createScriptRunner("web.ts"),
  },
  {
    name: "types",
    title: "types for the editor",
    after: [],
    reads: [...projectFiles, "labs/api", "lib/sim"],
    makes: ["build/api/index.json", "public/_reconcile/api"],
    run: createScriptRunner("api-types.ts"),
  },
  {
    name: "sandbox",
    title: "browser sandbox",
    after: ["labs"],
    reads: [],
    makes: ["build/sandbox/index.json", "public/_reconcile/labs", "public/_reconcile/sandbox"],
    run: createScriptRunner("sandbox.ts"),
  },
  {
    name: "cluster",
    title: "the capstone's cluster",
    after: [],
    reads: [
      ...projectFiles,
      compilerFolder,
      ...linkedLabs.map((id) => `labs/${id}`),
      "cluster/kubernetes/apiserver/openapi/kubernetes-types.json",
      "cluster/kubernetes/apiserver/openapi/kubernetes-descriptions.json",
    ],
    // The step runs again when a mission gets another bug, but not when its text changes.
    given: [...missionBugs(root).keys()],
    without: notLabCode,
    makes: [
      "build/cluster/version",
      "build/cluster/kit-version",
      "build/cluster/engine-version",
      "build/grader/replay.js",
      "build/grader/replay.counted.js",
      "public/_reconcile/cluster",
    ],
    run: createScriptRunner("cluster.ts"),
  },
  {
    name: "lessons",
    title: "lessons",
    // A tour runs on the built cluster.
    after: ["labs", "cluster"],
    reads: ["content", "labs", "cluster/tours"],
    makes: ["build/content", "build/content-check.json", "public/_reconcile/search"],
    run: createScriptRunner("content.ts"),
    canWait: true,
    firstPart: {
      title: "course map, missions and search",
      run: createScriptRunner("content-overview.ts"),
    },
  },
  {
    name: "lab-tests",
    title: "labs' tests against wrong code",
    after: ["labs"],
    reads: ["labs"],
    without: /\.mdx?$/,
    makes: ["build/tested-labs"],
    // A first start tests the edited labs beforehand (built-in-labs.ts).
    canWait: true,
    run: createScriptRunner("test-labs.ts"),
  },
  {
    name: "mistakes",
    title: "hints for known mistakes",
    after: ["sandbox", "lab-tests"],
    reads: ["labs"],
    without: /\.mdx?$/,
    makes: ["build/mistakes", "public/_reconcile/labs"],
    canWait: true,
    run: createScriptRunner("mistakes.ts"),
  },
  {
    name: "editor",
    title: "editor",
    after: [],
    reads: projectFiles,
    makes: ["build/editor/version", "public/_reconcile/monaco"],
    run: createScriptRunner("editor.ts"),
  },
  {
    name: "compression",
    title: "compressed editor and sandbox",
    after: ["editor", "sandbox"],
    reads: [],
    makes: ["public/_reconcile/monaco", "public/_reconcile/sandbox"],
    canWait: true,
    run: createScriptRunner("compress.ts"),
  },
  {
    name: "formulas",
    title: "fonts for formulas",
    after: [],
    reads: projectFiles,
    makes: ["public/_reconcile/formulas"],
    run: createScriptRunner("formula-styles.ts"),
  },
  {
    name: "roster",
    title: "roster reader",
    after: [],
    reads: projectFiles,
    makes: ["build/roster/reader.mjs"],
    run: createScriptRunner("roster-reader.ts"),
  },
  {
    name: "highlighter",
    title: "highlighter for students' code",
    after: [],
    reads: projectFiles,
    makes: ["build/grader/highlighter.mjs"],
    run: createScriptRunner("highlighter.ts"),
  },
  {
    name: "tools",
    title: "tools for courses",
    after: [],
    reads: [...projectFiles, compilerFolder],
    makes: ["build/tools/digests.json"],
    run: createScriptRunner("tools.ts"),
    canWait: true,
    firstPart: { title: "a release's commands", run: createScriptRunner("release-commands.ts") },
  },
  {
    name: "student",
    title: "package for students",
    after: ["labs", "types", "cluster"],
    reads: [...projectFiles, "scripts/launcher", "scripts/reconcile.mjs", "examples/controller"],
    makes: [studentPackagePath],
    run: createScriptRunner("student-package.ts"),
    canWait: true,
  },
  {
    name: "programs",
    title: "server's commands",
    after: ["web"],
    // The step bundles every `*.server.ts` file that it finds there.
    reads: ["scripts"],
    makes: [".next/standalone/admin.mjs"],
    run: createScriptRunner("server-programs.ts"),
  },
  {
    name: "licenses",
    title: "list of licenses",
    after: ["web"],
    // The list follows from the imports in all sources. The step "site" reads the others.
    reads: ["scripts"],
    makes: [".next/standalone/THIRD-PARTY-LICENSES.txt"],
    run: createScriptRunner("license-list.ts"),
    canWait: true,
  },
  {
    name: "server",
    title: "server folder",
    after: [
      ...["programs", "licenses", "types", "sandbox", "compression", "mistakes", "lessons"],
      ...["cluster", "editor", "formulas", "roster", "highlighter", "tools", "student"],
    ],
    reads: [],
    makes: [".next/standalone/public/_reconcile"],
    run: createScriptRunner("server.ts"),
    canWait: true,
  },
];

/** The steps that Next's development server needs. It compiles each lesson when it is opened. */
export const devSteps = "database labs types sandbox cluster editor formulas roster".split(" ");

/** @param only the labs to build; all of them if empty */
export function labsStep(only: readonly string[] = []): Step {
  // Naming them changes the step's digest, so a build of some never counts as a build of all.
  const named = only.map((id) => `labs/${id}/solution`);
  return {
    name: "labs",
    title: "labs and the server's grader",
    after: [],
    reads: [...projectFiles, compilerFolder, "labs", ...named],
    without: notInBundles,
    makes: ["build/labs", "build/grader/child.mjs"],
    run: createScriptRunner("labs-step.ts", ...only),
  };
}

/** The named steps, and all the steps that they depend on. */
export function stepsFor(names: readonly string[], all = steps): Step[] {
  const wanted = new Set(names);
  for (const { name, after } of [...all].reverse()) {
    if (wanted.has(name)) after.forEach((other) => wanted.add(other));
  }
  return all.filter(({ name }) => wanted.has(name));
}

/** Returns a function that bundles one of the build's scripts and runs it. */
export function createScriptRunner(file: string, ...args: string[]): Step["run"] {
  const script = (name: string) => path.join(root, "scripts", "build-tools", name);
  return () => runCompiler([script("run-bundled.mjs"), script(file), ...args], root);
}
