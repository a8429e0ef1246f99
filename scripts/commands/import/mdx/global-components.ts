/** Finds the components that a site gives to all of its pages, which use them without an import. */
import path from "node:path";
import ts from "typescript";
import type { Repository } from "../source/repository";
import { textOfFile } from "../source/settings";
import { relativeName, type Project } from "./project";
import { parse, readStatements } from "./script";

/** The usual names of the file that lists them, in Docusaurus, Next, Nextra and with next-mdx-remote. */
export const componentListFiles = [
  "MDXComponents",
  "MDXComponents/index",
  "mdx-components",
  "theme.config",
  "mdx",
].flatMap((name) => ["tsx", "jsx", "ts", "js"].map((extension) => `${name}.${extension}`));

/** The statements that give a page a global component. There are none if its site has no such component. */
export function importGlobal(
  component: string,
  page: string,
  repository: Repository,
  project: Project,
): string[] {
  const files = componentListFiles.flatMap((name) => repository.endingWith(name, page));
  const imports = files.map((file) => importFrom(file, component, page, project));
  return imports.find(({ length }) => length > 0) ?? [];
}

export function listsComponent(file: string, component: string): boolean {
  return findListed(parse(file, textOfFile(file)), component) !== undefined;
}

function importFrom(list: string, component: string, page: string, project: Project): string[] {
  const source = textOfFile(list);
  const variable = findListed(parse(list, source), component);
  if (variable === undefined) return [];
  const statements = readStatements(list, source);
  const statement = statements.find(({ declares }) => declares.includes(variable));
  const nameOf = (file: string) => relativeName(path.dirname(page), file);

  const imported = statement?.bindings.find(({ outer }) => outer === variable);
  if (imported) {
    const name = statement!.module!.text;
    const file = project.findFile(name, list);
    return [writeImport(imported.inner, component, file ? nameOf(file) : name)];
  }
  if (statement?.exports.includes(variable))
    return [writeImport(variable, component, nameOf(list))];
  // The list's own file defines the component, and exports only the list.
  if (!statements.some(({ exports }) => exports.includes("useMDXComponents"))) return [];
  return [
    writeImport("useMDXComponents", "useMDXComponents", nameOf(list)),
    `export const { ${component} } = useMDXComponents({});`,
  ];
}

function writeImport(exported: string, variable: string, module: string): string {
  const binding = exported === variable ? variable : `${exported} as ${variable}`;
  const clause = exported === "default" ? variable : exported === "*" ? binding : `{ ${binding} }`;
  return `import ${clause} from ${JSON.stringify(module)};`;
}

/** The variable in `{ Quiz }` or `{ Quiz: MyQuiz }`. It is empty if the value is another expression. */
function findListed(node: ts.Node, key: string): string | undefined {
  function find(inner: ts.Node): ts.ObjectLiteralElementLike | undefined {
    const isProperty =
      ts.isObjectLiteralExpression(inner.parent ?? inner) && ts.isObjectLiteralElementLike(inner);
    if (isProperty && inner.name?.getText().replace(/["']/g, "") === key) return inner;
    return inner.forEachChild(find);
  }
  const property = find(node);
  if (!property || ts.isShorthandPropertyAssignment(property)) return property && key;
  const value = ts.isPropertyAssignment(property) ? property.initializer : property;
  return ts.isIdentifier(value) ? value.text : "";
}
