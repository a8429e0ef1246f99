/** Times one person's requests, and how long the server keeps everybody else waiting meanwhile. */
import { setTimeout } from "node:timers/promises";
import { send } from "../load/http";
import type { Person } from "../load/people";
import { usage } from "../load/usage";
import type { Row } from "../table";

interface Server {
  readonly url: string;
  readonly pid: number;
}

export interface Timing {
  readonly ms: number;
  readonly processorMs: number;
  /** The longest wait of a request that reads one row. */
  readonly othersMs: number;
}

export interface Timer {
  /** Gets a path, or posts a body to it and parses the response. Throws if the site refuses. */
  ask<Reply = string>(path: string, body?: object): Promise<Reply>;
  /** Also adds the figures to `rows`. */
  time(what: string, work: () => Promise<unknown>): Promise<Timing>;
  readonly rows: readonly Row[];
}

export function createTimer({ url, pid }: Server, { cookie }: Person): Timer {
  const rows: Row[] = [];

  async function ask<Reply>(path: string, body?: object): Promise<Reply> {
    const json = body && Buffer.from(JSON.stringify(body));
    const method = json ? "POST" : "GET";
    const { status, text } = await send(new URL(url), path, method, { cookie }, json);
    if (status >= 300)
      throw new Error(`${path} was answered with ${status}: ${text.slice(0, 500)}`);
    return (json ? JSON.parse(text) : text) as Reply;
  }

  async function probe(signal: AbortSignal): Promise<number> {
    let longest = 0;
    for (await setTimeout(50); !signal.aborted; await setTimeout(100)) {
      const sentAt = performance.now();
      await ask("/api/drafts/workqueue");
      longest = Math.max(longest, performance.now() - sentAt);
    }
    return longest;
  }

  async function time(what: string, work: () => Promise<unknown>): Promise<Timing> {
    const done = new AbortController();
    const probing = probe(done.signal);
    const before = usage(pid).processorMs;
    const start = performance.now();
    await work().finally(() => done.abort());
    const ms = performance.now() - start;
    const processorMs = usage(pid).processorMs - before;
    const othersMs = await probing;

    const [wait, processor, others] = [ms, processorMs, othersMs].map((it) =>
      it.toFixed(0).padStart(5),
    );
    rows.push({
      what,
      figure: `${wait} ms, ${processor} ms of processor, others wait ${others} ms`,
    });
    return { ms, processorMs, othersMs };
  }

  return { ask, time, rows };
}
