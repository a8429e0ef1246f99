/** kubectl's uses of JSONPath: output formats, and the short paths of flags such as `--sort-by`. */
import { messageOf } from "@/lib/contract/message-of";
import { Float, goSyntax } from "@/cluster/basics/printers/go-values";
import { escapeHtml, printValue } from "@/cluster/basics/printers/jsonpath";
import { evaluateTemplate } from "./evaluate";
import { parseTemplate, type Path } from "./parse";

const unwrap = (value: unknown): unknown => (value instanceof Float ? value.value : value);

/** @param asJson whether to print each action's values as a list, for `-o jsonpath-as-json` */
export function printJsonPath(template: string, object: unknown, asJson = false): string {
  const parts = parseForOutput(template);
  try {
    return evaluateTemplate(parts, object)
      .map((values) => values.map(unwrap))
      .map((values) =>
        asJson
          ? `${escapeHtml(JSON.stringify(values, undefined, 4))}\n`
          : values.map(printValue).join(" "),
      )
      .join("");
  } catch (error) {
    const lines = [
      `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${messageOf(error)}. Printing more information for debugging the template:`,
      `\ttemplate was:\n\t\t${template}`,
      `\tobject given to jsonpath engine was:\n\t\t${goSyntax(object)}\n\n`,
    ];
    throw new Error(lines.join("\n"), { cause: error });
  }
}

function parseForOutput(template: string): Path[] {
  try {
    return parseTemplate(template);
  } catch (error) {
    throw new Error(`error parsing jsonpath ${template}, ${messageOf(error)}`, { cause: error });
  }
}

/** Parses a path that may lack its braces and its first dot, and returns a function that selects its values. */
export function parseShortPath(text: string): (object: unknown) => unknown[] {
  const [, inBraces, bare] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text) ?? [];
  const path = inBraces ?? bare;
  if (path === undefined && text !== "") {
    throw new Error(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    );
  }
  const parts = parseTemplate(path === undefined ? "" : `{.${path}}`);
  return (object) => evaluateTemplate(parts, object).flat().map(unwrap);
}
