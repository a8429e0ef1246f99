/** The commands that change the shell itself. */
import { separatorPattern, separatorsOf } from "./expansion";
import { inputOf } from "./input";
import { Jump } from "./jump";
import { applyFormat } from "./printf";
import { CommandError, linesOf, NotSimulated, numberOf, parseOptions, type Call } from "./process";
import { contentOf } from "./redirection";
import { fewEnough, type ShellState } from "./state";

export interface Running {
  readonly state: ShellState;
  /** How many loops are around the command. */
  readonly loops: number;
  /** The names of all commands, sorted. */
  readonly names: () => readonly string[];
  /** Runs a text in this shell. */
  source(text: string): Promise<number>;
  calculate(expression: string): bigint;
}

type Builtin = (call: Call, shell: Running) => number | void | Promise<number | void>;

const optionNames: Readonly<Record<string, string>> = {
  e: "errexit",
  u: "nounset",
  x: "xtrace",
  a: "allexport",
};

/** Applies the options of `set` or `sh`, and returns the other arguments. */
export function setOptions(
  args: readonly string[],
  { options }: ShellState,
  ignored = "",
): string[] {
  const rest = [...args];
  while (/^[-+]./.test(rest[0] ?? "")) {
    const word = rest.shift()!;
    if (word === "--") break;
    for (const letter of word[1] === "-" ? "" : word.slice(1)) {
      const name = letter === "o" ? (rest.shift() ?? "") : (optionNames[letter] ?? "");
      if (ignored.includes(letter)) continue;
      if (![...Object.values(optionNames), "pipefail"].includes(name))
        throw new NotSimulated(`option -${letter} ${name}`.trim());
      if (word[0] === "-") options.add(name);
      else options.delete(name);
    }
  }
  return rest;
}

function requireIdentifier(name: string): string {
  if (!/^[A-Za-z_]\w*$/.test(name)) throw new CommandError(`'${name}': not a valid identifier`);
  return name;
}

const pairOf = (arg: string) =>
  /^([^=]*)(?:=(.*))?$/s.exec(arg)!.slice(1) as [string, string | undefined];
export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

const declarationCommand =
  (kind: "export" | "local" | "declare"): Builtin =>
  ({ args, stdout }, { state }) => {
    const { options, operands } = parseOptions(args, kind === "export" ? "" : "x");
    const scope = kind === "export" ? undefined : state.scopes.at(-1);
    if (kind === "local" && !scope) throw new CommandError("can only be used in a function");
    if (operands.length === 0)
      for (const [name, value] of state.env) stdout(`declare -x ${name}="${value}"\n`);
    for (const [name, value] of operands.map(pairOf)) {
      if (scope && !scope.has(requireIdentifier(name))) {
        scope.set(name, state.values.get(name));
        state.values.delete(name);
      }
      if (value !== undefined) state.set(requireIdentifier(name), value);
      if (kind === "export" || options.has("x")) state.exported.add(requireIdentifier(name));
    }
  };

async function read(call: Call, { state }: Running): Promise<number> {
  const { options, operands } = parseOptions(call.args, "r a= p=");
  const line = await call.readLine();
  let rest = (line ?? "").replace(/\n$/, "");
  if (!options.has("r") && rest.includes("\\")) {
    if (/\\( |$)/.test(rest)) throw new NotSimulated("a backslash before a blank without -r");
    rest = rest.replace(/\\([^])/g, "$1");
  }
  const separators = call.env.get("IFS") ?? separatorsOf(state);
  const [array] = options.get("a") ?? [];
  if (operands.length === 0 && !array) state.set("REPLY", rest);
  // Fields are at the even indexes, and what separates them at the odd ones.
  const pieces = rest.split(separatorPattern(separators));
  if (pieces[0] === "" && pieces[1]?.trim() === "") pieces.splice(0, 2);
  if (
    pieces.at(-1) === "" &&
    (array || pieces.at(-2)?.trim() === "" || pieces.length === 2 * operands.length + 1)
  )
    pieces.splice(-2);
  if (array)
    state.values.set(requireIdentifier(array), fewEnough(pieces.filter((_, i) => i % 2 === 0)));
  for (const [i, name] of operands.entries()) {
    state.set(
      requireIdentifier(name),
      pieces.slice(2 * i, i === operands.length - 1 ? undefined : 2 * i + 1).join(""),
    );
  }
  return line?.endsWith("\n") ? 0 : 1;
}

async function mapfile(call: Call, { state }: Running): Promise<void> {
  const { options, operands } = parseOptions(call.args, "t");
  const lines = fewEnough(linesOf(await inputOf(call, [])));
  state.values.set(
    requireIdentifier(operands[0] ?? "MAPFILE"),
    options.has("t") ? lines.map((line) => line.replace(/\n$/, "")) : lines,
  );
}

function alias({ args, stdout }: Call, { state: { aliases } }: Running): void {
  for (const [name, value] of (args.length > 0 ? args : [...aliases.keys()].sort()).map(pairOf)) {
    if (value !== undefined) aliases.set(name, value);
    else if (aliases.has(name)) stdout(`alias ${name}=${quoted(aliases.get(name)!)}\n`);
    else throw new CommandError(`${name}: not found`);
  }
}

