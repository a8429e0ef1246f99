/**
 * Reads the data that a JavaScript or TypeScript file exports, from its syntax tree. The file is
 * never run. Literals, constants, local imports and simple functions are followed, and everything
 * else, such as a package or a loop, becomes `unreadable`.
 */
import { realpathSync } from "node:fs";
import path from "node:path";
import { parse, type AnyNode, type CallExpression, type Function as FunctionNode } from "acorn";
import { transform } from "sucrase";
import { isWithin } from "./paths";
import { firstFile, isSettings, readSettings, textOfFile } from "./settings";

export const unreadable = Symbol("unreadable");

export function isPartlyUnreadable(value: unknown): boolean {
  if (value === unreadable || typeof value === "function") return true;
  const parts = Array.isArray(value) || isSettings(value) ? Object.values(value) : [];
  return parts.some(isPartlyUnreadable);
}

/** The file that an import of this path means. */
export function scriptAt(name: string): string | undefined {
  const endings = ["ts", "mts", "js", "mjs", "cjs", "cts", "json", "tsx", "jsx"];
  const stem = name.replace(/\.[cm]?js$/, "");
  const names = endings.flatMap((ending) => [`${stem}.${ending}`, `${stem}/index.${ending}`]);
  return firstFile("", [name, ...names]);
}

/** The default export, or its result if it is a function. No file outside `top` is read. */
export function readScriptData(file: string | undefined, top: string): unknown {
  try {
    const reader = new ScriptReader(top);
    const value = reader.load(file).default;
    const data = typeof value === "function" ? (value as Helper)() : (value ?? unreadable);
    reader.walk(data);
    return data;
  } catch (error) {
    // The script recurses without end, or builds too much data.
    if (error instanceof RangeError) return unreadable;
    throw error;
  }
}

type Values = Record<string, unknown>;
type Helper = (...values: unknown[]) => unknown;

/** Creates an object that inherits from `outer`. It serves as a scope, or as one of the script's objects. */
const createScope = (outer: Values | null): Values => Object.create(outer) as Values;
const isScalar = (value: unknown) => typeof value === "string" || typeof value === "number";

/** The tools' functions that return the settings which they are given, such as `defineConfig`. */
const configWrapper =
  /^(?:define|with)[A-Z]|Theme$|^starlight$|^(?:|array|object)(?:sidebar|navbar)(?:Config)?$/i;

class ScriptReader {
  readonly #top: string;
  readonly #modules = new Map<string, Values>();
  #stepsLeft = 1_000_000;

  constructor(top: string) {
    this.#top = top;
  }

  /** A file's exports. */
  load(file: string | undefined): Values {
    if (!file || !isWithin(this.#top, realpathSync(file))) return { default: unreadable };
    if (/\.(?:json|ya?ml)$/.test(file)) return { default: readSettings(file) ?? unreadable };
    const known = this.#modules.get(file);
    if (known) return known;
    const exported = createScope(null);
    this.#modules.set(file, exported);
    const exports = createScope(null);
    const scope = Object.assign(createScope(null), {
      undefined,
      exports,
      module: Object.assign(createScope(null), { exports }),
      __dirname: path.dirname(file),
    });
    for (const node of statementsIn(file)) this.#runTopLevel(node, scope, exported);
    if (Object.keys(exported).length === 0) exported.default = scope.module.exports;
    return exported;
  }

  /** Data may contain itself, or the same part many times over. Each part that is reached costs a step. */
  walk(data: unknown): void {
    this.#spend(1);
    if (typeof data === "object") for (const part of Object.values(data ?? {})) this.walk(part);
  }

  #spend(steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < 0) throw new RangeError("too many steps");
  }

  #import(name: unknown, scope: Values): Values {
    const isLocal = typeof name === "string" && name.startsWith(".");
    return this.load(isLocal ? scriptAt(path.join(String(scope.__dirname), name)) : undefined);
  }

