/** Tells what a script's statements define, use and import. The script is parsed, and never run. */
import ts from "typescript";
import type { Span } from "./edits";

/** A string in the code. Its span includes its quotes. */
export interface Quoted extends Span {
  readonly text: string;
  /** The name of the property or attribute whose value it is. */
  readonly key?: string | undefined;
  readonly isAttribute?: boolean;
}

/** A statement or an expression. */
export interface Code extends Span {
  /** The variables that it reads and does not declare. Types don't count. */
  readonly uses: ReadonlySet<string>;
  /** The arguments of its `require()` and `import()` calls. */
  readonly loads: readonly Quoted[];
  /** A call that finds its files only at run time, such as `import.meta.glob`. */
  readonly computedLoad: string | undefined;
  readonly strings: readonly Quoted[];
}

/** `inner as outer` in an import or export. A namespace is `*`. */
export interface Binding {
  readonly inner: string;
  readonly outer: string;
}

export interface Statement extends Code {
  /** A `list` is `export { a }`, with or without a module, and `all` is `export * from`. */
  readonly kind: "import" | "list" | "all" | "other";
  readonly module: Quoted | undefined;
  readonly bindings: readonly Binding[];
  readonly declares: readonly string[];
  readonly exports: readonly string[];
}

/** @param offset where the source begins in its file */
export function readStatements(file: string, source: string, offset = 0): Statement[] {
  return parse(file, source).statements.map((node) => ({
    ...readCode(node, offset),
    ...readNames(node, offset),
  }));
}

/** @param span the text between an expression's braces, which may begin with `...` */
export function readExpression(text: string, { start, end }: Span): Code {
  const file = parse("expression.jsx", `[${text.slice(start, end)}\n]`);
  return { ...readCode(file, start - 1), start, end };
}

export function hasSyntaxError(file: string, source: string): boolean {
  const { parseDiagnostics } = parse(file, source) as { parseDiagnostics?: readonly unknown[] };
  return Boolean(parseDiagnostics?.length);
}

export function parse(file: string, source: string): ts.SourceFile {
  const kind = /\.[cm]?ts$/.test(file) ? ts.ScriptKind.TS : ts.ScriptKind.TSX;
  return ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true, kind);
}

function readNames(node: ts.Statement, offset: number): Omit<Statement, keyof Code> {
  const none = { module: undefined, bindings: [], declares: [], exports: [] };
  if (ts.isImportDeclaration(node)) {
    const bindings = importedBy(node.importClause);
    const module = toQuoted(node.moduleSpecifier as ts.StringLiteral, offset);
    return { ...none, kind: "import", module, bindings, declares: bindings.map(outerName) };
  }
  if (ts.isExportDeclaration(node)) {
    const { moduleSpecifier, exportClause: clause } = node;
    const module = moduleSpecifier && toQuoted(moduleSpecifier as ts.StringLiteral, offset);
    const bindings = clause ? bindingsIn(clause) : [];
    const kind = clause ? "list" : "all";
    return { ...none, kind, module, bindings, exports: bindings.map(outerName) };
  }
  const declares = declaredBy(node);
  const flags = ts.getCombinedModifierFlags(node as ts.Node as ts.Declaration);
  const isDefault = ts.isExportAssignment(node) || (flags & ts.ModifierFlags.Default) !== 0;
  const named = flags & ts.ModifierFlags.Export ? declares : [];
  return { ...none, kind: "other", declares, exports: isDefault ? ["default"] : named };
}

const outerName = ({ outer }: Binding): string => outer;

function importedBy(clause: ts.ImportClause | undefined): Binding[] {
  const named = clause?.namedBindings ? bindingsIn(clause.namedBindings) : [];
  return clause?.name ? [{ inner: "default", outer: clause.name.text }, ...named] : named;
}

function bindingsIn(clause: ts.NamedImportBindings | ts.NamedExportBindings): Binding[] {
  if ("name" in clause) return [{ inner: "*", outer: clause.name.text }];
  return clause.elements.map(({ name, propertyName }) => ({
    inner: (propertyName ?? name).text,
    outer: name.text,
  }));
}

