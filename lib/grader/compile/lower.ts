import ts from "typescript";
import { declaredNames, hasModifier, isValueNamespace } from "./declarations";
import { wrapExpression, createInsertion, lineBreaks, type Edit } from "./edits";
import type { Refuse } from "./syntax";

/**
 * Edits for TypeScript syntax that is more than types: parameter properties, enums, namespaces and
 * `<T>value`. They keep all line numbers, and the result behaves like TypeScript's own output.
 */
export interface Lowering {
  readonly edits: Edit[];
  /** Ranges to blank out before types are erased, so that only erasable syntax remains. */
  readonly masks: (readonly [at: number, end: number])[];
}

const propertyModifiers = new Set([
  ts.SyntaxKind.PublicKeyword,
  ts.SyntaxKind.PrivateKeyword,
  ts.SyntaxKind.ProtectedKeyword,
  ts.SyntaxKind.ReadonlyKeyword,
  ts.SyntaxKind.OverrideKeyword,
]);

const errorTexts = {
  pattern: {
    en: "A parameter property needs a plain name, not a pattern.",
    zh: "参数属性只能是普通的名字，不能是解构模式。",
  },
  dotted: {
    en: "`namespace A.B` is not available in a lab: write one namespace in the other, or use a file and import it.",
    zh: "实验中不能使用 `namespace A.B`，请写成嵌套的 namespace，或者放进单独的文件再导入。",
  },
  split: {
    en: "In a lab, a namespace cannot be split into several parts: put this part into the first one.",
    zh: "实验中同一个 namespace 不能分成几段，请把这一段并入前面那段。",
  },
  inNamespace: {
    en: "In a namespace, a lab can export declarations only: `export const`, `export function`, `export class`, `export enum`.",
    zh: "在 namespace 里只能导出声明：`export const`、`export function`、`export class`、`export enum`。",
  },
};

/**
 * Turns `constructor(private x: number)` into a field `x`, assigned at the start of the constructor
 * or after `super()`.
 */
export function lowerParameterProperties(
  source: ts.SourceFile,
  node: ts.ClassLikeDeclaration,
  lowering: Lowering,
  refuse: Refuse,
): void {
  const constructor = node.members.find(
    (member) => ts.isConstructorDeclaration(member) && member.body !== undefined,
  ) as ts.ConstructorDeclaration | undefined;
  const names: string[] = [];
  for (const parameter of constructor?.parameters ?? []) {
    const modifiers =
      parameter.modifiers?.filter((modifier) => propertyModifiers.has(modifier.kind)) ?? [];
    if (modifiers.length === 0) continue;
    if (!ts.isIdentifier(parameter.name)) return refuse(errorTexts.pattern, parameter.name);
    names.push(parameter.name.text);
    for (const modifier of modifiers)
      lowering.edits.push(createReplacement(source, modifier.getStart(source), modifier.end, ""));
  }
  if (!constructor?.body || names.length === 0) return;
  const superCall = constructor.body.statements.find(
    (statement) =>
      ts.isExpressionStatement(statement) &&
      ts.isCallExpression(statement.expression) &&
      statement.expression.expression.kind === ts.SyntaxKind.SuperKeyword,
  );
  const start = superCall?.end ?? constructor.body.statements.pos;
  lowering.edits.push(createInsertion(node.members.pos, names.map((name) => `${name};`).join("")));
  lowering.edits.push(
    createInsertion(start, `;${names.map((name) => `this.${name}=${name};`).join("")}`),
  );
}

/** `<T>value` → `(value)`. */
export function lowerAssertion(
  source: ts.SourceFile,
  node: ts.TypeAssertion,
  depth: number,
  lowering: Lowering,
): void {
  const start = node.getStart(source);
  lowering.edits.push(
    ...wrapExpression([start, node.end], depth, "("),
    createReplacement(source, start, node.expression.getStart(source), ""),
  );
}

/** Removes local types from `export { … }` where they are listed without the `type` keyword. */
export function dropExportedTypes(
  source: ts.SourceFile,
  node: ts.ExportDeclaration,
  lowering: Lowering,
): void {
  if (
    node.isTypeOnly ||
    node.moduleSpecifier ||
    !node.exportClause ||
    !ts.isNamedExports(node.exportClause)
  )
    return;
  const { elements } = node.exportClause;
  const declared = source.statements.map(declaredNames);
  const values = new Set(declared.flatMap((names) => names.values));
  const types = new Set(
    declared.flatMap((names) => names.types).filter((name) => !values.has(name)),
  );
  elements.forEach((element, index) => {
    if (element.isTypeOnly || !types.has((element.propertyName ?? element.name).text)) return;
    const next = elements[index + 1];
    lowering.edits.push(
      createReplacement(
        source,
        element.getStart(source),
        next ? next.pos : elements.hasTrailingComma ? elements.end : element.end,
        "",
      ),
    );
  });
}

