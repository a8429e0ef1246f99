// Runs a parsed template (Go's text/template/exec.go).
import { isTrue, show } from "./go";
import { evaluate, Scope, type Environment } from "./pipeline";
import { sequence } from "./sprig_data";
import { isMap } from "./strategic";
import { TemplateError, type Block, type Node } from "./syntax";

/**
 * Runs the template with this name and returns its output. Both the dot (`.`) and `$` start out as
 * `dot`.
 */
export function execute(name: string, dot: unknown, env: Environment): string {
  const nodes = env.templates.get(name);
  if (nodes === undefined) throw new TemplateError("exec", `no template "${name}" is defined`);
  const out: string[] = [];
  walk(nodes, new Scope(dot), env, out);
  return out.join("");
}

type Jump = "break" | "continue" | undefined;

function walk(nodes: readonly Node[], scope: Scope, env: Environment, out: string[]): Jump {
  for (const node of nodes) {
    switch (node.kind) {
      case "text":
        out.push(node.text);
        break;
      case "action": {
        const value = evaluate(node.pipeline, scope, env);
        if (node.pipeline.variables.length > 0) scope.bind(node.pipeline, value);
        else out.push(value === undefined ? "<no value>" : show(value));
        break;
      }
      case "template":
        out.push(execute(node.name, node.pipeline && evaluate(node.pipeline, scope, env), env));
        break;
      case "break":
      case "continue":
        return node.kind;
      default: {
        const jump = walkBlock(node, scope, env, out);
        if (jump) return jump;
      }
    }
  }
  return undefined;
}

function walkBlock(block: Block, outer: Scope, env: Environment, out: string[]): Jump {
  const { kind, pipeline, body, otherwise } = block;
  const value = evaluate(pipeline, outer, env);
  const scope = new Scope(outer.dot, outer);
  scope.bind(pipeline, value, value);
  if (kind !== "range") {
    if (!isTrue(value)) return walk(otherwise, scope, env, out);
    return walk(body, kind === "with" ? new Scope(value, scope) : scope, env, out);
  }
  const entries = entriesOf(value, pipeline.where);
  for (const [key, item] of entries) {
    const inner = new Scope(item, scope);
    if (pipeline.variables.length === 2) inner.bind(pipeline, key, item);
    else inner.bind(pipeline, item);
    if (walk(body, inner, env, out) === "break") break;
  }
  return entries.length === 0 ? walk(otherwise, scope, env, out) : undefined;
}

function entriesOf(value: unknown, where: string): [unknown, unknown][] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return value.map((item, i) => [BigInt(i), item]);
  if (typeof value === "bigint") return sequence(0, Number(value), 1).map((i) => [i, i]);
  if (!isMap(value))
    throw new TemplateError("exec", `${where}: range can't iterate over ${show(value)}`);
  const keys = Object.keys(value).sort();
  return keys.map((key) => [key, value[key]]);
}
