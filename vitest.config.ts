import { existsSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { listUnitTests, sourceFiles } from "./scripts/build-tools/project-files.ts";

const root = import.meta.dirname;
const cores = availableParallelism();

/** Multiplies every timeout. Raise it on a slow or busy machine. */
const patience = Number(process.env.TEST_PATIENCE ?? (process.env.CI ? 5 : 1));

/**
 * Test files share their processes, because loading and warming up what they import (the cluster,
 * TypeScript, Prisma) takes longer than most of them do. A file gets its own process if it changes
 * what it cannot restore: modules, settings (which are read once) or the browser's storage. For
 * any other reason, write `@isolated` in a comment.
 */
const needsOwnProcess =
  /\bvi\.(mock|doMock|hoisted|resetModules|stubEnv)\(|callRoute|fake-indexeddb\/auto|@isolated/;

/** A glob would read Next's `[param]` as a set of characters. */
const escapeGlob = (file: string): string => file.replace(/[[\]()]/g, "\\$&");

const files = listUnitTests(sourceFiles(root));
const isolated = files
  .filter((file) => needsOwnProcess.test(readFileSync(path.join(root, file), "utf8")))
  .map(escapeGlob);

/** Vitest isolates all files of a project or none, so each speed has a second project for that. */
function defineProjects(name: "quick" | "slow"): TestProjectInlineConfiguration[] {
  const isSlow = name === "slow";
  const own = files.filter((file) => file.includes(".slow.test.") === isSlow).map(escapeGlob);
  // A slow test often waits for a server or a timer, so they get one more worker than there are cores.
  const workers = { maxWorkers: cores + Number(isSlow), sequence: { groupOrder: isSlow ? 2 : 1 } };

  return [
    {
      test: {
        ...workers,
        name,
        include: own.filter((file) => !isolated.includes(file)),
        isolate: false,
        setupFiles: "tests/helpers/restore.ts",
      },
    },
    {
      test: {
        ...workers,
        name: `${name}-isolated`,
        include: own.filter((file) => isolated.includes(file)),
      },
    },
  ];
}

export default defineConfig({
  resolve: {
    alias: {
      "@reconcile/api": path.join(root, "labs/api/index.ts"),
      "@": root,
      "./store/development": path.join(root, "tests/helpers/built-content.ts"),
    },
  },
  test: {
    // Only a first run builds, because an edit to a lab would otherwise cost a minute.
    globalSetup: existsSync(path.join(root, "build", "content-check.json"))
      ? []
      : "tests/helpers/build-assets.ts",
    execArgv: ["--min-semi-space-size=16"],
    // A failed assertion ends a test at once, and a failed poll in seconds. Only a hang takes longer.
    testTimeout: patience * 180_000,
    hookTimeout: patience * 180_000,
    expect: { poll: { timeout: patience * 20_000 } },
    projects: [...defineProjects("quick"), ...defineProjects("slow")],
  },
});