/** Rewrites the enums and namespaces among the statements of a file, a block or a namespace. */
export function lowerDeclarations(
  source: ts.SourceFile,
  statements: readonly ts.Statement[],
  lowering: Lowering,
  refuse: Refuse,
  within: "file" | "block" | "namespace",
): void {
  const values = new Set<string>();
  const namespaces = new Set<string>();
  for (const statement of statements) {
    if ((ts.isClassDeclaration(statement) || ts.isFunctionDeclaration(statement)) && statement.name)
      values.add(statement.name.text);
    const lowered = isEnum(statement) || isValueNamespace(statement) ? statement : undefined;
    if (!lowered) continue;
    const name = lowered.name.text;
    // A declaration of an existing name merges into the existing object.
    const exported =
      within === "file" && hasModifier(statement, ts.SyntaxKind.ExportKeyword) ? "export " : "";
    const frame = values.has(name)
      ? { head: `;(function(${name}){`, tail: `})(${name});` }
      : {
          head: `${exported}${within === "file" ? "var" : "let"} ${name}=(function(${name}){`,
          tail: `return ${name}})({});`,
        };
    values.add(name);
    if (ts.isEnumDeclaration(lowered)) {
      lowerEnum(source, lowered, frame, lowering);
    } else {
      if (namespaces.has(name)) return refuse(errorTexts.split, statement);
      namespaces.add(name);
      lowerNamespace(source, lowered, frame, lowering, refuse);
    }
  }
}

function isEnum(node: ts.Node): node is ts.EnumDeclaration {
  return ts.isEnumDeclaration(node) && !hasModifier(node, ts.SyntaxKind.DeclareKeyword);
}

/** The code before and after the body of a lowered enum or namespace. */
interface Frame {
  readonly head: string;
  readonly tail: string;
}

/**
 * As in TypeScript, a member counts on from the previous one, and numeric members get a reverse
 * mapping.
 */
const writeMemberHelper = (name: string): string =>
  `let __value=-1;const __member=(key,value=__value+1)=>{__value=value;${name}[key]=value;if(typeof value!=="string")${name}[value]=key;return value};`;

function lowerEnum(
  source: ts.SourceFile,
  node: ts.EnumDeclaration,
  { head, tail }: Frame,
  { edits }: Lowering,
): void {
  const referencedNames = new Set<string>();
  const collect = (child: ts.Node): void => {
    if (ts.isIdentifier(child)) referencedNames.add(child.text);
    ts.forEachChild(child, collect);
  };
  for (const { initializer } of node.members) if (initializer) collect(initializer);

  edits.push(
    createReplacement(
      source,
      node.getStart(source),
      node.members.pos,
      `${head}${writeMemberHelper(node.name.text)}{`,
    ),
  );
  node.members.forEach(({ name, initializer }, index) => {
    const key =
      ts.isIdentifier(name) || ts.isStringLiteral(name) ? name.text : name.getText(source);
    // Later members may refer to this one.
    const call = `${referencedNames.has(key) ? `const ${key}=` : ""}__member(${JSON.stringify(key)}`;
    const start = name.getStart(source);
    if (initializer) {
      edits.push(
        createReplacement(source, start, initializer.getStart(source), `${call},`),
        createInsertion(initializer.end, ")"),
      );
    } else {
      edits.push(createReplacement(source, start, name.end, `${call})`));
    }
    const next = node.members[index + 1];
    const comma = next ? next.pos : node.members.hasTrailingComma ? node.members.end : undefined;
    if (comma !== undefined) edits.push({ at: comma - 1, end: comma, text: ";" });
  });
  edits.push(createInsertion(node.end, tail));
}

function lowerNamespace(
  source: ts.SourceFile,
  node: ts.ModuleDeclaration,
  { head, tail }: Frame,
  { edits, masks }: Lowering,
  refuse: Refuse,
): void {
  if (!node.body || !ts.isModuleBlock(node.body)) return refuse(errorTexts.dotted, node);
  const name = node.name.text;
  const open = node.body.getStart(source);
  const exportedNames: string[] = [];
  for (const statement of node.body.statements) {
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
    const keyword = modifiers?.find(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
    if (
      ts.isExportDeclaration(statement) ||
      ts.isExportAssignment(statement) ||
      ts.isImportEqualsDeclaration(statement)
    )
      return refuse(errorTexts.inNamespace, statement);
    if (!keyword) continue;
    masks.push([keyword.getStart(source), keyword.end]);
    exportedNames.push(...declaredNames(statement).values);
  }
  masks.push([node.getStart(source), open]);
  // Keep the export and the variable in sync in both directions.
  const members = exportedNames
    .map((key) => `${key}:{enumerable:true,get:()=>${key},set:(value)=>{${key}=value}}`)
    .join(",");
  edits.push(
    createReplacement(
      source,
      node.getStart(source),
      open + 1,
      `${head}{Object.defineProperties(${name},{${members}});`,
    ),
  );
  edits.push(createInsertion(node.end, tail));
}

function createReplacement(source: ts.SourceFile, at: number, end: number, text: string): Edit {
  return { at, end, text: text + lineBreaks(source.text.slice(at, end)) };
}
