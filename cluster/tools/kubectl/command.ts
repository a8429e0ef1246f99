import type { KubernetesObject, Random, RoundTripper } from "@reconcile/api";
import type { Reply } from "@/cluster/basics/protocols/client";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { Text } from "@/lib/contract/text";
import type { Api } from "./api";
import type { Keyboard } from "./keyboard";

/** A text that `kubectl edit` shows in the page's editor. */
export interface EditorText {
  readonly name: string;
  readonly text: string;
  /** Why the last attempt to save it failed. */
  readonly problem: string | undefined;
}

/** A row of one of the server's tables, with the columns that were printed. */
export interface PrintedRow {
  /** As in `deployment.apps`. */
  readonly kind: string;
  readonly namespace: string;
  readonly columns: readonly {
    readonly name: string;
    readonly cell: string;
    readonly isName: boolean;
    readonly isWide: boolean;
  }[];
}

/** The data behind a piece of output. `text` is that output, if it is about nothing else. */
export type Printed =
  | { readonly object: KubernetesObject; readonly text?: string }
  | { readonly row: PrintedRow; readonly text: string };

/** What a command can reach. After Ctrl+C, `roundTrip` and `sleep` reject, and open streams end. */
export interface Environment {
  readonly roundTrip: RoundTripper;
  readonly files: ReadonlyMap<string, string>;
  /** The names in a directory. Undefined for any other path. */
  readonly listDirectory?: ((path: string) => readonly string[] | undefined) | undefined;
  /** Writes a file in /tmp. Without a text, it removes the file. */
  readonly setTemporaryFile?: (path: string, text: string | undefined) => void;
  /** Lists objects without a request, by a path such as `apps/replicasets/default`, for `describeReadsStorage`. */
  readonly listStored?: <T extends KubernetesObject>(path: string) => T[];
  readonly oldBehaviors: OldBehaviors;
  readonly locale: keyof Text;
  /** The part of a kubeconfig that `kubectl config` can change. */
  readonly kubeconfig: { namespace: string };
  /** The output of the previous command in a pipeline. */
  readonly stdin: string | undefined;
  /** Resolves to the saved text, or to undefined if the person cancels. Only the page has an editor. */
  readonly openEditor: ((draft: EditorText) => Promise<string | undefined>) | undefined;
  /** Undefined unless standard input is the terminal, and a person can type there. */
  readonly keyboard: Keyboard | undefined;
  readonly random: Random;
  /** Answers the terminal's requests to a port of localhost until the command ends. Returns false if the port is in use. */
  listen(port: number, answer: (path: string) => Promise<Reply>): boolean;
  /** Reports a change to the cluster that is no write to the API server, which `roundTrip` sees for itself. */
  readonly noteChange: () => void;
  /** `get` and `describe` call it before they print, so that an exam recognizes a fact in any format. */
  readonly onPrinted?: ((printed: Printed) => void) | undefined;
  /** Counts computation as the shell's commands do. It throws when the command has done too much. */
  readonly spend: (units: number) => void;
  /** The cluster bundle's copy, whose library is compiled to run without a clock. */
  readonly unifiedDiff: (first: string, second: string) => string;
  write(text: string): void;
  /** Prints a line to standard error, which pipes and `>` leave on the screen. */
  warn(line: string): void;
  sleep(ms: number): Promise<void>;
  now(): number;
}

export interface Flags {
  flag(name: string): string | undefined;
  /** Every value of a flag that may be repeated. */
  flags(name: string): readonly string[];
  /** Like `flags`, but commas also separate values. */
  list(name: string): string[];
  has(name: string): boolean;
}

export interface Invocation extends Environment, Flags {
  readonly api: Api;
  readonly args: readonly string[];
  /** What follows `--`. */
  readonly rest: readonly string[];
  /** "" with --all-namespaces. */
  readonly namespace: string;
  print(line: string): void;
}

export function flagsFrom(flags: Flags["flags"]): Flags {
  const flag = (name: string) => flags(name).at(-1);
  return {
    flag,
    flags,
    list: (name) => flags(name).flatMap((one) => one.split(",")),
    has: (name) => (flag(name) ?? "false") !== "false",
  };
}

/** The same invocation with some flags set or removed. */
export const withFlags = (
  call: Invocation,
  changes: Readonly<Record<string, string | undefined>>,
): Invocation => ({
  ...call,
  ...flagsFrom((name) => (name in changes ? [changes[name] ?? []].flat() : call.flags(name))),
});

export interface Command {
  readonly summary: Text;
  readonly usage: string;
  /** Separated by spaces. `output|o=` is `--output` or `-o` with a value. */
  readonly flags: string;
  /** The values of flags that are left out. The field manager is `kubectl-COMMAND` unless it is listed here. */
  readonly defaults?: Readonly<Record<string, string | undefined>>;
  run(call: Invocation): void | Promise<void>;
}

/** By name, which may be several words: `rollout undo`. */
export type Commands = Readonly<Record<string, Command>>;

export function requireFlag({ flag }: Invocation, name: string): string {
  const value = flag(name);
  if (value === undefined) throw new Error(`required flag(s) "${name}" not set`);
  return value;
}

/** The meaning of a flag's value. The first choice is the default. */
export function parseChoiceFlag(
  { flag }: Invocation,
  name: string,
  choices: ReadonlyMap<string, string>,
): string {
  const names = [...choices.keys()];
  const found = choices.get(flag(name) ?? names[0] ?? "");
  if (!found) throw new Error(`--${name} must be one of [${names.join(" ")}], not "${flag(name)}"`);
  return found;
}

export function integer(text: string): number {
  if (!/^-?\d{1,10}$/.test(text)) throw new Error(`invalid argument "${text}": not an integer`);
  return Number(text);
}

/** `["a=1", "b=2"]` as a map. */
export function keyValues(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const at = pair.indexOf("=");
      if (at < 1) throw new Error(`invalid argument "${pair}", expected key=value`);
      return [pair.slice(0, at), pair.slice(at + 1)];
    }),
  );
}
