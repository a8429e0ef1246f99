import { quote, show } from "@/labs/helm/solution/go";
import { parse } from "@/labs/helm/solution/parser";
import type { Templates } from "@/labs/helm/solution/syntax";
import { messageOf } from "@/lib/contract/message-of";
import type { Invocation } from "../command";
import { isFunction } from "./functions";
import { run } from "./run";

/** The most blocks and parentheses in a template. The parser recurses for each, and the stack's size depends on the JavaScript engine. */
const maxOpenings = 200;

function parseTemplate(text: string): Templates {
  if ((text.match(/\(|\{\{[-\s]*(?:if|with|range|block|else)\b/g) ?? []).length > maxOpenings)
    throw new Error(`more than ${maxOpenings} blocks and parentheses are not simulated`);
  const templates: Templates = new Map();
  try {
    parse("output", text, templates, isFunction);
  } catch (error) {
    throw new Error(`error parsing template ${text}, template: ${messageOf(error)}\n`);
  }
  return templates;
}

/** Prints an object, which is given as JSON, through a Go template. */
export function printTemplate({ write, spend }: Invocation, text: string, json: string): void {
  spend(text.length);
  const templates = parseTemplate(text);
  // The engine represents Go's integers as bigints.
  const object: unknown = JSON.parse(json, (_key, value: unknown) =>
    Number.isInteger(value) ? BigInt(value as number) : value,
  );
  try {
    write(run(templates, object, spend));
  } catch (error) {
    // The engine wraps every error. If the steps have run out, this call throws that error again.
    spend(1);
    const problem = `template: ${messageOf(error)}`;
    write(
      `Error executing template: ${problem}. Printing more information for debugging the template:\n` +
        `\ttemplate was:\n\t\t${text}\n\traw data was:\n\t\t${json}\n` +
        `\tobject given to template engine was:\n\t\t${show(object)}\n\n`,
    );
    throw new Error(`error executing template ${quote(text)}: ${problem}`);
  }
}
