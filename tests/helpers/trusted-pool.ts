import { readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { GraderPool, GradeRequest } from "@/lib/grader/server/pool";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { root } from "@/scripts/launcher/root.mjs";

const buildDir = path.join(root, "build");
const built = (...file: string[]) => readFileSync(path.join(buildDir, ...file), "utf8");

/** A test's own timeout ends a hang before this does. */
const patienceMs = 3_600_000;

/**
 * Grades labs and replays with the server's bundles, but on V8, which is many times faster. Use it
 * unless a test is about the sandbox. The files must compile.
 */
export function createTrustedPool(): GraderPool {
  const graders = new Map<string, TrustedGrader>();
  return {
    async grade(request) {
      const { lab, files, seed, only } = request;
      const grader = graders.get(lab) ?? graderFor(request);
      graders.set(lab, grader);
      const report = await grader.grade(files, { seed, ...(only && { only }) }, patienceMs);
      if (!report) throw new Error(`The files for ${lab} did not compile, or ended their thread.`);
      return report;
    },
    warm() {},
    async close() {
      for (const grader of graders.values()) await grader.close();
    },
  };
}

function graderFor({ lab, suite }: GradeRequest): TrustedGrader {
  if (!suite) {
    return new TrustedGrader(
      JSON.parse(built("labs", lab, "manifest.json")) as LabManifest,
      buildDir,
    );
  }
  const { input } = suite;
  const bundle = built(input.kind === "lab" ? `labs/${suite.id}` : "grader", suite.bundle);
  const compiler = input.kind === "data" ? { parts: {} } : input;
  return new TrustedGrader({ api: [], ...suite, ...compiler, bundle }, buildDir);
}
