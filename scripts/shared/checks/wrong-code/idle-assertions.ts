/** Runs the solution, and finds the assertions and simulations that are set up so that they check nothing. */
import { isAsyncFunction, isPromise } from "node:util/types";
import ts from "typescript";
import type { SimulationObserver } from "@/lib/grader/harness/observed-run";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";
import { auditLab, locateCaller, namePlace, runObserved, type AuditedLab } from "../audit/audit";
import { nameLine, type Place } from "../audit/calls";

const messages = {
  late: "This assertion runs only after its test has ended. Make the test wait for it with `await`, or stop the timer that leads to it.",
  promise:
    "Every promise satisfies this matcher, whatever its result is. Use `await` to get the result.",
  unchecked:
    "No event happens after this invariant is added, so it is never checked. Add it before the run.",
};

/** These matchers accept any promise, and `not.toThrow` any async function. */
const matcherForAnyPromise =
  /^\s*\.(?:toBeTruthy|toBeDefined|not\s*\.(?:toBe(?:Null|Undefined|Falsy|NaN)|toThrow\w*|to(?:Be|Equal|StrictEqual)\((?:[\d"'`[{-]|null|undefined|true|false)))/;

/**
 * Call this only if the solution passes, because nothing stops its endless loop.
 * @returns a line for each finding, which starts with its file and line
 */
export async function findIdleAssertions(lab: AuditedLab): Promise<string[]> {
  return [...(await watchAssertions(lab)), ...(await findFatalSlips(lab))];
}

async function watchAssertions(lab: AuditedLab): Promise<Set<string>> {
  const found = new Set<string>();
  const observe = (): SimulationObserver => {
    let hasEnded = false;
    return {
      createSimulation: (options, create) => create(options),
      watchSearch: (_plan, search) => search(),
      noteNoAssertion: () => {},
      noteEnd: () => (hasEnded = true),
      noteAssertion(value) {
        const isAsync = isPromise(value) || isAsyncFunction(value);
        const at = (hasEnded || isAsync) && locateCaller(lab);
        if (!at) return;
        if (isAsync && acceptsAnyPromise(at)) found.add(`${nameLine(at)}: ${messages.promise}`);
        if (hasEnded && !isDeadline(at)) found.add(`${nameLine(at)}: ${messages.late}`);
      },
    };
  };
  await runObserved(lab, { files: lab.solution, observe });
  return found;
}

/** A timer may fail a test that takes too long, and is meant to be late. */
const isDeadline = ({ text, line }: Place): boolean =>
  /\.(?:fail|unreachable)\(/.test(text.split("\n")[line - 1] ?? "");

/** A promise in a variable does not count, because the test may go on to await it. */
function acceptsAnyPromise({ path, text, line }: Place): boolean {
  const source = parseFile(path, text);
  return listNodes(source)
    .filter(ts.isCallExpression)
    .some(({ expression, arguments: [value], end }) => {
      const isOnLine = source.getLineAndCharacterOfPosition(expression.end).line + 1 === line;
      const isDropped = value && (ts.isCallExpression(value) || ts.isFunctionLike(value));
      const isExpect = isOnLine && /\bexpect$/.test(expression.getText());
      return isExpect && isDropped && matcherForAnyPromise.test(text.slice(end));
    });
}

async function findFatalSlips(lab: AuditedLab): Promise<Set<string>> {
  const tests = [...(await auditLab(lab)).tests];
  const slips = tests.flatMap(([id, test]) =>
    test
      .listSlips()
      .filter(({ isFatal }) => isFatal)
      .map(({ at, message }) => `${namePlace(lab, id, at)}: ${message}`),
  );

  // Tests share an invariant through a helper, and not all of them need to run the simulation.
  const invariants = tests.flatMap(([id, test]) =>
    [...test.invariants].map(([key, invariant]) => ({ ...invariant, id, key })),
  );
  const checked = new Set(invariants.filter(({ isChecked }) => isChecked).map(({ key }) => key));
  const unchecked = invariants
    .filter(({ key }) => !checked.has(key))
    .map(({ id, at }) => `${namePlace(lab, id, at)}: ${messages.unchecked}`);

  return new Set([...slips, ...unchecked]);
}
