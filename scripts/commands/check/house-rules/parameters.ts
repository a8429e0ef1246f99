/** Two parameters of one type can be swapped without a type error, and a student's correct code would then fail. */
import ts from "typescript";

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
    for (const member of statement.members) {
      if (ts.isFunctionLike(member))
        add(`${statement.name?.text}.${member.name?.getText() ?? "constructor"}`, member);
    }
  }
  return found;
}

/** Lists the functions whose parameters have another order in a starter's file than in the reference's. */
export function findSwappedParameters(starter: string, solution: string): string[] {
  if (starter === solution) return [];

  const references = signatures(solution);
  return [...signatures(starter)].flatMap(([name, given]) => {
    // The reference may destructure a parameter, or give it another name.
    const reference = references.get(name) ?? [];
    const inStarter = given.filter((one) => reference.includes(one));
    const inReference = reference.filter((one) => given.includes(one));

    return inStarter.join() === inReference.join() ? [] : [name];
  });
}
