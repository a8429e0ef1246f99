/** Mike Farah's yq, version 4. Its expressions are evaluated as jq's, which they resemble. */
import { parseAllDocuments, parseDocument } from "yaml";
import { messageOf } from "@/lib/contract/message-of";
import { inputOf } from "../../input";
import {
  CommandError,
  limited,
  NotSimulated,
  numberOf,
  parseOptions,
  type Call,
} from "../../process";
import { compile } from "./command";
import type { Spelling } from "./spellings";
import { isTruthy, JqError, toJson, type Json } from "./values";
import { YamlSource } from "./yaml-source";

const jqEquivalents: Readonly<Record<string, string>> = {
  keys: "keys_unsorted",
  sub: "gsub",
  tostring:
    '(if iterables // false then error("tostring of a map or an array is not simulated") else tostring end)',
};

/** Rewrites what yq writes differently from jq, outside strings. */
const asJq = (expression: string) =>
  expression.replace(
    // The alternatives are, in order: a string, which is skipped; `env(X)` and `strenv(X)`; a key with `-`
    // or `/`; an index such as `.0`; a comparison or lookup with a wildcard; and the functions that differ
    // from jq's.
    /"(?:\\.|[^"\\])*"|\b(str)?env\((\w+)\)|\.([A-Za-z_]\w*(?:[-/]\w+)+)|(?<=[\w\]])\.(\d+)\b(?<!\W\d+\.\d+)|(==|!=|(?<=[\w.\]])\[) *"([^"\\]*\*[^"\\]*)"|(?<![\w.$])(keys|tostring|sub|unique|group_by|unique_by|type|tojson|@json)\b(?! *:)/g,
    (
      match,
      isText?: string,
      variable?: string,
      key?: string,
      position?: string,
      sign?: string,
      _pattern?: string,
      name?: string,
    ) => {
      if (variable) {
        return isText
          ? `($ENV.${variable} // "")`
          : `($ENV.${variable} // error("value for env variable '${variable}' not provided in env()") | . as $text | try fromjson catch $text)`;
      }
      if (sign || (name && !jqEquivalents[name])) throw new NotSimulated(match);
      return name ? jqEquivalents[name]! : key ? `."${key}"` : position ? `[${position}]` : match;
    },
  );

export async function yq(call: Call): Promise<number> {
  const { options, operands } = parseOptions(
    call.args.map((arg) => arg.replace(/^(-[oI])=/, "$1")),
    "o|output-format= I|indent= r|unwrapScalar i|inplace n|null-input P|prettyPrint N|no-doc e|exit-status M|no-colors",
  );
  if (/^(ea|eval-all)$/.test(operands[0] ?? "")) throw new NotSimulated(operands[0]!);
  if (/^(e|eval)$/.test(operands[0] ?? "")) operands.shift();
  const [expression = ".", ...names] =
    call.files.read(call.path(operands[0] ?? "")) === undefined ? operands : [".", ...operands];
  const format = options.get("o")?.[0] ?? (names[0]?.endsWith(".json") ? "json" : "yaml");
  if (!/^(j|json|y|yaml)$/.test(format)) throw new NotSimulated(`-o ${format}`);
  if (options.has("i") && names.length !== 1) throw new CommandError("-i needs exactly one file");
  const indent = Math.max(0, Math.min(8, numberOf(options.get("I")?.[0] ?? "2")));
  const apply = compile(call, asJq(expression), new Map(), () => undefined, "yq");
  let output = "";
  let hasTruthyResult = false;
  const sources: YamlSource[] = [];
  let lastPrintedSource: YamlSource | undefined;

  function print(value: Json, spelling: Spelling, source: YamlSource): void {
    const json = toJson(value, call.spend, " ".repeat(indent));
    const isYaml = format[0] === "y";
    call.spend(json.length);
    if (isYaml && source.hasAliases && lastPrintedSource !== source && typeof value === "object")
      call.stderr("yq: keeping anchors is not simulated, so aliases are expanded\n", true);
    const text =
      typeof value === "string" && (isYaml || options.has("r"))
        ? `${value}\n`
        : isYaml
          ? source.write(value, spelling, Math.max(2, indent))
          : `${json}\n`;
    const isSeparated =
      isYaml && lastPrintedSource && lastPrintedSource !== source && !options.has("N");
    output = limited(
      output +
        (isSeparated ? "---\n" : "") +
        (lastPrintedSource || source !== sources[0] ? text.replace(/^---\n/, "") : text),
    );
    [lastPrintedSource, hasTruthyResult] = [source, hasTruthyResult || isTruthy(value)];
  }

  try {
    for (const name of options.has("n") ? [] : names.length > 0 ? names : ["-"]) {
      const text = await inputOf(call, [name]);
      call.spend(text.length * 3);
      for (const document of parseAllDocuments(text, { merge: true })) {
        if (document.errors[0]) throw document.errors[0];
        sources.push(new YamlSource(document, !options.has("P")));
      }
    }
  } catch (error) {
    if (!(error instanceof Error) || !/^(YAML|Reference)/.test(error.name)) throw error;
    throw new CommandError(`bad file: ${messageOf(error).split("\n", 1)[0]}`);
  }

  // Without a document, the expression runs once on null.
  if (sources.length === 0) sources.push(new YamlSource(parseDocument("---\n"), true));
  try {
    for (const source of sources)
      apply(source.value, (value, spelling) => print(value, spelling, source), source.spelling);
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    throw new CommandError(
      `${error.message} (expressions follow jq's rules here, and yq's laxer ones are not simulated)`,
    );
  }

  if (options.has("i")) call.files.write(call.path(names[0]!), output);
  else call.stdout(output);
  return options.has("e") && !hasTruthyResult ? 1 : 0;
}
