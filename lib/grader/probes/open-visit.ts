import type { Step, Variable, Visit } from "../../contract/inspection";
import { isSameValue, type Value } from "../../contract/value";
import { readProperty, unreadGetter, unreadProxy } from "./reflect";
import { takeSnapshot } from "./snapshot";

/** The way to a variable, or to a property of one. instrument.ts writes these. */
export interface Reader {
  readonly root: string;
  readonly read: () => unknown;
  readonly keys: readonly string[];
  readonly isUsed: boolean;
}

/** A probe reports the course of a visit to this. Each method returns the value that it is given. */
export interface OpenVisit {
  step<T>(kind: Step["kind"], line: number, value: T): T;
  /** Records the last step, and leaves. */
  end<T>(kind: Step["kind"], line: number, value: T): T;
  leave(): void;
}

export type VisitValues = Pick<Visit, "variables" | "steps" | "isFinished">;

/** A visit keeps this many steps. */
export const maxSteps = 14;
/** The limit on a value's entries. A pod has about 60. */
const room = 600;

export const skippedVisit: OpenVisit = {
  step: (_kind, _line, value) => value,
  end: (_kind, _line, value) => value,
  leave() {},
};

/** Reads the variables now, and again when the visit ends. Calls `report` both times. */
export function openVisit(
  readers: readonly Reader[],
  report: (values: VisitValues) => void,
): OpenVisit {
  const steps: Step[] = [];
  const opened = readers.map((reader) => {
    const { name, value } = readPath(reader);
    return { reader, variable: { name, isUsed: reader.isUsed, before: value } };
  });
  report({ variables: opened.map(({ variable }) => variable), steps, isFinished: false });
  return {
    step(kind, line, value) {
      if (steps.length === maxSteps) return value;
      const shown = kind === "decides" ? Boolean(value) : value;
      steps.push({ kind, line, value: takeSnapshot(shown, room) });
      return value;
    },
    end(kind, line, value) {
      this.step(kind, line, value);
      this.leave();
      return value;
    },
    leave() {
      const variables = opened.map(({ reader, variable }) => addChange(variable, reader));
      report({ variables, steps, isFinished: true });
    },
  };
}

function addChange(variable: Variable, reader: Reader): Variable {
  if (!variable.isUsed) return variable;
  const { name, value } = readPath(reader);
  return isSameValue(variable.before, value) ? variable : { ...variable, name, after: value };
}

/** Follows a path as far as it leads. If `a.b` is undefined, that says more than `a.b.c` would. */
function readPath({ root, read, keys }: Reader): { name: string; value?: Value } {
  let name = root;
  try {
    let value = read();
    for (const key of keys) {
      if (value === undefined || value === null) break;
      if (value === unreadGetter || value === unreadProxy) break;
      name += `.${key}`;
      // A private field would be part of the root.
      value = key.startsWith("#") ? unreadGetter : readProperty(value, key);
    }
    return { name, value: takeSnapshot(value, room) };
  } catch {
    // The variable is not initialized yet, or `super()` has not been called.
    return { name };
  }
}
