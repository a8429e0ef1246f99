/** Names the objects and requests that make one of a mission's expressions false. */
import type { ASTNode } from "@marcbachmann/cel-js";
import type { Traffic } from "@/lib/contract/mission";
import type { Text } from "@/lib/contract/text";
import { objectOf, type Expressions, type FunctionCall } from "./expressions";
import { nameOf } from "./fix-review/harm/changes";
import type { TrafficResult } from "./visitors";

/** The messages name at most this many things, and quote at most this many characters. */
const limits = { names: 4, characters: 200 };

/** Formats a command or its output as inline code. */
export function formatInlineCode(text: string): string {
  const line = text.trim().replace(/\s+/g, " ").replaceAll("`", "'");
  return `\`${line.length > limits.characters ? `${line.slice(0, limits.characters)}…` : line}\``;
}

export const lastLine = (output: string): string => output.trim().split("\n").at(-1)!;

const namesOf = (values: readonly unknown[]): string[] =>
  values.flatMap((value) => objectOf(value) ?? []).map(nameOf);

/** Ends a sentence with the first names, and with an ellipsis if there are more. */
function formatNameList(names: readonly string[]): Text {
  const shown = names.slice(0, limits.names).map(formatInlineCode);
  const [en, zh] = names.length > shown.length ? ["…", "…"] : [".", "。"];
  return { en: (shown.join(", ") || "none") + en, zh: (shown.join("、") || "没有") + zh };
}

/** Turns a part of an expression into a whole one, by giving its macros' variables a value. */
type Scope = (source: string) => string;

interface Findings {
  readonly names: string[];
  readonly sentences: Text[];
}

const mergeFindings = (all: readonly Findings[]): Findings => ({
  names: all.flatMap(({ names }) => names),
  sentences: all.flatMap(({ sentences }) => sentences),
});

export class Explainer {
  readonly #expressions: Expressions;
  readonly #traffic: Readonly<Record<string, Traffic>>;
  readonly #results: Readonly<Record<string, TrafficResult>>;

  constructor(
    expressions: Expressions,
    traffic: Readonly<Record<string, Traffic>>,
    results: Readonly<Record<string, TrafficResult>>,
  ) {
    this.#expressions = expressions;
    this.#traffic = traffic;
    this.#results = results;
  }

