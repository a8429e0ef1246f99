import { existsSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { configDefaults, defineConfig } from "vitest/config";
import { parseCLI } from "vitest/node";
import {
  listUnitTests,
  listVitestLabFolders,
  sourceFiles,
  sourceFolders,
} from "./scripts/build-tools/project-files.ts";
import { isSlowFile, quickTitlePattern } from "./scripts/dev-tools/validate/slow.ts";

const root = import.meta.dirname;

/** `npx vitest run` takes the quick tests. With paths, it takes all of their tests. */
const { filter: paths, options } = parseCLI(["vitest", ...process.argv.slice(2)], {
  allowUnknownOptions: true,
});
/** A script or an editor that starts Vitest names its files in another way. */
const isCommandLine = path.parse(process.argv[1] ?? "").name === "vitest";
const isQuickRun = isCommandLine && paths.length === 0;

/** A run with paths builds only once, because an edit to a lab would otherwise cost a minute. */
const needsAssets = isQuickRun || !existsSync(path.join(root, "build", "content-check.json"));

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

const sources = sourceFiles(root);
const files = listUnitTests(sources);
/** `npm run check` runs these. */
const labTests = listVitestLabFolders(sources).map((folder) => `${folder}**`);
const leftOut = isQuickRun ? files.filter(isSlowFile).map(escapeGlob) : [];
/** Vitest does not pass `--exclude` on to the projects. */
const excluded = options.exclude ?? [];
const isolated = files
  .filter((file) => needsOwnProcess.test(readFileSync(path.join(root, file), "utf8")))
  .map(escapeGlob);

export default defineConfig({
  resolve: { alias: { "@reconcile/api": path.join(root, "labs/api/index.ts"), "@": root } },
  test: {
    exclude: [...configDefaults.exclude, ...labTests, ...leftOut, ...excluded],
    testNamePattern: isQuickRun ? quickTitlePattern : undefined,
    globalSetup: needsAssets ? "tests/helpers/build-assets.ts" : [],
    // Vitest's own number leaves a core free: of two, half.
    maxWorkers: availableParallelism(),
    execArgv: ["--min-semi-space-size=16"],
    // A failed assertion ends a test at once, and a failed poll in seconds. Only a hang takes longer.
    testTimeout: patience * 180_000,
    hookTimeout: patience * 180_000,
    expect: { poll: { timeout: patience * 20_000 } },
    projects: [
      { test: { name: "isolated", include: isolated } },
      {
        test: {
          name: "shared",
          include: [`{${sourceFolders.join()}}/**/*.test.{ts,tsx}`],
          exclude: isolated,
          isolate: false,
          setupFiles: "tests/helpers/restore.ts",
        },
      },
    ],
  },
});
