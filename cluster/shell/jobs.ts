/** The terminal's background jobs, and the commands that control them. */
import { CommandError, NotSimulated, Signals, type Call } from "./process";
import type { ShellState } from "./state";

const maxJobs = 100;
const firstPid = 1_001;

/** The signals that end a job, each with its number and the state that `jobs` shows. */
const fatalSignals: Readonly<Record<string, readonly [number, string]>> = {
  HUP: [1, "Hangup"],
  INT: [2, "Interrupt"],
  KILL: [9, "Killed"],
  TERM: [15, "Terminated"],
};

export interface BackgroundJob {
  readonly number: number;
  readonly pid: number;
  readonly source: string;
  /** The shell that started it. */
  readonly owner: ShellState;
  /** Whether it writes to its shell's standard output, so that a reader of that output waits for it. */
  readonly holdsOutput: boolean;
  readonly signals: Signals;
  readonly ended: Promise<unknown>;
  result?: { readonly status: number; readonly text: string };
}

export class JobTable {
  /** The jobs that run, or whose end has not been reported yet, oldest first. */
  #listed: BackgroundJob[] = [];
  /** `wait` finds the exit status of these even after they have been reported. */
  #recent: BackgroundJob[] = [];
  #nextPid = firstPid;

  get listed(): readonly BackgroundJob[] {
    return this.#listed;
  }

  start(
    description: Pick<BackgroundJob, "source" | "owner" | "holdsOutput">,
    run: (signals: Signals) => Promise<number>,
  ): BackgroundJob {
    if (this.#listed.length >= maxJobs) this.#listed = this.#listed.filter(({ result }) => !result);
    if (this.#listed.length >= maxJobs) throw new CommandError("can't fork: too many processes", 2);
    const signals = new Signals();
    const finish = (status: number) =>
      (job.result ??= { status, text: status === 0 ? "Done" : `Exit ${status}` });
    const job: BackgroundJob = {
      ...description,
      number: (this.#listed.at(-1)?.number ?? 0) + 1,
      pid: this.#nextPid++,
      signals,
      ended: Promise.resolve(signals)
        .then(run)
        .then(finish, () => finish(1)),
    };
    this.#listed.push(job);
    this.#recent = [...this.#recent.slice(-maxJobs), job];
    return job;
  }

  /** @param name a process ID, `%2`, `%%`, `%-`, `%PREFIX` or `%?TEXT` */
  find(name: string): BackgroundJob | undefined {
    if (name[0] !== "%")
      return [...this.#listed, ...this.#recent].find(({ pid }) => String(pid) === name);
    const text = name.slice(1);
    if (/^[%+-]?$/.test(text)) return this.#listed.at(text === "-" ? -2 : -1);
    const found = this.#listed.filter(({ number, source }) =>
      /^\d+$/.test(text)
        ? number === Number(text)
        : text[0] === "?"
          ? source.includes(text.slice(1))
          : source.startsWith(text),
    );
    if (found.length > 1) throw new CommandError(`${text}: ambiguous job spec`);
    return found[0];
  }

  /** The lines of `jobs` for these jobs. Those that have ended are then forgotten. */
  report(jobs: readonly BackgroundJob[], showsPids = false): string {
    const lines = jobs.map((job) => {
      const { number, pid, result, source } = job;
      const mark = job === this.#listed.at(-1) ? "+" : job === this.#listed.at(-2) ? "-" : " ";
      const state = (result?.text ?? "Running").padEnd(24);
      return `[${number}]${mark} ${showsPids ? pid : ""} ${state}${source}${result ? "" : " &"}\n`;
    });
    this.forget(jobs.filter(({ result }) => result));
    return lines.join("");
  }

  forget(jobs: readonly BackgroundJob[]): void {
    this.#listed = this.#listed.filter((job) => !jobs.includes(job));
  }
}

type JobCommand = (call: Call, table: JobTable, shell: ShellState) => number | Promise<number>;

function requireJob(table: JobTable, name: string, exitCode = 1): BackgroundJob {
  const job = table.find(name);
  if (job) return job;
  throw new CommandError(
    name[0] === "%" ? `${name}: no such job` : `(${name}) - No such process`,
    exitCode,
  );
}

function endJob(job: BackgroundJob, [number, text]: readonly [number, string]): void {
  job.result ??= { status: 128 + number, text };
  job.signals.kill();
}

const kill: JobCommand = ({ args, stderr }, table) => {
  const names = [...args];
  const option = /^-./.test(names[0] ?? "") ? names.shift()!.slice(1) : "TERM";
  const signalName = (option === "s" ? (names.shift() ?? "") : option)
    .toUpperCase()
    .replace(/^SIG/, "");
  const signal = Object.entries(fatalSignals).find(
    ([name, [number]]) => signalName === name || signalName === String(number),
  )?.[1];
  if (!signal && signalName !== "0") throw new NotSimulated(`-${signalName}`);
  if (names.length === 0) throw new CommandError("usage: kill [-SIGNAL] PID|%JOB...", 2);
  let status = 0;
  for (const name of names) {
    const job = table.find(name);
    if (!job || job.result) {
      stderr(`kill: ${name[0] === "%" ? `${name}: no such job` : `(${name}) - No such process`}\n`);
      status = 1;
    } else if (signal) endJob(job, signal);
  }
  return status;
};

const wait: JobCommand = async ({ args, signals }, table, shell) => {
  if (args[0]?.startsWith("-")) throw new NotSimulated(`option ${args[0]}`);
  const jobs =
    args.length > 0
      ? args.map((name) => requireJob(table, name, 127))
      : table.listed.filter(({ owner }) => owner === shell);
  await signals.during(Promise.all(jobs.map(({ ended }) => ended)));
  table.forget(jobs);
  return args.length > 0 ? jobs.at(-1)!.result!.status : 0;
};

const jobs: JobCommand = ({ args, stdout }, table) => {
  const flags = args.filter((arg) => arg[0] === "-").join("");
  const unknown = /[^-lpr]/.exec(flags);
  if (unknown) throw new NotSimulated(`option -${unknown[0]}`);
  const names = args.filter((arg) => arg[0] !== "-");
  const shown = (
    names.length > 0 ? names.map((name) => requireJob(table, name)) : table.listed
  ).filter(({ result }) => !result || !flags.includes("r"));
  stdout(
    flags.includes("p")
      ? shown.map(({ pid }) => `${pid}\n`).join("")
      : table.report(shown, flags.includes("l")),
  );
  return 0;
};

const fg: JobCommand = async ({ args: [name = "%%"], signals, stdout }, table) => {
  const job = requireJob(table, name);
  stdout(`${job.source}\n`);
  try {
    await signals.during(job.ended);
    return job.result!.status;
  } finally {
    // Ctrl+C now reaches the job.
    endJob(job, fatalSignals.INT!);
    table.forget([job]);
  }
};

export const jobCommands: ReadonlyMap<string, JobCommand> = new Map(
  Object.entries({ jobs, kill, wait, fg }),
);
