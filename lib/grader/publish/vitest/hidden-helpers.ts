/** A file in starter/ that a hidden test imports is a helper of that test, and no given file. */
import type { LabDefinition, LabFile } from "../../../contract/lab";
import { toModuleId } from "../../../contract/module-ids";
import { describeSharedFile, isPublic } from "../exposure";
import { listTestFiles, refuseLab } from "./folder";
import { readImports } from "./modules";

/** @throws LabError if the student's code imports such a file too */
export function withoutHiddenHelpers(folder: string, lab: LabDefinition): LabDefinition {
  const tests = listTestFiles(folder);
  const isOpen = (name: string) =>
    isPublic(lab, name) || tests.some((test) => test.name === name && !test.hidden);
  const pathOf = (file: LabFile) => `starter/${file.path}`;
  const findGiven = (id: string) =>
    lab.files.filter((file) => file.readonly && toModuleId(file.path) === id).map(pathOf);

  const secret = new Set(tests.flatMap(({ name, hidden }) => (hidden ? name : [])));
  // Iterating over a set also visits what is added meanwhile.
  for (const name of secret) {
    const { imports, valueImports } = readImports(folder, lab.files, name);
    const helpers = [...imports.values()].flatMap((each) => ("helper" in each ? each.helper : []));
    const given = valueImports.flatMap(({ student }) => findGiven(student));
    for (const each of [...helpers, ...given]) if (!isOpen(each)) secret.add(each);
  }

  const files = lab.files.filter((file) => !secret.has(pathOf(file)));
  if (files.length === lab.files.length) return lab;

  for (const name of files.flatMap((file) => [pathOf(file), `solution/${file.path}`])) {
    const shared = [...readImports(folder, lab.files, name).imports.values()]
      .flatMap((each) => ("student" in each ? findGiven(each.student) : []))
      .find((each) => secret.has(each));
    if (shared) refuseLab(folder, [describeSharedFile(shared, name)]);
  }
  return { ...lab, files };
}
