import { eachLine, inputOf } from "../../input";
import { CommandError, NotSimulated, numberOf, parseOptions, type Call } from "../../process";
import { builtinsFor } from "./builtins";
import { Compiler, type Dialect } from "./compiler";
import { bindVariable, spellingOf, type Context, type Scope } from "./filters";
import type { Spelling } from "./spellings";
import { fromJson, isTruthy, JqError, JsonReader, toJson, type Json } from "./values";

/** Compiles a program, and returns a function that runs it on one input. */
export function compile(
  call: Call,
  source: string,
  variables: ReadonlyMap<string, Json>,
  next: Context["next"],
  dialect: Dialect = "jq",
): (input: Json, emit: (value: Json, spelling: Spelling) => void, spelling?: Spelling) => void {
  const context: Context = {
    spend: call.spend,
    depth: 0,
    now: () => call.clock.now(),
    env: new Map(call.env),
    next,
  };
  call.spend(source.length * 5);
  const filter = new Compiler(
    source,
    [...variables.keys()],
    builtinsFor(context),
    dialect,
  ).compile();
  const scope = [...variables].reduce(
    (outer: Scope, [name, value]) => bindVariable(outer, { name, value }),
    { context },
  );
  return (input, emit, spelling) => {
    context.depth = 0;
    filter(input, spelling, scope, (value, at) => emit(value, spellingOf(at)));
  };
}

async function run(call: Call): Promise<number> {
  const { spend } = call;
  const args = [...call.args];
  const variables = new Map<string, Json>();

  for (
    let at;
    (at = args.findIndex((arg) => /^--(arg|argjson|slurpfile|rawfile)$/.test(arg))) >= 0;
  ) {
    const [option = "", name, given] = args.splice(at, 3);
    if (given === undefined) throw new CommandError(`${option} takes a name and a value`, 2);
    const text = option.endsWith("file") ? await inputOf(call, [given], 2) : given;
    if (option === "--argjson" && fromJson(text, spend).length !== 1)
      throw new CommandError("invalid JSON text passed to --argjson", 2);
    variables.set(
      `$${name}`,
      option === "--slurpfile"
        ? fromJson(text, spend)
        : option === "--argjson"
          ? (fromJson(text, spend)[0] ?? null)
          : text,
    );
  }

  const { options, operands } = parseOptions(
    args,
    "r|raw-output j|join-output c|compact-output n|null-input s|slurp R|raw-input e|exit-status S|sort-keys tab indent= M|monochrome-output unbuffered",
  );
  if (options.get("indent")?.[0] === "0") throw new NotSimulated("--indent 0 (use -c)");
  const [source = ".", ...names] = operands;

  const queuedInputs: Json[] = [];
  let nextInput = 0;
  const apply = compile(call, source, variables, () => queuedInputs[nextInput++]);

  const indent = options.has("c")
    ? ""
    : options.has("tab")
      ? "\t"
      : " ".repeat(Math.max(0, Math.min(7, numberOf(options.get("indent")?.[0] ?? "2"))));
  let hasFailed = false;
  let lastOutput = undefined as Json | undefined;

  function print(value: Json): void {
    const isRaw = typeof value === "string" && (options.has("r") || options.has("j"));
    const text = isRaw ? value : toJson(value, spend, indent, options.has("S"));
    spend(10 + text.length / 50);
    call.stdout(options.has("j") ? text : `${text}\n`);
    lastOutput = value;
  }

  function process(input: Json): void {
    try {
      hasFailed = false;
      apply(input, print);
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      call.stderr(`jq: error: ${error.message}\n`);
      hasFailed = true;
    }
  }

  // Values are processed as they arrive, so that jq can follow a watch, unless the program may ask for later ones.
  const asksForInputs = /(?<![\w.$"])inputs?\b/.test(source);
  const onValue =
    asksForInputs || options.has("s") ? (value: Json) => void queuedInputs.push(value) : process;
  const reader = new JsonReader();

  if (options.has("R") && options.has("s")) {
    queuedInputs.push(await inputOf(call, names, 2));
  } else if (asksForInputs || !options.has("n")) {
    await eachLine(
      call,
      names,
      (line) => (options.has("R") ? onValue(line) : reader.read(line, onValue, spend)),
      2,
    );
  }
  reader.end();

  if (reader.rewrittenNumber) {
    call.stderr(
      `jq: keeping the digits of ${reader.rewrittenNumber} is not simulated, so it is read as ${Number(reader.rewrittenNumber)}\n`,
      true,
    );
  }
  if (options.has("s") && !options.has("R")) queuedInputs.push(queuedInputs.splice(0));
  if (options.has("n")) process(null);
  else while (nextInput < queuedInputs.length) process(queuedInputs[nextInput++]!);

  // jq exits with 5 after an error. With `-e`, it exits with 4 if there was no output, and with 1 if the
  // last was false or null.
  return hasFailed
    ? 5
    : !options.has("e")
      ? 0
      : lastOutput === undefined
        ? 4
        : isTruthy(lastOutput)
          ? 0
          : 1;
}

export const jq = (call: Call): Promise<number> =>
  run(call).catch((error: unknown) => {
    throw error instanceof JqError ? new CommandError(error.message, 5) : error;
  });
