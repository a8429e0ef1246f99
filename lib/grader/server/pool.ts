import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { projectRoot } from "@/lib/config/root";
import { ReportBuilder, stoppedReport } from "../build-report";
import { engineName } from "../engine/name";
import type { LabManifest } from "../../contract/lab";
import { filesToRun } from "../../contract/open-problem";
import type { Report, SourceFiles, Stop } from "../../contract/report";
import { GraderChild, type GraderFolders, type OrderOutcome } from "./child-process";
import type { GradeOrder } from "./messages";
import { labSuite, type Suite } from "./suite";

export interface GraderPoolOptions {
  /** The number of concurrent grades. One for each core is best. */
  readonly size: number;
  /**
   * The number of further children that only replay recordings. They have a low priority, so that a
   * lab's grade waits neither for a child nor for a core. Default: none, and all grades share `size`.
   */
  readonly replaySize?: number;
  /** The `build` folder that scripts/build-tools/labs.ts writes. Default: the project's. */
  readonly buildDir?: string;
  /** The folder with the built labs; by default `labs` in `buildDir`. */
  readonly labsDir?: string;
  /**
   * A process counts as hung after this many ms without a message, which is never the student's
   * fault. Even on a busy machine, no process should be silent for so long.
   */
  readonly wallMs?: number;
  /**
   * Reports why hidden tests fail, for a lab's author. This is an option of the pool, so that no
   * request to a site's pool can turn it on.
   */
  readonly revealHidden?: boolean;
}

export interface GradeRequest {
  readonly lab: string;
  /** The tests to run. Default: those of the built lab. */
  readonly suite?: Suite;
  readonly files: SourceFiles;
  readonly seed: number;
  /** The ids of the tests to run. Default: all. A run of only some tests never passes. */
  readonly only?: readonly string[];
  /** Adds the stack trace to each failure. Such a run is not a grade. */
  readonly verbose?: boolean;
  /** For a run of one stage: see `StageRun` in ../remaining-stages.ts. */
  readonly share?: number;
  /**
   * Marks a grade that is likely to be expensive. Such grades share a few low-priority children, so
   * that the others stay warm.
   */
  readonly slowLane?: boolean | undefined;
  readonly signal?: AbortSignal;
}

export interface GraderPool {
  /**
   * Grades the files when a child is free. Never rejects: a failure becomes the report's `stop`.
   */
  grade(request: GradeRequest): Promise<Report>;
  /** Starts the children, so that the first grade does not wait for them. */
  warm(): void;
  /** Kills all children. Grades in progress end as "cancelled". */
  close(): Promise<void>;
}

const hungMs = 15 * 60_000;

/** Replays come in bursts, so their children give their memory back after this many idle ms. */
const replayIdleMs = 5 * 60_000;

/** Creates a pool of child processes that grade student code. They start on first use. */
export function createGraderPool(options: GraderPoolOptions): GraderPool {
  const buildDir =
    options.buildDir ?? path.join(/* turbopackIgnore: true */ projectRoot(), "build");
  const labsDir = options.labsDir ?? path.join(/* turbopackIgnore: true */ buildDir, "labs");
  const { size, replaySize = 0, wallMs = hungMs, revealHidden } = options;
  const labs = new Pool(Math.max(1, size), { buildDir, labsDir }, wallMs, "usual", revealHidden);
  if (replaySize === 0) return labs;
  const replays = new Pool(replaySize, { buildDir, labsDir }, wallMs, "background");
  return {
    grade: (request) =>
      (request.suite && request.suite.input.kind !== "lab" ? replays : labs).grade(request),
    warm: () => labs.warm(),
    close: async () => void (await Promise.all([labs.close(), replays.close()])),
  };
}

