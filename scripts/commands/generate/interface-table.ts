import { readFileSync } from "node:fs";
import ts from "typescript";

/** A Markdown table of an interface's members, with their types and doc comments. */
export function interfaceTable(file: string, name: string): string {
  const source = ts.createSourceFile(
    file,
    readFileSync(file, "utf8"),
    ts.ScriptTarget.ES2022,
    true,
  );
  const found = source.statements.find(
    (one): one is ts.InterfaceDeclaration =>
      ts.isInterfaceDeclaration(one) && one.name.text === name,
  );
  if (found === undefined) throw new Error(`${file} has no interface "${name}"`);
  const rows = found.members.map((member) => [
    `\`${signature(member, source)}\``,
    ts.isPropertySignature(member) ? `\`${typeOf(member, source)}\`` : "",
    meaning(member, `${name}.${member.name?.getText(source)} in ${file}`),
  ]);
  const columns = rows.some(([, type]) => type !== "") ? [0, 1, 2] : [0, 2];
  return [["", "Type", "Meaning"], ["---", "---", "---"], ...rows]
    .map((row) => `| ${columns.map((at) => row[at]?.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}

/** A field's type, without `readonly` and without deprecated members. */
function typeOf(member: ts.PropertySignature, source: ts.SourceFile): string {
  return oneLine(member.type?.getText(source))
    .replace(/\/\*\* @deprecated .*?\*\/[^;]*; /g, "")
    .replace(/^readonly |(?<=[{;] )readonly /g, "");
}

/** A field's name, or a method's with those of its parameters. */
function signature(member: ts.TypeElement, source: ts.SourceFile): string {
  const name = member.name?.getText(source) ?? "";
  const optional = member.questionToken === undefined ? "" : "?";
  if (!ts.isMethodSignature(member)) return `${name}${optional}`;
  const parameters = member.parameters.map(
    (one) => `${one.name.getText(source)}${one.questionToken === undefined ? "" : "?"}`,
  );
  return `${name}(${parameters.join(", ")})`;
}

function meaning(member: ts.TypeElement, which: string): string {
  const [comment] = ts.getJSDocCommentsAndTags(member).filter(ts.isJSDoc);
  const text = ts.getTextOfJSDocComment(comment?.comment);
  if (text === undefined) throw new Error(`${which} has no doc comment`);
  return oneLine(text).replace(/\{@link (\w+)\s*\}/g, "`$1`");
}

const oneLine = (text = ""): string => text.replace(/\s+/g, " ").trim();