function declaredBy(node: ts.Node | undefined): string[] {
  if (!node) return [];
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isVariableStatement(node)) return declaredBy(node.declarationList);
  if (ts.isVariableDeclarationList(node)) return node.declarations.flatMap(declaredBy);
  if (ts.isObjectBindingPattern(node) || ts.isArrayBindingPattern(node))
    return node.elements.flatMap(declaredBy);
  const isValue = [
    ...[ts.isVariableDeclaration, ts.isBindingElement, ts.isParameter],
    ...[ts.isFunctionDeclaration, ts.isClassDeclaration, ts.isEnumDeclaration],
  ].some((isKind) => isKind(node));
  return isValue ? declaredBy((node as ts.NamedDeclaration).name) : [];
}

/** The variables that a function, block, loop or catch clause declares for itself. */
function scopeOf(node: ts.Node): string[] {
  if (ts.isFunctionExpression(node)) return [node.name, ...node.parameters].flatMap(declaredBy);
  if (ts.isFunctionLike(node)) return node.parameters.flatMap(declaredBy);
  if (ts.isBlock(node) || ts.isCaseOrDefaultClause(node))
    return node.statements.flatMap(declaredBy);
  if (ts.isCatchClause(node)) return declaredBy(node.variableDeclaration);
  const isLoop = ts.isForStatement(node) || ts.isForOfStatement(node) || ts.isForInStatement(node);
  return isLoop ? declaredBy(node.initializer) : [];
}

function isVariable(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  if (ts.isExportSpecifier(parent))
    return !parent.parent.parent.moduleSpecifier && node === (parent.propertyName ?? parent.name);
  const { name, propertyName, tagName, label } = parent as unknown as Record<string, unknown>;
  if (tagName === node) return !/^[a-z]/.test(node.text);
  return ![name, propertyName, label].includes(node) && !ts.isJsxNamespacedName(parent);
}

function readCode(top: ts.Node, offset: number): Code {
  const uses = new Set<string>();
  const loads: Quoted[] = [];
  const strings: Quoted[] = [];
  let computedLoad: string | undefined;

  function visit(node: ts.Node, outer: readonly string[]): void {
    // A class's `extends` clause counts as a type.
    if (ts.isTypeNode(node) && !ts.isClassLike(node.parent.parent ?? node)) return;
    if (ts.isTypeReferenceNode(node) || ts.isImportDeclaration(node)) return;
    if (ts.isIdentifier(node) && isVariable(node) && !outer.includes(node.text))
      uses.add(node.text);
    if (ts.isStringLiteralLike(node) && !ts.isExportDeclaration(node.parent))
      strings.push(toQuoted(node, offset));
    const callee = ts.isCallExpression(node) ? node.expression.getText() : "";
    if (/^(?:require(?:\.context)?|import(?:\.meta\.glob\w*)?)$/.test(callee)) {
      const [name] = (node as ts.CallExpression).arguments;
      if (name && ts.isStringLiteralLike(name) && !callee.includes("."))
        loads.push(toQuoted(name, offset));
      else computedLoad = node.getText().split("\n")[0];
      return;
    }
    const own = scopeOf(node);
    const scope = own.length > 0 ? [...outer, ...own] : outer;
    node.forEachChild((child) => visit(child, scope));
  }

  visit(top, []);
  const span = { start: top.getStart() + offset, end: top.end + offset };
  return { ...span, uses, loads, computedLoad, strings };
}

function toQuoted(node: ts.StringLiteralLike, offset: number): Quoted {
  const holder = ts.isJsxExpression(node.parent) ? node.parent.parent : node.parent;
  const hasKey = ts.isJsxAttribute(holder) || ts.isPropertyAssignment(holder);
  const isKey = hasKey && holder.name === node;
  return {
    // A key cannot be replaced by an expression.
    text: isKey ? "" : (node.text ?? ""),
    start: node.getStart() + offset,
    end: node.end + offset,
    key: hasKey ? holder.name.getText() : undefined,
    isAttribute: ts.isJsxAttribute(node.parent),
  };
}