  /** Returns undefined if the false part reads no object and no traffic, as a time limit does. */
  explain(source: string): Text | undefined {
    const { names, sentences } = this.#findOffenders(
      this.#expressions.syntaxOf(source),
      true,
      (s) => s,
    );
    const all = [...new Map(sentences.map((one) => [one.en, one])).values()].slice(0, limits.names);
    if (names.length > 0) {
      const { en, zh } = formatNameList([...new Set(names)]);
      all.push({ en: `See ${en}`, zh: `请查看 ${zh}` });
    }
    if (all.length === 0) return undefined;
    return { en: all.map(({ en }) => en).join(" "), zh: all.map(({ zh }) => zh).join("") };
  }

  /** Follows the operands and list items that keep a node from having the wanted value. */
  #findOffenders(node: ASTNode, wanted: boolean, scope: Scope): Findings {
    // In the CEL library's syntax tree, `!_` is a negation, and `rcall` is a method call such as
    // `list.all(x, p)`.
    if (node.op === "!_") return this.#findOffenders(node.args, !wanted, scope);
    if (node.op === (wanted ? "&&" : "||")) {
      const operand = (node.args as ASTNode[]).find(
        (one) => this.#evaluate(one, scope).value !== wanted,
      );
      if (operand) return this.#findOffenders(operand, wanted, scope);
    }
    if (node.op === (wanted ? "||" : "&&")) {
      return mergeFindings(
        (node.args as ASTNode[]).map((one) => this.#findOffenders(one, wanted, scope)),
      );
    }
    if (node.op === "rcall" && node.args[0] === (wanted ? "all" : "exists")) {
      const [, list, [variable, predicate]] = node.args;
      const [items, name] = [list, variable!].map((one) => this.#expressions.sourceOf(one));
      const { value } = this.#evaluate(list, scope);
      const offenders: Findings[] = [];
      for (const [i, item] of (Array.isArray(value) ? (value as unknown[]) : []).entries()) {
        // CEL has no `let`, so `[item].map(name, source)[0]` binds the macro's variable to one item.
        const inner: Scope = (source) => scope(`[(${items})[${i}]].map(${name}, ${source})[0]`);
        if (this.#evaluate(predicate!, inner).value === wanted) continue;
        const found = this.#findOffenders(predicate!, wanted, inner);
        const itemNames = objectOf(item) ? namesOf([item]) : this.#describe(list, scope).names;
        offenders.push({ ...found, names: [...itemNames, ...found.names] });
        if (offenders.length > limits.names) break;
      }
      if (offenders.length > 0) return mergeFindings(offenders);
    }
    return this.#describe(node, scope);
  }

  #evaluate(node: ASTNode, scope: Scope) {
    return this.#expressions.trace(scope(this.#expressions.sourceOf(node)));
  }

  /** Lists what a node reads, apart from what its scope reads anyway. */
  #describe(node: ASTNode, scope: Scope): Findings {
    const calls = this.#evaluate(node, scope).calls.slice(
      this.#expressions.trace(scope("true")).calls.length,
    );
    const streams = [...this.#expressions.sourceOf(node).matchAll(/\btraffic\.(\w+)/g)];
    const found = [
      ...calls.map(subjectOf),
      ...streams.map(([, name]) => this.#describeTraffic(name!)),
    ];
    return {
      names: found.flat().filter((one) => typeof one === "string"),
      sentences: found.flat().filter((one) => typeof one === "object"),
    };
  }

  #describeTraffic(name: string): Text[] {
    const traffic = this.#traffic[name];
    const result = this.#results[name];
    if (!traffic || !result) return [];
    const { command, url = "", from } = traffic;
    const requestText = formatInlineCode(command ?? url);
    const lastResult = formatInlineCode(lastLine(result.last) || "-");
    const [en, zh] = from
      ? [` from ${formatInlineCode(from)}`, `从 ${formatInlineCode(from)} `]
      : ["", ""];
    return [
      command
        ? {
            en: `${requestText} last printed ${lastResult}.`,
            zh: `${requestText} 最近一次的输出是 ${lastResult}。`,
          }
        : {
            en: `The latest request${en} to ${requestText} got ${lastResult}.`,
            zh: `最近一次${zh}发往 ${requestText} 的请求得到了 ${lastResult}。`,
          },
    ];
  }
}

function noneFound(type: string, namespace: string): Text {
  const [en, zh] = ["", "*"].includes(namespace)
    ? ["", ""]
    : [
        ` in the namespace ${formatInlineCode(namespace)}`,
        `命名空间 ${formatInlineCode(namespace)} 里`,
      ];
  return {
    en: `No object of the type ${formatInlineCode(type)} was found${en}.`,
    zh: `${zh}没有找到 ${formatInlineCode(type)} 类型的对象。`,
  };
}

/** The names of what a function call looked at, or a sentence if it found nothing. */
function subjectOf({ name, args, result }: FunctionCall): (string | Text)[] {
  const [first = "", second = ""] = args.map((one) => (typeof one === "string" ? one : ""));
  switch (name) {
    case "get":
    case "found": {
      if (objectOf(result)) return namesOf([result]);
      const object = `${first}/${second}`;
      if (result) return [object];
      return [
        {
          en: `${formatInlineCode(object)} does not exist.`,
          zh: `${formatInlineCode(object)} 不存在。`,
        },
      ];
    }
    case "pods":
    case "readyPods":
    case "objects": {
      const names = namesOf((result ?? []) as unknown[]);
      if (name === "objects" || first === "")
        return names.length > 0 ? names : [noneFound(first || "pods", second)];
      const [en, zh] = name === "pods" ? ["Pods", ""] : ["Ready pods", "已就绪"];
      const list = formatNameList(names);
      return [
        {
          en: `${en} with ${formatInlineCode(first)}: ${list.en}`,
          zh: `匹配 ${formatInlineCode(first)} 的${zh} Pod：${list.zh}`,
        },
      ];
    }
    case "fault":
      return [second];
    case "running":
    case "file":
      return [first];
    default:
      return [];
  }
}
