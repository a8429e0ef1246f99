import ts from "typescript";
import { applyEdits } from "../../compile/edits";
import { parseFile } from "../syntax";

/** Gives each name of an import or export list a statement of its own. Lines keep their numbers. */
export function splitLists(name: string, text: string): string {
  const edits = parseFile(name, text).statements.flatMap((node) => {
    const statements = split(node);
    if (statements.length < 2) return [];
    const lineEnds = node.getText().replace(/[^\n]+/g, "");
    return { at: node.getStart(), end: node.end, text: statements.join(" ") + lineEnds };
  });
  return applyEdits(text, edits).text;
}

/** Returns nothing for a statement without a list, and for one that has only types. */
function split(node: ts.Statement): string[] {
  if (ts.isExportDeclaration(node) && !node.isTypeOnly) {
    const from = node.moduleSpecifier ? ` from ${node.moduleSpecifier.getText()}` : "";
    return listElements(node.exportClause).map((each) => `export ${each}${from};`);
  }
  if (!ts.isImportDeclaration(node) || ts.isTypeOnlyImportDeclaration(node.importClause ?? node))
    return [];

  const { name, namedBindings } = node.importClause ?? {};
  const elements = listElements(namedBindings);
  const clauses = name && elements.length > 0 ? [name.text, ...elements] : elements;
  return clauses.map((each) => `import ${each} from ${node.moduleSpecifier.getText()};`);
}

function listElements(list?: ts.NamedImportBindings | ts.NamedExportBindings): string[] {
  if (!list || !("elements" in list)) return [];
  return list.elements.map((each) => `{ ${each.getText().replace(/\s+/g, " ")} }`);
}
