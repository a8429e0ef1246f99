import { setTimeout as sleep } from "node:timers/promises";
import type { SourceFiles } from "@/lib/contract/report";
import { quantile, type Row } from "../table";
import { bodies, send, type BodyOf, type Reply } from "./http";
import type { LabCode } from "./labs";
import type { Person } from "./people";

export type Kind = "page" | "save" | "submit" | "verdict";

export const pages = ["/en/learn/workqueue", "/zh/learn/informer", "/en/labs/workqueue", "/en"];
export const compressed = { "accept-encoding": "gzip, deflate, br" };

/** The waiting times and errors of all students in one run. */
export class Results {
  readonly times: Record<Kind, number[]> = { page: [], save: [], submit: [], verdict: [] };
  /** How often each error occurred. */
  readonly errors = new Map<string, number>();
  /** The number of students whose last acknowledged save is not in their account afterward. */
  lost = 0;
  /** The number of verdicts that had not arrived when their students stopped waiting. */
  waiting = 0;

  fail(error: string): void {
    this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
  }

  rows(): Row[] {
    const times = Object.entries(this.times)
      .filter(([, all]) => all.length > 0)
      .map(([kind, all]) => ({
        what: `${kind} (${all.length}): p50 · p95 · longest`,
        figure: [0.5, 0.95, 1].map((q) => `${quantile(all, q).toFixed(0)} ms`).join(" · "),
        goal: kind === "save" || kind === "page" ? "p95 ≤ 300 ms" : undefined,
      }));
    const errors = [...this.errors].map(([error, count]) => `${count} × ${error}`);
    return [
      ...times,
      ...(this.waiting > 0 ? [{ what: "verdicts still awaited", figure: `${this.waiting}` }] : []),
      { what: "acknowledged saves that are missing", figure: String(this.lost), goal: "0" },
      { what: "errors", figure: errors.join(", ") || "0", goal: "0" },
    ];
  }
}

/** A signed-in student who works on one lab. Each request is timed, and none of them throws. */
export class Student {
  readonly #site: URL;
  readonly #person: Person;
  readonly #lab: LabCode;
  readonly #results: Results;
  readonly #draft: BodyOf;
  #revision = 0;
  #acknowledged: string | undefined;

  constructor(url: string, person: Person, lab: LabCode, results: Results) {
    this.#site = new URL(url);
    this.#person = person;
    this.#lab = lab;
    this.#results = results;
    this.#draft = draftsOf(lab);
  }

  async read(page: string): Promise<void> {
    await this.#timed("page", () => this.#send("GET", page, undefined, compressed));
  }

  async save(): Promise<void> {
    const comment = this.#newComment();
    const reply = await this.#timed("save", () =>
      this.#send("PUT", `/api/drafts/${this.#lab.id}`, this.#draft(comment), {
        "if-match": `"${this.#revision}"`,
      }),
    );
    if (reply?.status !== 200) return;
    this.#revision = (JSON.parse(reply.text) as { revision: number }).revision;
    this.#acknowledged = comment;
  }

  /** Submits, and waits for the verdict as the page does, unless `leave` aborts first. */
  async submit(bodyOf: BodyOf, expected: "passed" | "failed", leave?: AbortSignal): Promise<void> {
    const begun = performance.now();
    const reply = await this.#timed("submit", () =>
      this.#send("POST", "/api/submissions", bodyOf(this.#newComment())),
    );
    if (reply?.status !== 202) return;
    const { id } = (JSON.parse(reply.text) as { submission: { id: string } }).submission;
    const events = await this.#timed(
      "verdict",
      () => this.#send("GET", `/api/submissions/${id}/events`, undefined, {}, leave),
      begun,
    );
    if (events && !events.text.includes(`"verdict":"${expected}"`))
      this.#results.fail(`${this.#lab.id}: the verdict is not "${expected}"`);
  }

  /** Counts a lost save if the account does not have the last one that was acknowledged. */
  async checkDraft(): Promise<void> {
    if (this.#acknowledged === undefined) return;
    const { text } = await this.#send("GET", `/api/drafts/${this.#lab.id}`);
    const { draft } = JSON.parse(text) as { draft: { files: SourceFiles } };
    const [file = ""] = this.#lab.editable;
    if (draft.files[file] !== `${this.#lab.solution[file]}\n// ${this.#acknowledged}\n`)
      this.#results.lost += 1;
  }

  #newComment(): string {
    return `${this.#person.id} at ${Date.now()}`;
  }

  #send(
    method: string,
    path: string,
    body?: Buffer,
    headers = {},
    signal?: AbortSignal,
  ): Promise<Reply> {
    const { cookie } = this.#person;
    return send(this.#site, path, method, { cookie, ...headers }, body, signal);
  }

  async #timed(
    kind: Kind,
    call: () => Promise<Reply>,
    begun = performance.now(),
  ): Promise<Reply | undefined> {
    try {
      const reply = await call();
      this.#results.times[kind].push(performance.now() - begun);
      if (reply.status >= 400) this.#results.fail(`${kind}: ${reply.status}`);
      return reply;
    } catch (error) {
      if (error instanceof Error && error.name === "AbortError") this.#results.waiting += 1;
      else this.#results.fail(`${kind}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  }
}

const drafts = new Map<LabCode, BodyOf>();

/** Makes the bodies of a lab's saves, which all its students share. */
export function draftsOf(lab: LabCode): BodyOf {
  const bodyOf =
    drafts.get(lab) ?? bodies({ device: "bench" }, lab.solution, lab.editable.slice(0, 1));
  drafts.set(lab, bodyOf);
  return bodyOf;
}

/** Acts every `ms`, from a random moment in the first period on, until the signal aborts. */
export async function every(ms: number, end: AbortSignal, act: () => Promise<void>): Promise<void> {
  const pause = (delay: number): Promise<void> =>
    sleep(Math.max(0, delay), undefined, { signal: end }).catch(() => undefined);
  await pause(Math.random() * ms);
  while (!end.aborted) {
    const begun = performance.now();
    await act();
    await pause(ms - (performance.now() - begun));
  }
}
