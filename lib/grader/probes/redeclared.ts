import ts from "typescript";
import { boundNames } from "../compile/declarations";
import { listNodes } from "./sites";
import type { Wrapper } from "./wrapper";

/**
 * A function's body may declare an inner function's name again, but the `try` block that a probe
 * puts around it may not. This gives such functions unique names.
 * @returns the statements that bind the original names, for the start of that block
 */
export function renameRedeclared(wrapper: Wrapper, body: ts.Block): string {
  const functions = body.statements
    .filter(ts.isFunctionDeclaration)
    .flatMap((each) => (each.body && each.name ? [each.name] : []));
  const variables = listNodes(body)
    .filter(ts.isVariableDeclarationList)
    .filter(({ flags }) => !(flags & ts.NodeFlags.BlockScoped))
    .flatMap(({ declarations }) => declarations.flatMap(({ name }) => boundNames(name)));
  const declared = [...functions.map(({ text }) => text), ...variables];
  let bindings = "";
  for (const name of functions) {
    const { text } = name;
    if (declared.indexOf(text) === declared.lastIndexOf(text)) continue;
    const prefix = `__${name.pos}_`;
    wrapper.insert(name, name.getStart(), prefix);
    bindings += `var ${text}=__probe.restoreName(${prefix}${text},"${text}");`;
  }
  return bindings;
}
