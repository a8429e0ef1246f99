/** `npm run override`: copies a built-in text into a course for editing, and follows later changes to the original. */
import { existsSync } from "node:fs";
import path from "node:path";
import { currentCourse } from "../../shared/course/current";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { manifestFile } from "@/lib/content/course/manifest";
import { root as platform } from "../../launcher/root.mjs";
import { readTree, writeTree } from "../../shared/course/mirror";
import { CourseError } from "../../shared/course/course-entry";
import { typedPath } from "../../shared/typed-path";
import { planOverride } from "./plan";

type Options = Partial<Record<"diff" | "merge" | "accept", boolean>>;

export default function main(id: string | undefined, names: string[], values: Options): void {
  try {
    const action = (["diff", "merge", "accept"] as const).find((name) => values[name]) ?? "copy";
    const course = courseFolder();
    const labTexts = [...builtInLabs].flatMap((lab) => [
      `labs/${lab}/instructions`,
      `labs/${lab}/hints`,
    ]);
    const { writes, lines, failed } = planOverride(
      readTree(platform, ["content", ...labTexts]),
      readTree(course, ["content", "labs"]),
      { action, id, names },
    );
    writeTree(course, writes);

    // In the checkout, the same paths would name the built-in files.
    const way = path.relative(typedPath(), course);
    if (way) console.log(`In ${way}:`);
    console.log(lines.join("\n"));
    process.exitCode = failed ? 1 : 0;
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}

function courseFolder(): string {
  const folder = currentCourse()?.folder;
  if (folder && existsSync(path.join(folder, manifestFile))) return folder;
  throw new CourseError(
    `Run this in the folder of your course, which has ${manifestFile}. In a checkout of Reconcile, edit the file itself.`,
  );
}
