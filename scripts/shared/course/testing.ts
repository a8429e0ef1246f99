/** Fixtures for the tests of remixes. Not part of the product. */
import { formatIssue } from "@/lib/content/issues/issue";
import { checkTracks } from "@/lib/content/check/tracks";
import { memoryFiles } from "@/lib/content/files/files";
import { buildCourse, readProject } from "@/lib/content/read/project";
import { labIds } from "@/lib/lab-folder/ids";
import { isBuiltInLab } from "../checks/recorded-cost";
import { readTree, type Tree } from "./mirror";

const labParts = ["lab.ts", "instructions", "hints", "mutants.yaml"];

/** The built-in course without the labs' code. */
export const platform: Tree = readTree(".", [
  "content",
  "labs/views.ts",
  ...labIds(".").flatMap((lab) =>
    isBuiltInLab(lab) ? labParts.map((part) => `labs/${lab}/${part}`) : `labs/${lab}`,
  ),
]);

export function treeOf(files: Readonly<Record<string, string>>, base: Tree = new Map()): Tree {
  const added = Object.entries(files).map(([file, text]) => [file, Buffer.from(text)] as const);
  return new Map([...base, ...added]);
}

/** Reads a site's files as the build does. No lab is built, so the course has no lab cards. */
export async function readSite(site: Tree) {
  const files = memoryFiles(Object.fromEntries(site));
  const project = await readProject(files);
  const course = await buildCourse(files, project, "en");
  const tracks = project.manifest.tracks.map((track) => ({
    ...track,
    steps: track.steps.filter((step) => !step.lab && !step["break-it"]),
  }));
  const issues = [...project.issues, ...checkTracks({ ...project.manifest, tracks }, course)];
  return {
    files,
    project,
    course,
    errors: issues.filter(({ level }) => level === "error").map(formatIssue),
    warnings: issues.filter(({ level }) => level === "warning").map(formatIssue),
  };
}