class Pool implements GraderPool {
  /** Each slot runs one grade at a time, in its own child. A slot is named by its index here. */
  readonly #slots: (GraderChild | undefined)[];
  readonly #busy = new Set<number>();
  /** Slots whose last grade was in the slow lane. */
  readonly #slowLaneSlots = new Set<number>();
  /** The grades that wait for a slot, oldest first. */
  readonly #queue: ((slot: number) => void)[] = [];
  readonly #folders: GraderFolders;
  readonly #wallMs: number;
  readonly #revealHidden: boolean;
  readonly #closing = new AbortController();
  readonly #manifests = new Map<
    string,
    { readonly stamp: string; readonly manifest: LabManifest }
  >();
  readonly #isBackground: boolean;
  #idleTimer: NodeJS.Timeout | undefined;
  #lastOrderId = 0;
  /** Whether to start children before they are needed. */
  #startsAhead = false;

  constructor(
    size: number,
    folders: GraderFolders,
    wallMs: number,
    role: "usual" | "background",
    revealHidden = false,
  ) {
    this.#isBackground = role === "background";
    this.#slots = Array.from({ length: size }, () => undefined);
    this.#folders = folders;
    this.#revealHidden = revealHidden;
    this.#wallMs = wallMs;
  }

  async grade(request: GradeRequest): Promise<Report> {
    const begun = performance.now();
    let suite: Suite;
    try {
      suite = request.suite ?? labSuite(this.#readManifest(request.lab));
    } catch (error) {
      return reportUnknownLab(request, error, performance.now() - begun);
    }
    const reportStop = (stop: Stop) =>
      stoppedReport(
        { manifest: suite, seed: request.seed, files: request.files, engine: engineName },
        stop,
        performance.now() - begun,
      );
    const signal = AbortSignal.any(
      [this.#closing.signal, request.signal].filter((each) => each !== undefined),
    );
    const slot = await this.#takeSlot(signal, request.slowLane);
    try {
      if (slot === undefined) return reportStop({ code: "cancelled" });
      if (suite.input.kind === "data") {
        const bundle = suite.input.countedBundle;
        const onV8 = await this.#run(slot, request, suite, signal, { bundle });
        // V8's limits on time and memory depend on the machine, so only QuickJS may stop a replay.
        if (!onV8.stop || signal.aborted) return onV8;
      }
      return await this.#run(slot, request, suite, signal);
    } catch (error) {
      return reportStop({ code: "infrastructure", message: String(error).slice(0, 500) });
    } finally {
      if (slot !== undefined) this.#releaseSlot(slot);
    }
  }

  warm(): void {
    this.#startsAhead = true;
    this.#slots.forEach((_, slot) => {
      if (!this.#busy.has(slot)) this.#prepare(slot);
    });
  }

  async close(): Promise<void> {
    this.#closing.abort();
    for (const child of this.#slots) child?.kill();
    await Promise.resolve();
  }

  async #run(
    slot: number,
    { seed, files: sent, only, share, slowLane, verbose }: GradeRequest,
    suite: Suite,
    signal: AbortSignal,
    v8?: GradeOrder["v8"],
  ): Promise<Report> {
    const files = filesToRun(suite, sent, only);
    const builder = new ReportBuilder({
      manifest: suite,
      seed,
      files,
      hidden: true,
      revealHidden: this.#revealHidden,
      engine: v8 ? `v8/${process.versions.v8}` : engineName,
      ...(only ? { only } : {}),
    });
    const begun = performance.now();
    const readElapsedMs = () => performance.now() - begun;
    // A priority cannot be raised again, so the first half of the children keep theirs.
    if (slowLane && slot >= this.#slots.length / 2) this.#slowLaneSlots.add(slot);
    else this.#slowLaneSlots.delete(slot);
    const child = this.#ensureChild(slot);
    const { tests: _, ...suiteWithoutTests } = suite;
    const outcome = await child.grade(
      {
        id: ++this.#lastOrderId,
        suite: { ...suiteWithoutTests, fuel: Math.floor(suite.fuel * (share ?? 1)) },
        files,
        seed,
        only,
        loadsLazily: share !== undefined,
        v8,
        verbose,
        revealHidden: this.#revealHidden,
      },
      this.#wallMs,
      (json, ms) => {
        builder.add(json, ms);
      },
      signal,
    );
    child.unref();
    const stop = toStop(outcome);
    const { fuel = 0, habits = [], compileStop } = outcome.kind === "ended" ? outcome.end : {};
    return builder.finish({ fuel, habits, realMs: readElapsedMs(), stop, compileStop });
  }

  /** Starts a child for an idle slot. The child warms up by itself. */
  #prepare(slot: number): void {
    if (this.#startsAhead && !this.#closing.signal.aborted) this.#ensureChild(slot).unref();
  }

  #ensureChild(slot: number): GraderChild {
    const cached = this.#slots[slot];
    const child =
      cached && !cached.gone ? cached : new GraderChild(this.#folders, this.#startsAhead);
    this.#slots[slot] = child;
    child.ref();
    if (this.#isBackground || this.#slowLaneSlots.has(slot)) child.lowerPriority();
    return child;
  }

  /** Waits for a free slot. Returns undefined if the wait was cancelled. */
  #takeSlot(signal: AbortSignal, fromEnd = false): Promise<number | undefined> {
    if (signal.aborted) return Promise.resolve(undefined);
    const isFree = (_: unknown, slot: number) => !this.#busy.has(slot);
    const free = fromEnd ? this.#slots.findLastIndex(isFree) : this.#slots.findIndex(isFree);
    if (free >= 0) {
      this.#busy.add(free);
      return Promise.resolve(free);
    }
    return new Promise((resolve) => {
      const grantSlot = (slot: number) => {
        signal.removeEventListener("abort", abort);
        resolve(slot);
      };
      const abort = () => {
        this.#queue.splice(this.#queue.indexOf(grantSlot), 1);
        resolve(undefined);
      };
      this.#queue.push(grantSlot);
      signal.addEventListener("abort", abort, { once: true });
    });
  }

  #releaseSlot(slot: number): void {
    const next = this.#queue.shift();
    if (next) next(slot);
    else {
      this.#busy.delete(slot);
      this.#prepare(slot);
      if (this.#isBackground) this.#stopWhenIdle();
    }
  }

  #stopWhenIdle(): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => {
      for (const [slot, child] of this.#slots.entries()) if (!this.#busy.has(slot)) child?.kill();
    }, replayIdleMs).unref();
  }