  #runTopLevel(node: AnyNode, scope: Values, exported: Values): void {
    const from = () => this.#import("source" in node && nameOf(node.source), scope);
    const exportOf = (module: Values, name: string) =>
      name in module ? module[name] : (readMember(module.default, name) ?? unreadable);
    if (node.type === "ImportDeclaration") {
      for (const each of node.specifiers) {
        scope[each.local.name] =
          each.type === "ImportNamespaceSpecifier"
            ? from()
            : exportOf(from(), each.type === "ImportSpecifier" ? nameOf(each.imported) : "default");
      }
    } else if (node.type === "ExportAllDeclaration") {
      Object.assign(exported, from());
    } else if (node.type === "ExportDefaultDeclaration") {
      exported.default = this.#evaluate(node.declaration, scope);
    } else if (node.type === "ExportNamedDeclaration") {
      const before = new Set(Object.keys(scope));
      if (node.declaration) this.#run([node.declaration], scope);
      for (const name of Object.keys(scope)) if (!before.has(name)) exported[name] = scope[name];
      for (const each of node.specifiers) {
        exported[nameOf(each.exported)] = exportOf(
          node.source ? from() : scope,
          nameOf(each.local),
        );
      }
    } else if (this.#run([node], scope)) {
      markChanged(node, scope);
    }
  }

  /** Reads statements up to the first one that returns, or that cannot be followed. */
  #run(nodes: readonly AnyNode[], scope: Values): { result: unknown } | undefined {
    for (const node of nodes) {
      if (node.type === "VariableDeclaration") {
        for (const { id, init } of node.declarations)
          this.#bind(id, this.#evaluate(init, scope), scope);
      } else if (node.type === "FunctionDeclaration") {
        scope[nameOf(node.id)] = this.#createFunction(node, scope);
      } else if (node.type === "ExpressionStatement") {
        if (this.#evaluate(node.expression, scope) === unreadable) markChanged(node, scope);
      } else if (node.type === "ReturnStatement") {
        return { result: this.#evaluate(node.argument, scope) };
      } else if (node.type === "BlockStatement" || node.type === "IfStatement") {
        const chosen = node.type === "IfStatement" ? this.#chooseBranch(node, scope) : node;
        if (chosen === unreadable) return { result: unreadable };
        const body = chosen?.type === "BlockStatement" ? chosen.body : chosen ? [chosen] : [];
        const end = this.#run(body, scope);
        if (end) return end;
      } else if (node.type !== "EmptyStatement") {
        return { result: unreadable };
      }
    }
    return undefined;
  }

  #chooseBranch(node: Extract<AnyNode, { consequent: AnyNode }>, scope: Values) {
    const test = this.#evaluate(node.test, scope);
    return test === unreadable ? unreadable : test ? node.consequent : node.alternate;
  }

  #bind(target: AnyNode | null, value: unknown, scope: Values): void {
    if (target?.type === "Identifier") {
      scope[target.name] = value;
    } else if (target?.type === "AssignmentPattern") {
      this.#bind(target.left, value ?? this.#evaluate(target.right, scope), scope);
    } else if (target?.type === "ArrayPattern") {
      target.elements.forEach((each, at) => this.#bind(each, readMember(value, String(at)), scope));
    } else if (target?.type === "ObjectPattern") {
      for (const each of target.properties) {
        if (each.type === "Property")
          this.#bind(each.value, readMember(value, nameOf(each.key)), scope);
      }
    }
  }

  #createFunction({ params, body }: FunctionNode, outer: Values): Helper {
    return (...values) => {
      const scope = createScope(outer);
      params.forEach((each, at) =>
        each.type === "RestElement"
          ? this.#bind(each.argument, values.slice(at), scope)
          : this.#bind(each, values[at], scope),
      );
      return body.type === "BlockStatement"
        ? this.#run(body.body, scope)?.result
        : this.#evaluate(body, scope);
    };
  }

  #evaluate(node: AnyNode | null | undefined, scope: Values): unknown {
    const value = node ? this.#evaluateExpression(node, scope) : undefined;
    this.#spend(Array.isArray(value) ? value.length + 1 : 1);
    return value;
  }

  #evaluateExpression(node: AnyNode, scope: Values): unknown {
    const valueOf = (inner: AnyNode | null | undefined) => this.#evaluate(inner, scope);
    const keyOf = (key: AnyNode, isComputed: boolean) =>
      isComputed ? joinScalars([valueOf(key)]) : nameOf(key);

    switch (node.type) {
      case "Literal":
        return node.regex ? unreadable : node.value;
      case "Identifier":
        return node.name in scope ? scope[node.name] : unreadable;
      case "TemplateLiteral":
        return joinScalars(
          node.quasis.flatMap(({ value, tail }, at) =>
            tail ? [value.cooked] : [value.cooked, valueOf(node.expressions[at])],
          ),
        );
      case "ArrayExpression":
        return this.#evaluateList(node.elements, scope);
      case "ObjectExpression": {
        const object = createScope(null);
        for (const each of node.properties) {
          const value = valueOf(each.type === "Property" ? each.value : each.argument);
          if (each.type === "Property") object[String(keyOf(each.key, each.computed))] = value;
          else Object.assign(object, value === unreadable ? { "...": unreadable } : value);
        }
        return object;
      }
      case "MemberExpression":
        return readMember(valueOf(node.object), keyOf(node.property, node.computed));
      case "AssignmentExpression": {
        const { left, operator } = node;
        const value = operator === "=" ? valueOf(node.right) : unreadable;
        if (left.type !== "MemberExpression") return this.#bind(left, value, scope);
        const object = valueOf(left.object);
        if (isSettings(object) && Object.getPrototypeOf(object) === null)
          (object as Values)[String(keyOf(left.property, left.computed))] = value;
        return value;
      }
      case "BinaryExpression": {
        const left = valueOf(node.left);
        const right = valueOf(node.right);
        if (left === unreadable || right === unreadable) return unreadable;
        if (/^[=!]==?$/.test(node.operator)) return (left === right) === (node.operator[0] === "=");
        if (node.operator !== "+") return unreadable;
        return typeof left === "number" && typeof right === "number"
          ? left + right
          : joinScalars([left, right]);
      }
      case "LogicalExpression": {
        const left = valueOf(node.left);
        const isDecided = { "&&": !left, "||": left, "??": left !== undefined && left !== null };
        return left === unreadable || isDecided[node.operator] ? left : valueOf(node.right);
      }
      case "ConditionalExpression": {
        const chosen = this.#chooseBranch(node, scope);
        return chosen === unreadable ? unreadable : valueOf(chosen);
      }
      case "ArrowFunctionExpression":
      case "FunctionExpression":
      case "FunctionDeclaration":
        return this.#createFunction(node, scope);
      case "AwaitExpression":
        return valueOf(node.argument);
      case "ChainExpression":
        return valueOf(node.expression);
      case "CallExpression":
        return this.#call(node, scope);
      default:
        return unreadable;
    }
  }

  #evaluateList(nodes: readonly (AnyNode | null)[], scope: Values): unknown[] {
    return nodes.flatMap((node) =>
      node?.type === "SpreadElement"
        ? this.#evaluate(node.argument, scope)
        : [this.#evaluate(node, scope)],
    );
  }

  #call({ callee, arguments: written }: CallExpression, scope: Values): unknown {
    const values = this.#evaluateList(written, scope);
    const [first] = values;
    const isMethod = callee.type === "MemberExpression";
    const owner = isMethod ? this.#evaluate(callee.object, scope) : undefined;
    const name = nameOf(isMethod ? callee.property : callee);
    const helper = isMethod ? readMember(owner, name) : this.#evaluate(callee, scope);
    if (typeof helper === "function") return (helper as Helper)(...values);
    if (Array.isArray(owner)) return callArrayMethod(owner, name, values);
    // A title may be JSX, of which only the text matters.
    if (name === "createElement") return values.slice(2).filter(isScalar).join("");
    if (name === "require") return this.#import(first, scope).default;
    if (/^(?:resolve|join)$/.test(name) && values.every((each) => typeof each === "string"))
      return path.join(...values);
    if (name === "assign") return Object.assign(createScope(null), ...values.filter(isSettings));
    return configWrapper.test(name) ? first : unreadable;
  }
}

