/** `tsx scripts/commands/course.ts <folder> <script> [arguments]`: runs one of the platform's scripts for the course that COURSE_DIR names. */
import { once } from "node:events";
import { mkdirSync, readdirSync, watch } from "node:fs";
import path from "node:path";
import { startNode } from "../children.mjs";
import { root } from "../root.mjs";
import { readTree, writeTree } from "./course/mirror";
import { courseParts, reuseSiteBuild, updateWorkspace } from "./course/workspace";
import { CourseRefused } from "./new/course-entry";

/** These change an author's files, so they work on the course's own folder and not on the copy. */
const editing = ["new", "mutant", "stamp-translation", "figure-heights"].map(
  (name) => `commands/${name}.ts`,
);

const [course = "", script = "", ...args] = process.argv.slice(2);
const workspace = update() ?? process.exit(2);
mkdirSync(path.join(course, "labs"), { recursive: true });
if (["start.mjs", "export.mjs", "build.ts"].includes(script))
  await reuseSiteBuild(course, workspace);
if (script === "dev.mjs") followEdits();

const before = ownLabs();
const loader = script.endsWith(".ts") ? ["--import", "tsx"] : [];
const child = startNode([...loader, path.join(workspace, "scripts", script), ...args], {
  cwd: workspace,
  stdio: "inherit",
  env: {
    // The site's data must never be in the workspace, which may be deleted at any time.
    RECONCILE_FOLDER: root,
    ...process.env,
    COURSE_DIR: "",
    RECONCILE_ROOT: editing.includes(script) ? course : undefined,
  },
});
const [code] = (await once(child, "exit")) as [number | null];
if (script === "commands/generate.ts") copyGeneratedBack();
process.exit(code ?? 1);

function update(): string | undefined {
  try {
    return updateWorkspace(course);
  } catch (error) {
    if (!(error instanceof CourseRefused)) throw error;
    console.error(error.message);
    return undefined;
  }
}

function followEdits(): void {
  let timer: NodeJS.Timeout | undefined;
  for (const part of courseParts)
    watch(path.join(course, part), { recursive: true }, () => {
      clearTimeout(timer);
      timer = setTimeout(update, 50);
    });
}

function copyGeneratedBack(): void {
  writeTree(
    course,
    new Map([...ownLabs()].filter(([file, bytes]) => !before.get(file)?.equals(bytes))),
  );
}

function ownLabs() {
  return readTree(
    workspace,
    readdirSync(path.join(course, "labs")).map((name) => `labs/${name}`),
  );
}
