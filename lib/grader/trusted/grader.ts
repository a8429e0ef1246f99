import { readFileSync } from "node:fs";
import path from "node:path";
import { Worker } from "node:worker_threads";
import pLimit from "p-limit";
import type { LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { ReportBuilder, type ReportedLab } from "../build-report";
import { compile, type CompiledFor } from "../compile";
import { compileParts, type Parts } from "../compile/parts";
import type { GuestEvent, StartOptions } from "../harness/protocol";
import type { LoadEvent, TrustedRun } from "./worker";

/** A built lab, or one that comes with the text of its bundle. A mission's replay has `parts`. */
type TrustedLab =
  LabManifest | (ReportedLab & CompiledFor & { readonly bundle: string; readonly parts?: Parts });

const defaultPatienceMs = 30_000;

export interface TrustedResult {
  readonly passed: boolean;
  /**
   * The test that failed. Undefined if all passed, or if the program failed while it was loaded.
   */
  readonly test?: string | undefined;
}

/**
 * Grades an author's own programs on V8, in a thread that stays warm, which is many times faster
 * than the sandbox. Its failures name no line of the program. It is NOT a sandbox and counts no
 * fuel: never give it a student's code.
 */
export class TrustedGrader {
  readonly #manifest: TrustedLab & CompiledFor;
  readonly #buildDir: string;
  readonly #runInTurn = pLimit(1);
  #worker: Worker | undefined;

  constructor(manifest: TrustedLab, buildDir: string) {
    this.#manifest = { ...manifest, skipsLanguageHints: true };
    this.#buildDir = buildDir;
  }

  /**
   * Undefined if the program does not compile, or does not finish in time. Only the sandbox can
   * judge such a program.
   */
  grade(
    files: SourceFiles,
    start: StartOptions,
    patienceMs = defaultPatienceMs,
  ): Promise<Report | undefined> {
    return this.#runInTurn(async () => {
      const manifest = this.#manifest;
      const parts = "bundle" in manifest ? manifest.parts : undefined;
      const { ok, modules } = parts ? compileParts(files, parts) : compile(files, manifest);
      const events = ok && (await this.#run({ modules, start }, patienceMs));
      if (!events) return undefined;
      const builder = new ReportBuilder({ ...start, manifest, files, hidden: true, engine: "v8" });
      for (const json of events) builder.add(json, 0);
      return builder.finish({ fuel: 0, realMs: 0 });
    });
  }

  /**
   * Runs the tests in the given order until one fails. A program whose loops make more than
   * `rounds` iterations in one file fails. Undefined in the same cases as {@link grade}.
   */
  firstFailure(
    files: SourceFiles,
    tests: readonly string[],
    rounds: number,
    patienceMs: number,
  ): Promise<TrustedResult | undefined> {
    return this.#runInTurn(async () => {
      const { ok, modules } = compile(files, { ...this.#manifest, rounds });
      const start = { seed: 1, only: tests, failFast: true };
      const output = ok && (await this.#run({ modules, start, counted: true }, patienceMs));
      if (!output) return undefined;
      let running: string | undefined;
      for (const event of output.flatMap((json) => JSON.parse(json) as GuestEvent[])) {
        if (event.type === "started") running = event.test;
        if (
          event.type === "stopped" ||
          (event.type === "finished" && event.report.status !== "passed")
        )
          return { passed: false, test: running };
      }
      return { passed: true };
    });
  }

  /**
   * Runs the tests with seed 1, and returns the files that each one loads, by the test's id. Only
   * the tests before the first failure are listed.
   */
  filesLoaded(
    files: SourceFiles,
    tests: readonly string[],
  ): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
    return this.#runInTurn(async () => {
      const { ok, modules } = compile(files, this.#manifest);
      const start = { seed: 1, only: tests, failFast: true };
      const output =
        ok && (await this.#run({ modules, start, reportsLoads: true }, defaultPatienceMs));
      const events = (output || []).flatMap(
        (json) => JSON.parse(json) as (GuestEvent | LoadEvent)[],
      );
      const byTest = new Map<string, Set<string>>();
      let loaded = new Set<string>();
      for (const event of events) {
        if (event.type === "started") loaded = new Set();
        if (event.type === "loaded") loaded.add(event.path);
        if (event.type === "finished" && event.report.status === "passed")
          byTest.set(event.report.id, loaded);
      }
      return byTest;
    });
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  #run(order: TrustedRun, patienceMs: number): Promise<string[] | undefined> {
    const worker = (this.#worker ??= this.#startWorker());
    return new Promise((resolve) => {
      const timer = setTimeout(() => void worker.terminate(), patienceMs);
      const end = (eventsOrExitCode: string[] | number) => {
        clearTimeout(timer);
        worker.off("message", end).off("exit", end);
        resolve(Array.isArray(eventsOrExitCode) ? eventsOrExitCode : undefined);
      };
      worker.on("message", end).on("exit", end).postMessage(order);
    });
  }

  #startWorker(): Worker {
    const lab = this.#manifest;
    const worker = new Worker(path.join(this.#buildDir, "grader", "trusted.mjs"), {
      workerData:
        "bundle" in lab
          ? lab.bundle
          : readFileSync(path.join(this.#buildDir, "labs", lab.id, lab.bundles.full), "utf8"),
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: 1024 },
    });
    // An error is followed by "exit".
    return worker.on("error", () => {}).once("exit", () => (this.#worker = undefined));
  }
}