/** Function declarations come first, because they can be called above their place. */
function statementsIn(file: string): AnyNode[] {
  try {
    const { code } = transform(textOfFile(file), {
      transforms: /\.[cm]?ts$/.test(file) ? ["typescript"] : ["typescript", "jsx"],
      production: true,
      disableESTransforms: true,
    });
    const { body } = parse(code, { ecmaVersion: "latest", sourceType: "module" });
    const isFunction = (node: AnyNode) =>
      (node.type === "ExportNamedDeclaration" ? node.declaration : node)?.type ===
      "FunctionDeclaration";
    return [...body.filter(isFunction), ...body.filter((node) => !isFunction(node))];
  } catch {
    return parse("export default unknown", { ecmaVersion: "latest", sourceType: "module" }).body;
  }
}

/** Marks a list as partly unreadable if code that cannot be followed may extend or reorder it. */
function markChanged(node: unknown, scope: Values): void {
  if (typeof node !== "object" || node === null) return;
  const { object, property } = node as { object?: AnyNode; property?: AnyNode };
  const isChange = /^(?:push|unshift|splice|sort|reverse)$/.test(nameOf(property));
  const list = object && isChange ? scope[nameOf(object)] : undefined;
  if (Array.isArray(list)) list.push(unreadable);
  for (const inner of Object.values(node)) markChanged(inner, scope);
}

function nameOf(node: unknown): string {
  const { name, value } = (node ?? {}) as { name?: string; value?: string };
  return name ?? String(value);
}

function joinScalars(parts: readonly unknown[], separator = ""): string | typeof unreadable {
  return parts.every(isScalar) ? parts.join(separator) : unreadable;
}

function readMember(owner: unknown, key: string | symbol): unknown {
  if (owner === unreadable || key === unreadable) return unreadable;
  if (typeof owner !== "object" || owner === null) return undefined;
  return Object.hasOwn(owner, key) ? (owner as Values)[key as string] : undefined;
}

function callArrayMethod(list: unknown[], name: string, values: readonly unknown[]): unknown {
  const [first] = values;
  if (name === "push") return list.push(...values);
  if (name === "concat") return list.concat(...values);
  if (name === "flat") return list.flat();
  if (name === "join") return joinScalars(list, typeof first === "string" ? first : ",");
  if (typeof first !== "function" || !/^(?:map|flatMap|forEach|filter)$/.test(name))
    return unreadable;
  const results = list.map((item, at) => (first as Helper)(item, at));
  if (name !== "filter") return name === "flatMap" ? results.flat() : results;
  return results.includes(unreadable) ? unreadable : list.filter((_item, at) => results[at]);
}
