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

type Method = (to: ConsoleTarget, ...values: unknown[]) => void;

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
    return values.length > 0 ? converted(kind, print(values.shift() as T)) : placeholder;
  });
}

function converted(kind: string, text: string): string {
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

const line =
  (level: LogLine["level"], ...prefix: string[]): Method =>
  (to, ...values) =>
    to.write(level, [...prefix, ...values]);

const labeled =
  (method: (to: ConsoleTarget, label: string, values: unknown[]) => void): Method =>
  (to, label = "default", ...values) =>
    method(to, printInline(label), values);

const group: Method = (to, ...values) => {
  if (values.length > 0) to.write("log", values);
  to.state.depth++;
};

const timeLog = labeled((to, label, values) => {
  const start = to.state.timers.get(label);
  if (start === undefined) to.write("warn", [`Timer "${label}" does not exist`]);
  else to.write("log", [`${label}: ${to.now - start} ms`, ...values]);
});

/** Logs a line for each row, because the log has no columns. */
const table: Method = (to, data, columns) => {
  const rows = typeof data === "object" && data !== null ? Object.entries(data) : [];
  if (rows.length === 0) to.write("log", [data]);
  for (const [index, row] of rows) {
    const cells: unknown =
      Array.isArray(columns) && Object(row) === row
        ? Object.fromEntries(Object.entries(row as object).filter(([key]) => columns.includes(key)))
        : row;
    to.write("log", ["%s:", index, cells]);
  }
};

const methods: Readonly<Record<string, Method>> = {
  log: line("log"),
  debug: line("log"),
  info: line("info"),
  warn: line("warn"),
  error: line("error"),
  trace: line("log", "Trace:"),
  dirxml: line("log"),
  dir: (to, value) => to.write("log", [value]),
  table,
  assert(to, condition, ...values) {
    if (!condition)
      to.write("error", [`Assertion failed${values.length > 0 ? `: ${formatLine(values)}` : ""}`]);
  },
  group,
  groupCollapsed: group,
  groupEnd: ({ state }) => void (state.depth = Math.max(0, state.depth - 1)),
  clear: ({ state }) => void (state.depth = 0),
  count: labeled((to, label) => {
    const count = (to.state.counts.get(label) ?? 0) + 1;
    to.state.counts.set(label, count);
    to.write("log", [`${label}: ${count}`]);
  }),
  countReset: labeled(({ state }, label) => state.counts.delete(label)),
  time: labeled((to, label) => {
    if (to.state.timers.has(label)) to.write("warn", [`Timer "${label}" already exists`]);
    else to.state.timers.set(label, to.now);
  }),
  timeLog,
  timeEnd: labeled((to, label) => {
    timeLog(to, label);
    to.state.timers.delete(label);
  }),
};

/** Installs the realm's `console`. It does nothing while there is no target. */
export function installConsole(
  realm: typeof globalThis,
  target: () => ConsoleTarget | undefined,
): void {
  const console: Record<string, unknown> = {};
  for (const [name, method] of Object.entries(methods))
    console[name] = (...values: unknown[]): void => {
      const to = target();
      if (to) method(to, ...values.slice(0, 20));
    };
  redefine(realm, { console });
}
