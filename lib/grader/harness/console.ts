import type { LogLine } from "../../contract/report";
import { exceptionOf } from "./exceptions";
import { printInline } from "./print";
import { redefine } from "./redefine";

/** The console's counters, timers and groups. Each test has its own. */
export class ConsoleState {
  readonly counts = new Map<string, number>();
  /** The virtual time at which each timer started. */
  readonly timers = new Map<string, number>();
  /** The number of open groups. */
  depth = 0;
}

/** Where the console's output goes. */
export interface ConsoleTarget {
  readonly state: ConsoleState;
  /** The virtual time in ms. */
  readonly now: number;
  write(level: LogLine["level"], values: readonly unknown[]): void;
}

/** The requests of a pod's container are five levels deep, and the pod may be in a list. */
const loggedDepth = 8;

type Method = (output: ConsoleTarget, ...values: unknown[]) => void;

/** The text of one call. A first string may have the standard's placeholders, such as `%s`. */
export function formatLine(values: readonly unknown[], depth = 0): string {
  const rest = values.slice(0, 20);
  const [first] = rest;
  if (typeof first === "string" && rest.length > 1 && first.includes("%")) {
    rest.shift();
    const filled = fillPlaceholders(printInline(first), rest, printValue);
    rest.unshift(filled);
  }
  return "  ".repeat(Math.min(depth, 20)) + rest.map(printValue).join(" ");
}

/** Fills a text's placeholders, and removes the values that it has used from the list. */
export function fillPlaceholders<T>(
  text: string,
  values: T[],
  print: (value: T) => string,
): string {
  return text.replace(/%([sdifoOc%])/g, (placeholder, kind: string) => {
    if (kind === "%") return kind;
    return values.length > 0 ? convertPlaceholder(kind, print(values.shift() as T)) : placeholder;
  });
}

function convertPlaceholder(kind: string, text: string): string {
  if (kind === "d" || kind === "i") return String(parseInt(text, 10));
  return kind === "f" ? String(parseFloat(text)) : kind === "c" ? "" : text;
}

function printValue(value: unknown): string {
  try {
    if (value instanceof Error) return `[${exceptionOf(value, new Map()).thrown}]`;
  } catch {
    // `instanceof` may throw for a proxy.
  }
  return printInline(value, loggedDepth);
}

const createLogMethod =
  (level: LogLine["level"], ...prefix: string[]): Method =>
  (output, ...values) =>
    output.write(level, [...prefix, ...values]);

const withLabel =
  (method: (output: ConsoleTarget, label: string, values: unknown[]) => void): Method =>
  (output, label = "default", ...values) =>
    method(output, printInline(label), values);

const group: Method = (output, ...values) => {
  if (values.length > 0) output.write("log", values);
  output.state.depth++;
};

const timeLog = withLabel((output, label, values) => {
  const start = output.state.timers.get(label);
  if (start === undefined) output.write("warn", [`Timer "${label}" does not exist`]);
  else output.write("log", [`${label}: ${output.now - start} ms`, ...values]);
});

/** Logs a line for each row, because the log has no columns. */
const table: Method = (output, data, columns) => {
  const rows = typeof data === "object" && data !== null ? Object.entries(data) : [];
  if (rows.length === 0) output.write("log", [data]);
  for (const [index, row] of rows) {
    const cells: unknown =
      Array.isArray(columns) && Object(row) === row
        ? Object.fromEntries(Object.entries(row as object).filter(([key]) => columns.includes(key)))
        : row;
    output.write("log", ["%s:", index, cells]);
  }
};

const methods: Readonly<Record<string, Method>> = {
  log: createLogMethod("log"),
  debug: createLogMethod("log"),
  info: createLogMethod("info"),
  warn: createLogMethod("warn"),
  error: createLogMethod("error"),
  trace: createLogMethod("log", "Trace:"),
  dirxml: createLogMethod("log"),
  dir: (output, value) => output.write("log", [value]),
  table,
  assert(output, condition, ...values) {
    if (!condition) {
      output.write("error", [
        `Assertion failed${values.length > 0 ? `: ${formatLine(values)}` : ""}`,
      ]);
    }
  },
  group,
  groupCollapsed: group,
  groupEnd: ({ state }) => void (state.depth = Math.max(0, state.depth - 1)),
  clear: ({ state }) => void (state.depth = 0),
  count: withLabel((output, label) => {
    const count = (output.state.counts.get(label) ?? 0) + 1;
    output.state.counts.set(label, count);
    output.write("log", [`${label}: ${count}`]);
  }),
  countReset: withLabel(({ state }, label) => state.counts.delete(label)),
  time: withLabel((output, label) => {
    if (output.state.timers.has(label)) output.write("warn", [`Timer "${label}" already exists`]);
    else output.state.timers.set(label, output.now);
  }),
  timeLog,
  timeEnd: withLabel((output, label) => {
    timeLog(output, label);
    output.state.timers.delete(label);
  }),
};

/** Installs the realm's `console`. It does nothing while there is no target. */
export function installConsole(
  realm: typeof globalThis,
  target: () => ConsoleTarget | undefined,
): void {
  const console: Record<string, unknown> = {};
  for (const [name, method] of Object.entries(methods)) {
    console[name] = (...values: unknown[]): void => {
      const output = target();
      if (output) method(output, ...values.slice(0, 20));
    };
  }
  redefine(realm, { console });
}
