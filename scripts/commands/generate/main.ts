import path from "node:path";
import { diskFiles } from "@/lib/content/files/files";
import { readLanguages } from "@/lib/content/course/languages";
import { LabError } from "@/lib/grader/publish/lab-error";
import { course, isOwnLab } from "../../build-tools/project";
import { labIds, readDefinition } from "@/lib/lab-folder/sources";
import { writeTree } from "../../shared/course/mirror";
import { editorFiles, schemaFiles } from "../../shared/derived-files/schemas";
import { writeCommentTexts } from "../../shared/derived-files/comments";
import { writeEditorProject } from "../../shared/derived-files/editor-project";
import { writeDerived } from "../../shared/derived-files/lab";
import { formatLab, measureLabs } from "./named-labs";
import { beginStarters } from "./starter";
import { BuildFailed, builtApiTypes, root } from "../../shared/built-labs";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";

export default async function main(named: string[], { fuel = false }): Promise<void> {
  try {
    await generate(named, fuel);
  } catch (error) {
    if (error instanceof LabError) console.error(error.message);
    else if (error instanceof BuildFailed)
      console.error(`The lab could not be built:\n${error.output}`);
    else throw error;
    process.exitCode = 1;
  }
}

async function generate(named: readonly string[], allFuel: boolean): Promise<void> {
  const labs = labIds(root).filter(isOwnLab);
  // A Vitest lab's files stay as they are, and the build measures it.
  const hasSuite = (id: string) => !isVitestLab(path.join(root, "labs", id));
  const unknown = named.find((id) => !labs.includes(id));
  if (unknown !== undefined) {
    console.error(`There is no lab "${unknown}". Labs: ${labs.join(", ")}.`);
    process.exit(2);
  }
  for (const id of named) {
    const folder = path.join("labs", id);
    const definition = await readDefinition(root, id);
    const { written, left } = beginStarters(path.join(root, folder), definition);
    for (const file of written)
      console.log(`${path.join(folder, file)} generated from the solution`);
    for (const file of left) {
      console.error(
        `Write ${path.join(folder, file)} yourself, then run this again. A starter can only be generated from a solution that has no syntax errors and exports only functions, classes and types. A constant may be part of the answer.`,
      );
    }
    if (left.length > 0) process.exit(1);
    if (hasSuite(id)) await formatLab(id);
    else if (writeEditorProject(path.join(root, folder), definition))
      console.log(`${path.join(folder, "tsconfig.json")} written, for your editor`);
  }

  if (!course) {
    await import("./content-docs");
    writeTree(root, new Map([...schemaFiles(), ...editorFiles("./schemas")]));
  }
  const definitions = [];
  for (const id of labIds(root)) {
    const definition = await readDefinition(root, id);
    definitions.push(definition);
    if (!isOwnLab(id)) continue;
    const folder = path.join(root, "labs", id);
    for (const file of writeDerived(folder, definition))
      console.log(`${path.join("labs", id, file)} written`);
  }
  if ((await readLanguages(diskFiles(root))).length > 1) {
    for (const file of writeCommentTexts(root, definitions, await builtApiTypes()))
      console.log(`${path.join("labs", file)} written`);
  }
  const measured = (allFuel ? labs : named).filter(hasSuite);
  if (measured.length > 0 && !(await measureLabs(measured, allFuel))) process.exitCode = 1;
}
