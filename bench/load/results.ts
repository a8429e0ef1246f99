import { quantile, type Row } from "../table";

/**
 * A `page` is only the HTML, and a `file` is static. `data` is any other request of a page's
 * scripts, and a `poll` asks whether the draft has changed.
 */
export type Kind = "page" | "file" | "data" | "poll" | "save" | "submit" | "verdict";

/** The waiting times and errors of all students in one run. */
export class Results {
  readonly times: Record<Kind, number[]> = {
    page: [],
    file: [],
    data: [],
    poll: [],
    save: [],
    submit: [],
    verdict: [],
  };
  /** The method and path of each request that was sent. */
  readonly sent = new Set<string>();
  /** How often each error occurred. */
  readonly errors = new Map<string, number>();
  /** The number of students whose last acknowledged save is not in their account afterward. */
  lost = 0;
  /** The number of verdicts that had not arrived when their students stopped waiting. */
  waiting = 0;

  fail(error: string): void {
    this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
  }

  get requests(): number {
    return Object.values(this.times).flat().length + this.waiting;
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
