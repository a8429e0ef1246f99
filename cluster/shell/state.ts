import type { Script } from "./parser";
import { CommandError, limited } from "./process";

/** A variable is an array. Without an index, its first item is meant. */
export type Value = readonly string[];

/** The most items in an array, and the most arguments of a command. */
const maxItems = 20_000;

export function fewEnough<T extends { readonly length: number }>(items: T): T {
  if (items.length > maxItems) throw new CommandError(`more than ${maxItems} words`);
  return items;
}

/** The state that a shell keeps between commands. */
export class ShellState {
  values = new Map<string, Value>();
  exported = new Set<string>();
  /** `$0`, `$1` and so on. */
  parameters: readonly string[] = ["sh"];
  functions = new Map<string, Script>();
  aliases = new Map<string, string>();
  /** The long names of the options of `set`, such as `errexit`. */
  options = new Set<string>();
  /** For each function that is running, the values that its `local` variables hide. */
  scopes: Map<string, Value | undefined>[] = [];
  history: string[] = [];
  status = 0;
  /** `$!` */
  lastJobPid: number | undefined;
  directory: string;

  constructor(env: ReadonlyMap<string, string>, directory: string) {
    this.directory = directory;
    for (const [name, value] of env) {
      this.values.set(name, [value]);
      this.exported.add(name);
    }
  }

  get env(): Map<string, string> {
    const env = new Map<string, string>();
    for (const name of this.exported) {
      const value = this.get(name);
      if (value !== undefined) env.set(name, value);
    }
    return env;
  }

  get(name: string): string | undefined {
    return this.values.get(name)?.[0];
  }

  set(name: string, value: string, index = 0): void {
    const items = [...(this.values.get(name) ?? [])];
    if (index < 0 || index > items.length)
      throw new CommandError(`${name}[${index}]: an array with gaps is not simulated`, 2);
    items[index] = limited(value);
    this.values.set(name, fewEnough(items));
  }

  restore(hidden: ReadonlyMap<string, Value | undefined>): void {
    for (const [name, value] of hidden) {
      if (value) this.values.set(name, value);
      else this.values.delete(name);
    }
  }

  /** The state of a subshell, whose changes don't reach this one. */
  copy(): ShellState {
    return Object.assign(new ShellState(new Map(), this.directory), {
      values: new Map(this.values),
      exported: new Set(this.exported),
      functions: new Map(this.functions),
      aliases: new Map(this.aliases),
      options: new Set(this.options),
      scopes: this.scopes.map(() => new Map()),
      parameters: this.parameters,
      history: this.history,
      status: this.status,
      lastJobPid: this.lastJobPid,
    });
  }
}
