import type { Step, Variable, Visit } from "../../contract/inspection";
import { isSameValue, type Value } from "../../contract/value";
import { readProperty, unreadGetter, unreadProxy } from "./reflect";
import { takeSnapshot } from "./snapshot";

/** Describes how to read a variable, or a property of one. instrument.ts writes these. */
export interface Reader {
  readonly root: string;
  readonly read: () => unknown;
  readonly keys: readonly string[];
  readonly isUsed: boolean;
}

/** A probe reports a visit's steps to this. Each method returns the value that it is given. */
export interface OpenVisit {
  step<T>(kind: Step["kind"], line: number, value: T): T;
  /** Reports the value that the code itself has read for the reader with this index. */
  read<T>(index: number, value: T): T;
  /** Records the last step, and leaves. */
  end<T>(kind: Step["kind"], line: number, value: T): T;
  leave(): void;
}

export type VisitValues = Pick<Visit, "variables" | "steps" | "isFinished">;

/** A visit keeps this many steps. */
export const maxSteps = 14;
/** The limit on a value's entries. A pod has about 60. */
const maxEntries = 600;

export const skippedVisit: OpenVisit = {
  step: (_kind, _line, value) => value,
  end: (_kind, _line, value) => value,
  read: (_index, value) => value,
  leave() {},
};

/** Reads the variables now, and again when the visit ends. Calls `report` both times. */
export function openVisit(
  readers: readonly Reader[],
  report: (values: VisitValues) => void,
): OpenVisit {
  const steps: Step[] = [];
  const readings = readers.map(readPath);
  const variables = readings.map(({ name, value }, index): Variable => ({
    name,
    isUsed: readers[index]!.isUsed,
    before: value,
  }));
  const unread = new Set(readings.filter(({ needsCode }) => needsCode));
  report({ variables, steps, isFinished: false });
  return {
    read(index, value) {
      const reading = readings[index];
      if (reading && unread.delete(reading)) {
        variables[index] = {
          name: reading.name,
          isUsed: true,
          before: takeSnapshot(value, maxEntries),
        };
      }
      return value;
    },
    step(kind, line, value) {
      if (steps.length === maxSteps) return value;
      const shown = kind === "decides" ? Boolean(value) : value;
      steps.push({ kind, line, value: takeSnapshot(shown, maxEntries) });
      return value;
    },
    end(kind, line, value) {
      this.step(kind, line, value);
      this.leave();
      return value;
    },
    leave() {
      const changed = variables.map((variable, index) => addChange(variable, readers[index]!));
      report({ variables: changed, steps, isFinished: true });
    },
  };
}

function addChange(variable: Variable, reader: Reader): Variable {
  if (!variable.isUsed) return variable;
  const { name, value, needsCode } = readPath(reader);
  // If the line has cut the path short, the value is not that of the same property.
  if (needsCode || name.length < variable.name.length) return variable;
  return isSameValue(variable.before, value) ? variable : { ...variable, name, after: value };
}

interface Reading {
  readonly name: string;
  readonly value?: Value;
  /** Whether the path leads through a getter or a proxy's trap. */
  readonly needsCode?: boolean;
}

function isUnread(value: unknown): boolean {
  return value === unreadGetter || value === unreadProxy;
}

/** Follows a path as far as it leads. If `a.b` is undefined, that says more than `a.b.c` would. */
function readPath({ root, read, keys }: Reader): Reading {
  let name = root;
  try {
    let value = read();
    for (const key of keys) {
      if (value === undefined || value === null) break;
      name += `.${key}`;
      if (isUnread(value)) continue;
      // A private field would be part of the root.
      value = key.startsWith("#") ? unreadGetter : readProperty(value, key);
    }
    return { name, value: takeSnapshot(value, maxEntries), needsCode: isUnread(value) };
  } catch {
    // The variable is not initialized yet, or `super()` has not been called.
    return { name };
  }
}
