/** `npm run override`: copies a built-in text into a course for editing, and follows later changes to the original. */
import { existsSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { builtInLabs } from "@/lib/content/built-in";
import { manifestFile } from "@/lib/content/read/manifest";
import { root as platform } from "../../launcher/root.mjs";
import { readTree, writeTree } from "../../shared/course/mirror";
import { CourseError } from "../../shared/course/course-entry";
import { planOverride } from "./plan";

const usage = `Usage: npm run override -- <lesson> [en | zh | quiz | predictions]   copies the original into your course
       npm run override -- <lab> [instructions | hints]
       npm run override                                                lists the files that you have replaced
After an update, with or without a lesson or lab:
  --diff     shows how the original has changed since you copied it
  --merge    applies that change to your file
  --accept   keeps your file as it is, and clears the warning`;

try {
  const flag = { type: "boolean" } as const;
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { diff: flag, merge: flag, accept: flag },
  });
  const [id, ...names] = positionals;
  const [action = "copy", ...more] = (["diff", "merge", "accept"] as const).filter(
    (name) => values[name],
  );
  if (more.length > 0) throw new CourseError(usage);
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
  console.log(lines.join("\n"));
  process.exitCode = failed ? 1 : 0;
} catch (error) {
  const isUsage = (error as { code?: string }).code?.startsWith("ERR_PARSE_ARGS");
  if (!isUsage && !(error instanceof CourseError)) throw error;
  console.error(isUsage ? usage : (error as Error).message);
  process.exitCode = 2;
}

function courseFolder(): string {
  const { COURSE_DIR, INIT_CWD = "." } = process.env;
  const folder = COURSE_DIR && path.resolve(INIT_CWD, COURSE_DIR);
  if (folder && existsSync(path.join(folder, manifestFile))) return folder;
  throw new CourseError(
    `Run this in the folder of your course, which has ${manifestFile}. In a checkout of Reconcile, edit the file itself.`,
  );
}
