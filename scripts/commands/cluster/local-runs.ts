import type { Replacements } from "@/cluster/live/linker/link";
import { alignColumns } from "@/cluster/tools/kubectl/output";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { axisOf, commandMarks, faultSpans, healthColumns } from "@/cluster/session/timeline/marks";
import { momentAt, recordingUntil } from "@/cluster/session/timeline/history";
import type { ComponentOverrides, RunSetup } from "@/lib/contract/recording";
import type { Locale } from "@/lib/i18n/locales";
import { LocalRun, type LocalStage } from "./local-run";
import { clusterMessages } from "./messages";

const barCharacters = "▁▂▃▄▅▆▇█";
const mostColumns = 60;
/** Each run keeps a whole cluster in memory. */
const mostRuns = 10;

/** The original run of `npm run cluster` and its branches. Clients talk to the current one, and the others stand still. */
export class LocalRuns {
  current: LocalRun;
  readonly #runs: { readonly run: LocalRun; readonly from?: number }[];
  readonly #stage: LocalStage;
  readonly #opening: RunSetup;
  readonly #getStudentParts: () => Replacements;
  readonly #words: (typeof clusterMessages)[Locale]["runs"];

  /** @param getStudentParts returns the student's parts as they are now. A branch runs them from its beginning. */
  constructor(
    stage: LocalStage,
    opening: RunSetup,
    getStudentParts: () => Replacements,
    locale: Locale,
  ) {
    this.#stage = stage;
    this.#opening = opening;
    this.#getStudentParts = getStudentParts;
    this.#words = clusterMessages[locale].runs;
    this.current = this.#newRun();
    this.#runs = [{ run: this.current }];
  }

  /** Returns the command's output, or undefined if the line is one for the cluster's shell. */
  async execute(line: string): Promise<string | undefined> {
    const [name, ...args] = line.trim().split(/\s+/);
    if (name === "timeline") return args.length > 0 ? this.#words.usage : this.#timeline();
    if (name === "rewind") return this.#rewind(args.join(" "));
    if (name === "branch") return args.length > 0 ? this.#switch(args.join(" ")) : this.#list();
    return undefined;
  }

  /** Continues in a new branch from a moment of the current run. */
  async branchAt(at: number, inputs?: number): Promise<string> {
    const { past, writes } = this.current;
    const recording = recordingUntil(past, momentAt(past, at, inputs))!;
    const run = this.#newRun();
    await run.replay({ ...recording, end: Math.max(at, recording.end) }, writes);
    // A command that was running at that moment would keep the next one waiting.
    if (run.session.isBusy) await run.apply({ type: "interrupt" });
    this.#runs.push({ run, from: at });
    this.#use(run);
    return `${this.#words.branched(this.#runs.length - 1, this.#formatTime(at))}\n${this.#list()}`;
  }

  #newRun(): LocalRun {
    const studentParts = this.#getStudentParts();
    const lineup: ComponentOverrides = { ...this.#opening.lineup, own: Object.keys(studentParts) };
    return new LocalRun(this.#stage, { ...this.#opening, lineup }, studentParts);
  }

  #use(run: LocalRun): void {
    if (run !== this.current) this.current.disconnect();
    this.current = run;
  }

  #formatTime(at: number): string {
    return clockText(at - (this.#stage.startAt ?? 0));
  }

  async #rewind(text: string): Promise<string> {
    const [, minutes, seconds] = /^(\d{1,6}):([0-5]\d)$/.exec(text) ?? [];
    if (!minutes) return this.#words.usage;
    const { past, session, forgetsFrom } = this.current;
    const { startAt = 0 } = this.#stage;
    const at = startAt + (Number(minutes) * 60 + Number(seconds)) * 1_000;
    const first = past.moments[0]?.at ?? 0;
    const last = Math.min(session.live.sim.now, forgetsFrom);
    const earliest = startAt + Math.ceil((first - startAt) / 1_000) * 1_000;
    if (at < earliest || at > last)
      return this.#words.outside(this.#formatTime(earliest), this.#formatTime(last));
    return this.#runs.length < mostRuns ? this.branchAt(at) : this.#words.full(mostRuns);
  }

  #switch(number: string): string {
    const { run } = (/^\d+$/.test(number) && this.#runs[Number(number)]) || {};
    if (!run) return this.#words.noBranch(this.#runs.length - 1);
    this.#use(run);
    // The student's files may have changed while this run stood still.
    if (Object.keys(this.#getStudentParts()).length > 0) run.switchParts(this.#getStudentParts());
    return this.#list();
  }

  /** The outcomes of all runs, one below the other. */
  #list(): string {
    const rows = this.#runs.map(({ run, from }, number) => {
      const { at = 0, pods, traffic, snapshot } = run.past.moments.at(-1) ?? {};
      return [
        `${run === this.current ? "*" : " "} ${number}`,
        from === undefined ? "-" : this.#formatTime(from),
        this.#formatTime(at),
        pods ? `${pods.good}/${pods.good + pods.bad}` : "-",
        String(traffic?.bad ?? "-"),
        snapshot?.faults.map(({ kind, target }) => `${kind} ${target}`).join(", ") || "-",
      ];
    });
    return alignColumns([["  BRANCH", "FROM", "TIME", "READY", "FAILED", "FAULTS"], ...rows]);
  }

  #timeline(): string {
    const { past, writes } = this.current;
    const words = this.#words;
    const events = [
      ...commandMarks(past).map(({ at, text }) => ({ at, text: `$ ${text ?? words.switched}` })),
      ...writes.map(({ at, request }) => ({
        at,
        text: `${request.method} ${request.url.split("?")[0]}`,
      })),
      ...faultSpans(past).map(({ from, to, kind, target }) => ({
        at: from,
        text: words.fault(`${kind} ${target}`, this.#formatTime(to)),
      })),
    ].sort((a, b) => a.at - b.at);
    const axis = axisOf([past], mostColumns);
    const bars = healthColumns(past, axis).map(({ good, bad }) =>
      good + bad === 0
        ? "·"
        : barCharacters[Math.floor(((barCharacters.length - 1) * good) / (good + bad))],
    );
    const { at: end = axis.start, traffic } = past.moments.at(-1) ?? {};
    return [
      ...events.map(({ at, text }) => `${this.#formatTime(at).padStart(6)}  ${text}`),
      `${traffic ? words.traffic : words.pods} ${this.#formatTime(axis.start)} ${bars.join("")} ${this.#formatTime(end)}`,
    ].join("\n");
  }
}
