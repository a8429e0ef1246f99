import { bareTextOf, type SimpleCommand } from "@/lib/contract/command-splitter/syntax";
import { builtinCommands, setOptions } from "./builtins";
import { extendedTest } from "./conditions";
import { Expansion, FatalError } from "./expansion";
import { jobCommands } from "./jobs";
import { continuesAfter, Jump } from "./jump";
import { parseScript, type Script } from "./parser";
import { runPipeline } from "./pipeline";
import { CommandError, limited, linesFrom, type Call, type Host, type Streams } from "./process";
import {
  commandNames,
  commands,
  maxShellDepth,
  programName,
  shellArguments,
  shells,
} from "./programs";
import { readCommands } from "./prompt";
import { contentOf, withRedirects } from "./redirection";
import { ShellProcess, type ProcessOptions } from "./shell-process";
import { fewEnough, ShellState } from "./state";

/** The most function calls, aliases and `eval`s inside one another. */
const maxNesting = 100;

/** The interpreter for one shell process. */
export class Interpreter extends ShellProcess {
  #loops = 0;
  #endlessLoops = 0;
  #nesting = 0;
  /** The aliases that are being expanded, which are not expanded again. */
  readonly #aliases = new Set<string>();

  get #name(): string {
    return this.host.terminal ? "bash" : "sh";
  }

  get #place(): Pick<Call, "files" | "path" | "terminal"> {
    return { ...this.host, path: this.path };
  }

  source(text: string, streams: Streams, isTested = false): Promise<number> {
    return this.reportingErrors(this.#name, streams, () =>
      this.#nested(() => this.#run(this.#parse(text), streams, isTested)),
    );
  }

  #parse(text: string): Script {
    return parseScript(text, this.host.terminal?.jobs !== undefined);
  }

  /** Runs a builtin or a program. */
  async invoke(
    [path = "", ...args]: readonly string[],
    streams: Streams,
    env: Host["env"] = this.state.env,
  ): Promise<number> {
    const { host, state } = this;
    const { terminal } = host;
    terminal?.onCommand();
    await this.step();

    const name = programName(path);
    const spend = this.meter();
    const call: Call = {
      ...host,
      ...streams,
      args,
      env,
      spend,
      path: this.path,
      signals: this.options.signals,
      isRepeated: this.options.isRepeated || this.#endlessLoops > 0,
      sleep: (ms) => this.sleep(ms),
      run: (
        argv,
        {
          env: childEnv = env,
          signals = call.signals,
          isRepeated = call.isRepeated,
          ...changed
        } = {},
      ) => {
        const child = this.#child({
          state: new ShellState(childEnv, state.directory),
          signals,
          isRepeated,
        });
        return child.toEnd(() => child.invoke(argv, { ...streams, ...changed }));
      },
    };

    return this.reportingErrors(name, streams, async () => {
      const command = terminal?.commands.get(name) ?? commands.get(name);
      if (command) return (await command(call)) ?? 0;

      const jobCommand = jobCommands.get(name);
      if (jobCommand && terminal?.jobs) return jobCommand(call, terminal.jobs, state);

      const builtin = builtinCommands.get(name);
      if (builtin) {
        const code = await builtin(call, {
          state,
          loops: this.#loops,
          names: () => [...new Set([...commandNames, ...(terminal?.commands.keys() ?? [])])].sort(),
          source: (text) => this.source(text, streams),
          calculate: (expression) => this.#expansion(streams).calculate(expression),
        });
        return code ?? 0;
      }

      const isScript = path.includes("/") && host.files.read(this.path(path));
      if (shells.includes(name) || isScript) {
        return this.#child({ state: new ShellState(env, state.directory) }).#main(
          isScript ? [path, ...args] : args,
          streams,
        );
      }

      const missing = {
        en: `${path}: command not found. Run "help" for the list.`,
        zh: `没有 ${path} 这个命令。运行 help 查看命令列表。`,
      };
      streams.stderr(
        terminal
          ? `error: ${missing[terminal.locale]}\n`
          : `sh: ${path}: not found. This container is simulated; "help" lists its commands.\n`,
      );
      return 127;
    });
  }

  async #main(args: readonly string[], streams: Streams): Promise<number> {
    const { flags } = shellArguments(args);
    const rest = setOptions(args, this.state, "cils");
    const readsInput = rest.length === 0 || flags.includes("s");
    const source = readsInput
      ? ""
      : flags.includes("c")
        ? rest.shift()!
        : contentOf(this.#place, rest[0]!, 2);
    this.state.parameters = readsInput || rest.length === 0 ? [this.#name, ...rest] : rest;
    const run = (script: Script) => this.#run(script, streams);
    return this.toEnd(() =>
      readsInput ? readCommands(this.options, streams, run) : run(this.#parse(source)),
    );
  }

  /** @param isTested the script is a condition, so its failure doesn't trigger `set -e` */
  async #run(script: Script, streams: Streams, isTested = false): Promise<number> {
    const expansion = this.#expansion(streams);
    let status;
    try {
      status = this.state.status = await this.reportingErrors(this.#name, streams, () =>
        this.#evaluate(script, streams, expansion, isTested),
      );
    } finally {
      expansion.close();
    }
    const triggersErrexit = ["command", "|", "subshell", "[[", "(("].includes(script.type);
    if (script.type === "command") this.state.values.set("PIPESTATUS", [String(status)]);
    if (status !== 0 && this.state.options.has("errexit") && triggersErrexit && !isTested)
      throw new Jump("exit", status);
    return status;
  }

  async #evaluate(
    script: Script,
    streams: Streams,
    expansion: Expansion,
    isTested: boolean,
  ): Promise<number> {
    const { state } = this;
    const { clock } = this.host;
    const run = (inner: Script) => this.#run(inner, streams, isTested);
    const succeeds = async (inner: Script) => (await this.#run(inner, streams, true)) === 0;

    switch (script.type) {
      case "command":
        return this.#command(script, streams, expansion, isTested);
      case "list":
        for (const item of script.items) await run(item);
        return state.status;
      case "&&":
      case "||":
        return (await succeeds(script.left)) === (script.type === "&&")
          ? run(script.right)
          : state.status;
      case "|":
        return runPipeline(script.items, streams, this.options, (item, piped) =>
          this.#subshell(item, piped, isTested, item !== script.items.at(-1)),
        );
      case "&":
        return this.#startJob(script.body, script.source, streams);
      case "!":
        return (await succeeds(script.body)) ? 1 : 0;
      case "subshell":
        return this.#subshell(script.body, streams, isTested);
      case "time": {
        const start = clock.now();
        const status = await run(script.body);
        const seconds = (clock.now() - start) / 1_000;
        streams.stderr(`\nreal\t${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(3)}s\n`, true);
        return status;
      }
      case "redirect":
        return withRedirects(script.redirects, this.#place, expansion, streams, (inner) =>
          this.#run(script.body, inner, isTested),
        );
      case "if":
        if (await succeeds(script.test)) return run(script.body);
        return script.other ? run(script.other) : 0;
      case "case": {
        const text = await expansion.text(script.word);
        for (const { patterns, body } of script.branches) {
          for (const pattern of patterns)
            if ((await expansion.glob(pattern)).matches(text)) return run(body);
        }
        return 0;
      }
      case "function":
        state.functions.set(script.name, script.body);
        return 0;
      case "[[":
        await this.step();
        return extendedTest(script.words, this.#place, expansion, state);
      case "((":
        await this.step();
        return (await expansion.number(script.words[0])) === 0n ? 1 : 0;
      case "for": {
        const values = await expansion.fields(script.words);
        for (const value of values) {
          await this.step();
          state.set(script.name, value);
          if (!(await this.#round(script.body, streams, isTested))) return 0;
        }
        return values.length > 0 ? state.status : 0;
      }
      case "while":
      case "until":
        this.#endlessLoops++;
        try {
          for (let status = 0; ;) {
            const start = clock.now();
            if ((await succeeds(script.test)) !== (script.type === "while")) return status;
            if (!(await this.#round(script.body, streams, isTested))) return 0;
            ({ status } = state);
            if (script.step) await succeeds(script.step);
            const pause = this.options.pace.afterRound(clock.now() - start);
            await (pause === undefined ? this.step() : this.sleep(pause));
          }
        } finally {
          this.#endlessLoops--;
        }
    }
  }

  /** Runs a loop's body once, and returns whether the loop continues. */
  #round(body: Script, streams: Streams, isTested: boolean): Promise<boolean> {
    this.#loops++;
    const round = this.#run(body, streams, isTested).catch((error: unknown) => {
      if (error instanceof Jump) this.state.status = 0;
      throw error;
    });
    return continuesAfter(round).finally(() => this.#loops--);
  }

  async #command(
    { assignments, words, sources }: SimpleCommand,
    streams: Streams,
    expansion: Expansion,
    isTested: boolean,
  ): Promise<number> {
    const { state } = this;
    const first = bareTextOf(words[0]) ?? "";
    const alias = this.#aliases.has(first) ? undefined : state.aliases.get(first);
    const argv: string[] = [];
    for (const [i, word] of alias === undefined ? words.entries() : []) {
      // The value in `export A=$B` is not split.
      const isAssignment = /^(export|local|declare)$/.test(first) && /^\w+=/.test(sources[i]!);
      for (const field of isAssignment
        ? [await expansion.text(word)]
        : await expansion.fields([word]))
        argv.push(field);
    }
    if (argv.length === 0 && alias === undefined) {
      for (const assignment of assignments) await expansion.assign(assignment);
      return expansion.status ?? 0;
    }
    const shadowedValues = new Map(assignments.map(({ name }) => [name, state.values.get(name)]));
    const temporarilyExported = [...shadowedValues.keys()].filter(
      (name) => !state.exported.has(name),
    );
    try {
      for (const assignment of assignments) await expansion.assign(assignment);
      for (const name of temporarilyExported) state.exported.add(name);
      if (alias !== undefined) {
        this.#aliases.add(first);
        return await this.source([alias, ...sources.slice(1)].join(" "), streams, isTested).finally(
          () => this.#aliases.delete(first),
        );
      }
      if (state.options.has("xtrace")) streams.stderr(`+ ${argv.join(" ")}\n`, true);
      const body = state.functions.get(fewEnough(argv)[0]!);
      return await (body
        ? this.#call(body, argv.slice(1), streams, isTested)
        : this.invoke(argv, streams));
    } finally {
      state.restore(shadowedValues);
      for (const name of temporarilyExported) state.exported.delete(name);
    }
  }

  async #call(
    body: Script,
    args: readonly string[],
    streams: Streams,
    isTested: boolean,
  ): Promise<number> {
    const { state } = this;
    const { parameters } = state;
    await this.step();
    state.parameters = [parameters[0]!, ...args];
    state.scopes.push(new Map());
    try {
      return await this.#nested(() => this.#run(body, streams, isTested));
    } catch (error) {
      if (error instanceof Jump && error.message === "return") return error.exitCode;
      throw error;
    } finally {
      state.restore(state.scopes.pop()!);
      state.parameters = parameters;
    }
  }

  async #nested(run: () => Promise<number>): Promise<number> {
    if (this.#nesting === maxNesting)
      throw new FatalError(`maximum nesting level exceeded (${maxNesting})`);
    this.#nesting++;
    return run().finally(() => this.#nesting--);
  }

  #expansion(streams: Streams): Expansion {
    return new Expansion(this.host, this.state, this.meter(), async (script) => {
      let output = "";
      const stdout = (text: string) => void (output = limited(output + text));
      const status = await this.#subshell(script, { ...streams, stdout }, true, true);
      return [output, status];
    });
  }

  /** @param isRead its output goes to a pipe or `$(…)`, which stays open until its background jobs end */
  #subshell(script: Script, streams: Streams, isTested: boolean, isRead = false): Promise<number> {
    const shell = this.#child({ state: this.state.copy() });
    for (const name of this.#aliases) shell.#aliases.add(name);
    shell.#loops = this.#loops;
    const running = shell.toEnd(() => shell.#run(script, streams, isTested));
    const jobs = this.host.terminal?.jobs;
    if (!isRead || !jobs) return running;
    return running.then(async (status) => {
      for (const { owner, holdsOutput, ended } of jobs.listed)
        if (owner === shell.state && holdsOutput) await this.options.signals.during(ended);
      return status;
    });
  }

  async #startJob(script: Script, source: string, streams: Streams): Promise<number> {
    await this.step();
    const state = this.state.copy();
    const holdsOutput = !(
      script.type === "redirect" &&
      script.redirects.some(({ operator, descriptor }) => operator[0] === ">" && descriptor !== "2")
    );
    const jobStreams: Streams = {
      stdout: streams.stdout,
      // A job's error is not the result of the line that started it.
      stderr: (text) => streams.stderr(text, true),
      readLine: linesFrom(""),
    };
    const description = { source, owner: this.state, holdsOutput };
    const { jobs, onJob } = this.host.terminal!;
    const { number, pid, ended } = jobs!.start(description, (signals) => {
      const shell = this.#child({ state, signals, isRepeated: true });
      return shell.toEnd(() => shell.#run(script, jobStreams));
    });
    onJob?.(ended);
    this.state.lastJobPid = pid;
    if (streams.isTerminal && this.options.depth === 0) jobStreams.stderr(`[${number}] ${pid}\n`);
    return 0;
  }

  #child(changes: Partial<ProcessOptions>): Interpreter {
    const { depth, isRepeated, pace } = this.options;
    pace.charge(20);
    if (depth === maxShellDepth) throw new CommandError("can't fork: too many processes", 2);
    return new Interpreter({
      ...this.options,
      isRepeated: isRepeated || this.#endlessLoops > 0,
      ...changes,
      depth: depth + 1,
    });
  }
}
