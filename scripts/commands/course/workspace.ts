import { cpSync, existsSync, rmSync } from "node:fs";
import path from "node:path";
import { figuresFile } from "@/lib/content/read/figures";
import { manifestFile } from "@/lib/content/read/manifest";
import { stepsFor } from "../../build-tools/steps";
import { CourseRefused } from "../new/course-entry";
import { outdatedSteps, runSteps } from "../../build-tools/run-steps";
import { root as platform } from "../../root.mjs";
import { combine } from "./combine";
import { mirror, readTree, sharePackages } from "./mirror";

const platformParts = [
  ...["app", "bench", "content", "docs", "labs", "lib", "prisma", "schemas", "scripts", "tests"],
  ...["instrumentation.ts", "next.config.mjs", "proxy.ts", "tsconfig.json"],
  ...[".npmrc", ".prettierrc.json", "package-lock.json", "package.json"],
  ...[".dockerignore", "compose.yaml", "Dockerfile", "LICENSE", "NOTICE"],
  "public/preview.png",
];
export const courseParts = ["content", "labs"];

/**
 * Brings a course's workspace up to date and returns it. The workspace is a copy of the platform with the course's files
 * in it, so every command works there as it does in a checkout.
 */
export function updateWorkspace(course: string): string {
  if (!existsSync(path.join(course, manifestFile)))
    throw new CourseRefused(
      `COURSE_DIR is ${course}, which has no ${manifestFile}. To start a course: npm run new -- course <folder>`,
    );
  const workspace = path.join(course, ".reconcile");
  const sources = [...readTree(platform, platformParts)].filter(
    ([file]) => !/\.test\.tsx?$|\/generated\//.test(file),
  );
  const site = combine(new Map(sources), readTree(course, courseParts));
  mirror(workspace, site.set(".gitignore", Buffer.from("*\n")));
  sharePackages(platform, workspace);
  const engine = path.join("build", "engine");
  if (existsSync(path.join(platform, engine)))
    cpSync(path.join(platform, engine), path.join(workspace, engine), {
      recursive: true,
      force: false,
    });
  return workspace;
}

/** Next's build takes minutes and depends on a course only through its figures. A course without any can use the platform's. */
export async function reuseSiteBuild(course: string, workspace: string): Promise<void> {
  const steps = stepsFor(["site"]);
  if (existsSync(path.join(course, figuresFile)) || outdatedSteps(platform, steps).length > 0)
    return;
  const copies = outdatedSteps(workspace, steps).map(({ step, digest }) => {
    const made =
      step.name === "site" ? [".next/BUILD_ID", ".next/standalone", ".next/static"] : step.makes;
    const run = async () => {
      for (const name of made) {
        rmSync(path.join(workspace, name), { recursive: true, force: true });
        cpSync(path.join(platform, name), path.join(workspace, name), {
          recursive: true,
          verbatimSymlinks: true,
        });
      }
    };
    return { step: { ...step, run }, digest };
  });
  await runSteps(workspace, copies, { atOnce: 1, ended: () => {} });
}
