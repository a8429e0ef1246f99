/** Two parameters of one type can be swapped without a type error, and a student's correct code would then fail. */
import path from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { labIds, labSources } from "@/lib/lab-folder/sources";

/** The parameters' names of each function, method and constructor in a file. */
function signatures(code: string): Map<string, string[]> {
  const source = ts.createSourceFile("file.ts", code, ts.ScriptTarget.ES2022, true);
  const found = new Map<string, string[]>();
  const add = (name: string, { parameters }: ts.SignatureDeclaration) =>
    found.set(
      name,
      parameters.map((parameter) => parameter.name.getText().replace(/^_/, "")),
    );
  for (const statement of source.statements) {
    if (ts.isFunctionDeclaration(statement)) add(`${statement.name?.text}`, statement);
    if (!ts.isClassDeclaration(statement)) continue;
    for (const member of statement.members)
      if (ts.isFunctionLike(member))
        add(`${statement.name?.text}.${member.name?.getText() ?? "constructor"}`, member);
  }
  return found;
}

it.each(labIds(root))("the starter of %s has its parameters in the reference's order", (id) => {
  const { starter, solution } = labSources(path.join(root, "labs", id), readManifest(id)!);
  for (const [file, code] of Object.entries(starter)) {
    if (code === solution[file]) continue;
    const references = signatures(solution[file]!);
    for (const [name, given] of signatures(code)) {
      // The reference may destructure a parameter, or give it another name.
      const reference = references.get(name) ?? [];
      expect(
        given.filter((one) => reference.includes(one)),
        `${file}: ${name}`,
      ).toEqual(reference.filter((one) => given.includes(one)));
    }
  }
});
