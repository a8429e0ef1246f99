import { parse as parseJavaScript, type Program } from "acorn";
import { transform } from "sucrase";
import { moduleTimerNames } from "../../contract/language/timers";
import { toStackName } from "../../contract/module-ids";
import type { AsyncBounds } from "../harness/stack";
import { asyncBoundsOf } from "./async-bounds";

export interface Emitted {
  readonly code: string;
  readonly asyncBounds: AsyncBounds;
}

const head = '(function(exports,require,__pow,__result,__threw,__last){"use strict";';
/** Only a lab's loader provides timers. The inner function may declare the same names. */
const takeTimers = `var{${moduleTimerNames.join()}}=require.timers??globalThis;`;
const innerHead = 'return(function(){"use strict";';
const tail = "\n}).call(void 0)})";

/**
 * Turns a JavaScript module into one expression: a function (exports, require, pow, result, threw)
 * that evaluates the module. Line numbers are kept. Throws an Error if the source tries to close the
 * function early and run outside it.
 * @param rounds the limit on all loop iterations in the module. With it, the expression is a
 *   function (loop, probe) that returns the module's function. `loop(line)` is called when the
 *   limit is exceeded, and only code with probes uses `probe`.
 */
export function emit(javaScript: string, path: string, rounds?: number): Emitted {
  const { code } = transform(javaScript, {
    transforms: ["imports"],
    disableESTransforms: true,
    preserveDynamicImport: true,
  });
  const setsTimers = moduleTimerNames.some((name) => code.includes(name));
  const start = head + (setsTimers ? takeTimers : "") + innerHead;
  const wrapped = start + code.replace(/^"use strict";/, "") + tail;
  // Only browsers, which count iterations, need the positions of async functions.
  const locations = rounds !== undefined && code.includes("async");
  // Parse it as a script, as the engines will. In a script, `<!--` starts a comment.
  const program = parseJavaScript(wrapped, {
    ecmaVersion: "latest",
    sourceType: "script",
    locations,
  });
  // The outer function's statements are "use strict", `takeTimers` if it is needed, and the
  // `return`.
  if (!isOneFunction(program, wrapped.length, setsTimers ? 3 : 2))
    throw new Error("the module is not one function");
  const [before, after] =
    rounds === undefined
      ? ["", ""]
      : [`(function(__loop,__probe){var __rounds=${rounds};return`, "})"];
  const asyncBounds = (locations ? asyncBoundsOf(program) : []).map(
    ([line, column]): [number, number] => [line, line === 1 ? column + before.length : column],
  );
  return { code: `${before}${wrapped}${after}\n//# sourceURL=${toStackName(path)}`, asyncBounds };
}

function isOneFunction({ body }: Program, length: number, statements: number): boolean {
  const [only] = body;
  return (
    body.length === 1 &&
    only?.type === "ExpressionStatement" &&
    only.expression.type === "FunctionExpression" &&
    only.expression.body.end === length - 1 &&
    only.expression.body.body.length === statements
  );
}
