/** A site for the benchmarks of `export`, `start` and `update`. It needs Linux and a built checkout. */
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { isRunning } from "@/scripts/shared/site/activities";
import { processorMsOfEndedChildren, processorMsOfTree } from "../load/usage";
import { type Kind, prepare, type Prepared } from "../preview/courses";
import type { Row } from "../table";

/** In seconds. */
export interface Times {
  readonly elapsed: number;
  readonly processor: number;
}

export class BenchSite {
  readonly folder = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
  readonly dataDir = path.join(this.folder, "data");
  readonly checkout: string;
  readonly prepared: Prepared;
  /** The lesson before any edit. */
  readonly lessonText: string;
  readonly #port: number;
  #server: { child: ChildProcess; ended: Promise<unknown> } | undefined;

  /** Afterwards, it restores the checkout's edited lesson. The next build there has that lesson to do. */
  static async use<T>(
    checkout: string,
    kind: Kind,
    work: (site: BenchSite) => Promise<T>,
  ): Promise<T> {
    const site = new BenchSite(checkout, kind, await freePort());
    const restore = () => writeFileSync(site.prepared.file, site.lessonText);
    process.on("exit", restore);

    try {
      return await work(site);
    } finally {
      await site.stop();
      process.off("exit", restore);
      restore();
      rmSync(site.folder, { recursive: true, force: true, maxRetries: 10 });
    }
  }

  constructor(checkout: string, kind: Kind, port: number) {
    this.checkout = checkout;
    this.prepared = prepare(kind, this.folder, checkout);
    this.#port = port;
    this.lessonText = readFileSync(this.prepared.file, "utf8");
  }

  /** Adds a sentence to the lesson, in place of the last one, and returns it. */
  edit(): string {
    const sentence = `This was published at ${Date.now()}.`;
    const edited = this.lessonText.replace(/^## .*$/m, (heading) => `${heading}\n\n${sentence}`);
    writeFileSync(this.prepared.file, edited);
    return sentence;
  }

  /** Times a command, with all that it starts. */
  async time(...command: string[]): Promise<Times> {
    const started = performance.now();
    const usedBefore = processorMsOfEndedChildren();
    if ((await finished(this.#spawn(["scripts/reconcile.mjs", ...command]))) !== 0)
      throw new Error(`${command[0]} failed (see above).`);

    const processor = (processorMsOfEndedChildren() - usedBefore) / 1000;
    return { elapsed: (performance.now() - started) / 1000, processor };
  }

  /** Edits the lesson, and times the update that publishes it on the running site. */
  async timeUpdate(): Promise<Times> {
    const sentence = this.edit();
    const times = await this.time("update", "--yes");
    const page = await this.get(`/en/learn/${this.prepared.lesson}`);
    if (!page.includes(sentence)) throw new Error("The site does not show the edit.");
    return times;
  }

  /** Times a server until it is ready. */
  async start(program = ["scripts/reconcile.mjs", "start"]): Promise<Times> {
    const started = performance.now();
    const child = this.#spawn(program);
    this.#server = { child, ended: finished(child) };
    await this.get("/api/readyz");

    const elapsed = (performance.now() - started) / 1000;
    const processor = processorMsOfTree(child.pid!) / 1000;
    while (isRunning(releasesIn(this.checkout), "build")) await setTimeout(250);
    return { elapsed, processor };
  }

  async stop(): Promise<void> {
    if (this.#server) stopChild(this.#server.child);
    await this.#server?.ended;
    this.#server = undefined;
  }

  async get(page: string): Promise<string> {
    for (; this.#server?.child.exitCode === null; await setTimeout(50)) {
      const response = await fetch(`http://127.0.0.1:${this.#port}${page}`).catch(() => undefined);
      if (response?.ok) return response.text();
    }
    throw new Error("The server has ended (see above).");
  }

  #spawn(args: string[]): ChildProcess {
    const env = {
      ...process.env,
      COURSE_DIR: this.prepared.course ?? "",
      // The bench must not publish anything to a site that runs from the checkout.
      RECONCILE_FOLDER: this.folder,
      DATA_DIR: this.dataDir,
      HOST: "127.0.0.1",
      PORT: String(this.#port),
      WEB_PROCESSES: "1",
      GRADER_SIZE: "1",
    };
    return startNode(args, { cwd: this.checkout, stdio: ["ignore", "ignore", "inherit"], env });
  }
}

/** The other checkout that the arguments name by its path, if any. */
export function findOtherCheckout(): string | undefined {
  const named = process.argv.slice(2).find((word) => /^\.|[\\/]/.test(word));
  return named && path.resolve(process.env.INIT_CWD ?? ".", named);
}

/** A row for each of the two times, with its ratio to `base`. */
export function compare(what: string, times: Times, base: Times | undefined, goal?: string): Row[] {
  return (["elapsed", "processor"] as const).map((clock) => {
    const ratio =
      base && ` / ${base[clock].toFixed(1)} s = ${(times[clock] / base[clock]).toFixed(2)}`;
    const figure = `${times[clock].toFixed(1)} s${ratio ?? ""}`;
    return { what: `${what}, ${clock} time`, figure, goal: base && goal };
  });
}
