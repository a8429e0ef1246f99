/** `describe`, `it` and the hooks, which record what a test file declares. */
import { formatTitle } from "./titles";

type Callable = (...args: unknown[]) => unknown;

/** Vitest passes a context to a test's function, and Jest passes a `done` callback. */
export type Dialect = "vitest" | "jest";

/** The function of a test or a hook. */
export interface Step {
  readonly body: Callable;
  /** The kind of argument that follows those from the row, if there is one. */
  readonly argument?: "context" | "done";
  /** The arguments from a row of `each`. */
  readonly row?: readonly unknown[];
  readonly timeout?: number;
}

const hookNames = ["beforeAll", "beforeEach", "afterEach", "afterAll"] as const;

/** A block's hooks. Its `cleanups` are the functions that its `beforeAll` hooks have returned. */
export type Scope = Record<(typeof hookNames)[number] | "cleanups", Step[]>;

type Mode = "run" | "skip" | "todo";

export interface CollectedTest extends Step {
  /** The titles of its `describe` blocks, and then its own. */
  readonly titles: readonly string[];
  /** The hooks of the file and of those blocks. */
  readonly scopes: readonly Scope[];
  readonly mode: Mode;
  /** Its stack has the line of the declaration. */
  readonly origin: Error | undefined;
}

interface Declaration extends Step, Pick<CollectedTest, "mode" | "origin"> {
  readonly kind: "describe" | "test";
  readonly title: string;
}

type Parent = Pick<CollectedTest, "titles" | "scopes" | "mode" | "timeout">;

export class Collector {
  /** The block whose body is running. */
  private open: { readonly scope: Scope; readonly declared: Declaration[] } | undefined;
  private readonly recordsOrigins: boolean;

  constructor(recordsOrigins: boolean) {
    this.recordsOrigins = recordsOrigins;
  }

  /** As in Vitest, the body of a `describe` runs after the body that contains it has ended. */
  async collect(
    body: () => unknown,
    parent: Parent = { titles: [], scopes: [], mode: "run" },
  ): Promise<CollectedTest[]> {
    const scope: Scope = {
      beforeAll: [],
      beforeEach: [],
      afterEach: [],
      afterAll: [],
      cleanups: [],
    };
    const declared: Declaration[] = [];
    this.open = { scope, declared };
    await body();
    this.open = undefined;
    const tests: CollectedTest[] = [];
    for (const each of declared) {
      const child: CollectedTest = {
        ...each,
        titles: [...parent.titles, each.title],
        scopes: [...parent.scopes, scope],
        mode: each.mode === "run" ? parent.mode : each.mode,
        timeout: each.timeout ?? parent.timeout,
      };
      const runBlock = () => Reflect.apply(each.body, undefined, each.row ?? []) as unknown;
      if (each.kind === "test" || each.mode === "todo") tests.push(child);
      else tests.push(...(await this.collect(runBlock, child)));
    }
    return tests;
  }

  createApi(dialect: Dialect): Record<string, unknown> {
    const describe = this.createDeclarer("describe", dialect, "run");
    const xdescribe = this.createDeclarer("describe", dialect, "skip");
    const it = this.createDeclarer("test", dialect, "run");
    const xit = this.createDeclarer("test", dialect, "skip");
    const api: Record<string, unknown> = { describe, suite: describe, xdescribe };
    for (const name of hookNames) {
      api[name] = (body: Callable, timeout?: number): void =>
        void this.requireOpen().scope[name].push({
          body,
          timeout,
          argument: chooseArgument(dialect, body),
        });
    }
    return { ...api, it, test: it, xit, xtest: xit };
  }

  private requireOpen(): NonNullable<Collector["open"]> {
    if (!this.open) throw new Error("A test or a hook cannot be declared inside a test.");
    return this.open;
  }

  private createDeclarer(kind: Declaration["kind"], dialect: Dialect, mode: Mode): object {
    const add = (title: string, rest: unknown[], row?: unknown[], isFor = false): void => {
      const body = rest.find((each) => typeof each === "function") as Callable;
      const options = readOptions(rest);
      const isTodo = !body || options.todo;
      this.requireOpen().declared.push({
        kind,
        title,
        body,
        row,
        argument: isFor ? "context" : chooseArgument(dialect, body, row),
        mode: isTodo ? "todo" : options.skip ? "skip" : mode,
        timeout: options.timeout,
        origin: this.recordsOrigins ? new Error() : undefined,
      });
    };
    const declare = (name: unknown, ...rest: unknown[]): void => add(toTitle(name), rest);
    const declareRows =
      (spreads: boolean) =>
      (table: unknown[], ...cells: unknown[]) =>
      (name: unknown, ...rest: unknown[]): void => {
        const rows = "raw" in table ? readTable(String(table[0]), cells) : Array.from(table);
        const isSpread = spreads && rows.every(Array.isArray);
        for (const [index, row] of rows.entries()) {
          const items: unknown[] = Array.isArray(row) ? row : [row];
          add(formatTitle(toTitle(name), items, index), rest, isSpread ? items : [row], !spreads);
        }
      };
    const withMode = (next: Mode): object => this.createDeclarer(kind, dialect, next);
    return Object.defineProperties(declare, {
      each: { value: declareRows(true) },
      for: { value: declareRows(false) },
      skip: { get: () => withMode("skip") },
      todo: { get: () => withMode("todo") },
      skipIf: { value: (condition: unknown) => withMode(condition ? "skip" : mode) },
      runIf: { value: (condition: unknown) => withMode(condition ? mode : "skip") },
      concurrent: { value: declare },
      sequential: { value: declare },
    });
  }
}

function chooseArgument(dialect: Dialect, body?: Callable, row?: unknown[]): Step["argument"] {
  if (dialect === "vitest") return row ? undefined : "context";
  return body && body.length > (row?.length ?? 0) ? "done" : undefined;
}

function readOptions(rest: unknown[]): { timeout?: number; skip?: boolean; todo?: boolean } {
  const options = rest.find((each) => typeof each !== "function") ?? {};
  if (typeof options === "number") return { timeout: options };
  const refused = ["only", "fails", "retry", "repeats"].find((name) => Reflect.get(options, name));
  if (refused) throw new Error(`The option \`${refused}\` is not supported in a lab.`);
  return options;
}

const toTitle = (name: unknown): string => String(typeof name === "function" ? name.name : name);

/** Reads the rows of a table that is written as a tagged template. */
function readTable(heading: string, cells: readonly unknown[]): unknown[] {
  const names = heading.split("|").map((name) => name.trim());
  return Array.from({ length: cells.length / names.length }, (_, row) =>
    Object.fromEntries(names.map((name, column) => [name, cells[row * names.length + column]])),
  );
}
