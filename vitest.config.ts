import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig } from "vitest/config";
import { optimizeLate, shortLivedFlags } from "./tests/helpers/short-lived.ts";

optimizeLate();

/** Multiplies every timeout. Raise it on a slow or busy machine. */
const patience = Number(process.env.TEST_PATIENCE ?? (process.env.CI ? 5 : 1));

/**
 * Tests that leave nothing behind share their processes. Loading and warming up what they import (TypeScript, Prisma, the MDX
 * compiler) otherwise takes longer than they do.
 */
const pure = [
  "labs/**/*.test.{ts,tsx}",
  "lib/{sim,ui,i18n}/**/*.test.{ts,tsx}",
  ...[
    ...["lib/classes", "lib/content", "lib/contract", "lib/db", "lib/progress", "scripts"],
    ...["lib/grader/compile", "lib/grader/publish"],
  ].flatMap(tidyTests),
];

/**
 * CI does not repeat these on its second Node. They test code that uses no Node API (the simulation, labs and
 * components), a browser, or Kubernetes' own programs.
 */
const notRepeated = process.env.SECOND_NODE_RUN
  ? [
      "labs/**",
      "lib/{ui,i18n}/**",
      "lib/site/{missions,assigned-missions}.test.ts",
      "tests/ops/released-course.test.ts",
      "**/*.browser.test.ts",
      "tests/kubernetes/**",
      "tests/ops/kubernetes-apply.test.ts",
      "tests/ops/cluster/{real-programs,real-clients}.test.ts",
      // Another Node would first rebuild the platform, which the other tests are reading.
      "tests/ops/released-course.test.ts",
    ]
  : [];
const exclude = [...configDefaults.exclude, ...notRepeated];

/** The tests below a folder, but for those that use mocks, fake timers or globals, or stand in for a browser. */
function tidyTests(folder: string): string[] {
  return readdirSync(path.join(import.meta.dirname, folder), { recursive: true, encoding: "utf8" })
    .map((name) => `${folder}/${name.replaceAll(path.sep, "/")}`)
    .filter((file) => /\.test\.tsx?$/.test(file) && !file.includes("/client/"))
    .filter(
      (file) =>
        !/\b(vi\.|globalThis|process\.(env|chdir|on))/.test(
          readFileSync(path.join(import.meta.dirname, file), "utf8"),
        ),
    );
}

export default defineConfig({
  resolve: {
    alias: {
      "@reconcile/api": fileURLToPath(new URL("./labs/api/index.ts", import.meta.url)),
      "@": fileURLToPath(new URL(".", import.meta.url)).replace(/\/$/, ""),
    },
  },
  test: {
    // Vitest's own number leaves a core free: of two, half.
    maxWorkers: availableParallelism(),
    execArgv: [...shortLivedFlags, "--min-semi-space-size=16"],
    // A failed assertion ends a test at once, and a failed poll in seconds. Only a hang takes longer.
    testTimeout: patience * 180_000,
    hookTimeout: patience * 180_000,
    expect: { poll: { timeout: patience * 20_000 } },
    projects: [
      { extends: true, test: { name: "pure", include: pure, exclude, isolate: false } },
      {
        extends: true,
        test: {
          name: "whole",
          include: [
            "{app,lib,labs,scripts,content,bench}/**/*.test.{ts,tsx}",
            "tests/{attacks,conformance,kubernetes,ops}/**/*.test.ts",
          ],
          exclude: [...exclude, ...pure],
        },
      },
    ],
  },
});
