/**
 * `npm run generate [-- <lab>…]`: writes anew what follows from other sources. `npm test` fails while any of it is stale.
 * Labs that are named are also formatted and measured.
 */
import path from "node:path";
import { LabError } from "@/lib/grader/publish/lab-error";
import { labIds, readLab } from "./check/sources";
import "./content-docs";
import { writeTree } from "./course/mirror";
import { editorFiles, schemaFiles } from "./generate/schemas";
import { writeCommentTexts } from "./generate/comments";
import { writeDerived } from "./generate/lab";
import { formatLab, measureLabs } from "./generate/named-labs";
import { BuildFailed, builtApiTypes, root } from "./labs";

const named = process.argv.slice(2);
const unknown = named.find((id) => !labIds(root).includes(id));
if (unknown !== undefined) {
  console.error(`There is no lab "${unknown}". Labs: ${labIds(root).join(", ")}.`);
  process.exit(2);
}
for (const id of named) await formatLab(id);

writeTree(root, new Map([...schemaFiles(), ...editorFiles("./schemas")]));
const definitions = [];
for (const id of labIds(root)) {
  const { folder, definition } = await readLab(root, id);
  definitions.push(definition);
  for (const file of writeDerived(folder, definition))
    console.log(`${path.join("labs", id, file)} written`);
}
try {
  for (const file of writeCommentTexts(root, definitions, await builtApiTypes()))
    console.log(`${path.join("labs", file)} written`);
  if (named.length > 0 && !(await measureLabs(named))) process.exitCode = 1;
} catch (error) {
  if (error instanceof LabError) console.error(error.message);
  else if (error instanceof BuildFailed)
    console.error(`The lab could not be built:\n${error.output}`);
  else throw error;
  process.exitCode = 1;
}