  /** Cached until the lab is rebuilt, which happens under `npm run dev`. */
  #readManifest(lab: string): LabManifest {
    if (!/^[a-z0-9][a-z0-9-]*$/.test(lab)) throw new Error("no such lab");
    const file = path.join(/* turbopackIgnore: true */ this.#folders.labsDir, lab, "manifest.json");
    const { ino, size, ctimeMs } = statSync(/* turbopackIgnore: true */ file);
    const stamp = `${ino} ${size} ${ctimeMs}`;
    const cached = this.#manifests.get(lab);
    if (cached?.stamp === stamp) return cached.manifest;
    const manifest = JSON.parse(
      readFileSync(/* turbopackIgnore: true */ file, "utf8"),
    ) as LabManifest;
    this.#manifests.set(lab, { stamp, manifest });
    return manifest;
  }
}

function toStop(outcome: OrderOutcome): Stop | undefined {
  switch (outcome.kind) {
    case "ended":
      return outcome.end.stop;
    case "cancelled":
      return { code: "cancelled" };
    case "tampered":
      return { code: "tampered" };
    case "lost":
      return { code: "infrastructure", message: outcome.message };
  }
}

function reportUnknownLab(request: GradeRequest, error: unknown, realMs: number): Report {
  const message = `The lab "${request.lab.slice(0, 100)}" has not been built: ${error instanceof Error ? error.message : String(error)}`;
  return {
    version: 1,
    lab: request.lab,
    labVersion: "",
    seed: request.seed,
    verdict: "error",
    stop: { code: "infrastructure", message },
    tests: [],
    traceHash: "",
    virtualMs: 0,
    realMs,
    fuel: 0,
    engine: engineName,
  };
}