async function source(call: Call, shell: Running): Promise<number> {
  const [name = "", ...args] = call.args;
  const { parameters } = shell.state;
  if (args.length > 0) shell.state.parameters = [parameters[0]!, ...args];
  try {
    return await shell.source(contentOf(call, name));
  } catch (error) {
    if (error instanceof Jump && error.message === "return") return error.exitCode;
    throw error;
  } finally {
    if (args.length > 0) shell.state.parameters = parameters;
  }
}

/** `which`, `type` and `command -v`. */
const lookupCommand =
  (describe: (name: string, place: string) => string): Builtin =>
  ({ args, stdout }, { state, names }) => {
    const { operands } = parseOptions(args, "v");
    const found = operands.filter(
      (name) => state.aliases.has(name) || state.functions.has(name) || names().includes(name),
    );
    for (const name of found) {
      const value = state.aliases.get(name);
      stdout(
        `${describe(name, value ? `aliased to \`${value}'` : state.functions.has(name) ? "a function" : `/bin/${name}`)}\n`,
      );
    }
    return found.length === operands.length ? 0 : 1;
  };
const which = lookupCommand((_name, place) => place);

const exitCommand =
  (kind: string): Builtin =>
  ({ args: [code] }, { state }) => {
    throw new Jump(kind, code === undefined ? state.status : numberOf(code) & 255);
  };
const loopControlCommand =
  (kind: string): Builtin =>
  ({ args: [levels = "1"] }, { loops }) => {
    if (loops > 0) throw new Jump(kind, 0, Math.min(loops, numberOf(levels)));
  };

export const builtinCommands: ReadonlyMap<string, Builtin> = new Map(
  Object.entries<Builtin>({
    exit: exitCommand("exit"),
    return: exitCommand("return"),
    break: loopControlCommand("break"),
    continue: loopControlCommand("continue"),
    cd({ args: [name], files, path, terminal }, { state }) {
      const directory = path(
        name === "-"
          ? (state.get("OLDPWD") ?? ".")
          : (name ?? (terminal && state.get("HOME")) ?? "/"),
      );
      if (!files.list(directory)) throw new CommandError(`can't cd to ${name}`, terminal ? 1 : 2);
      state.set("OLDPWD", state.directory || "/");
      state.directory = directory;
    },
    export: declarationCommand("export"),
    local: declarationCommand("local"),
    declare: declarationCommand("declare"),
    unset({ args }, { state }) {
      const { options, operands } = parseOptions(args, "f v");
      for (const name of operands) {
        if (options.has("f") || !state.values.delete(requireIdentifier(name)))
          state.functions.delete(name);
        else state.exported.delete(name);
      }
    },
    set({ args, stdout }, { state }) {
      if (args.length === 0)
        for (const [name, [value = ""]] of state.values) stdout(`${name}=${quoted(value)}\n`);
      const rest = setOptions(args, state);
      if (rest.length > 0 || args.includes("--"))
        state.parameters = [state.parameters[0]!, ...rest];
    },
    shift({ args: [count = "1"] }, { state }) {
      const [name = "", ...rest] = state.parameters;
      if (numberOf(count) > rest.length) return 1;
      state.parameters = [name, ...rest.slice(numberOf(count))];
      return 0;
    },
    async exec({ args, run }) {
      if (args.length === 0) throw new NotSimulated("exec without a command");
      throw new Jump("exit", await run(args));
    },
    eval: ({ args }, shell) => shell.source(args.join(" ")),
    source,
    ".": source,
    let: ({ args }, { calculate }) => (args.map(calculate).at(-1) ? 0 : 1),
    read,
    mapfile,
    readarray: mapfile,
    printf({ args, stdout, spend }, { state }) {
      const target = args[0] === "-v" ? requireIdentifier(args[1] ?? "") : undefined;
      const [format, ...values] = args.slice(target ? 2 : args[0] === "--" ? 1 : 0);
      if (format === undefined) throw new CommandError("usage: printf FORMAT [ARGUMENT]...", 2);
      const text = applyFormat(format, values, spend);
      if (target) state.set(target, text);
      else stdout(text);
    },
    alias,
    unalias: ({ args }, { state }) => (args.every((name) => state.aliases.delete(name)) ? 0 : 1),
    history({ args, stdout }, { state: { history } }) {
      const { options, operands } = parseOptions(args, "c");
      if (options.has("c")) history.length = 0;
      const lines = history.map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`);
      stdout(lines.slice(operands[0] ? -numberOf(operands[0]) : 0).join(""));
    },
    which,
    type: lookupCommand((name, place) => `${name} is ${place}`),
    command: (call, shell) => (call.args[0] === "-v" ? which(call, shell) : call.run(call.args)),
    help: ({ stdout }, { names }) =>
      stdout(`This container is simulated. It has: ${names().join(" ")}\n`),
  }),
);
