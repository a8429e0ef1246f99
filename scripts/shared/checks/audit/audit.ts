/** Runs a lab's tests on V8, and watches their simulations. */
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import {
  declarationOf,
  findTestLine,
  type TestLine,
  type TestSources,
} from "@/lib/contract/test-sources";
import { readText } from "@/lib/files";
import { compile } from "@/lib/grader/compile";
import type { Factory } from "@/lib/grader/harness/loader";
import type { RunObserver, SimulationObserver } from "@/lib/grader/harness/observed-run";
import type { GuestEvent, StartOptions } from "@/lib/grader/harness/protocol";
import { fullSourcesFile } from "@/lib/contract/hidden-tests";
import { TrustedRealm } from "@/lib/grader/trusted/realm";
import { nameLine, type Place } from "./calls";
import { TestAudit, type AuditHost } from "./test-audit";

export interface AuditedLab {
  readonly manifest: LabManifest;
  /** The bundle with the hidden tests, and its lines if they are known. */
  readonly bundle: string;
  readonly lines: TestSources | undefined;
  readonly solution: SourceFiles;
}

export interface Audit {
  /** By the test's id. */
  readonly tests: ReadonlyMap<string, TestAudit>;
  /** The number of events in all simulations. */
  readonly events: number;
}

export function readAuditedLab(
  buildDir: string,
  manifest: LabManifest,
  solution: SourceFiles,
): AuditedLab {
  const read = (name: string) => readText(path.join(buildDir, "labs", manifest.id, name));
  const sources = read(fullSourcesFile);
  const lines = sources === undefined ? undefined : (JSON.parse(sources) as TestSources);
  const bundle = read(manifest.bundles.full) ?? "";
  return { manifest, bundle, lines, solution };
}

/** Names a line as `file:line`. By default, it is the one that declares the test. */
export function namePlace({ lines }: AuditedLab, test: string, line?: TestLine): string {
  const at = line ?? (lines && declarationOf(lines, test));
  return at ? nameLine(at) : test;
}

/** @param compiled a module that was compiled with `rounds`, and so takes a handler for the limit */
function limitLoops(compiled: unknown): Factory {
  return (compiled as (onLimit: () => never) => Factory)(() => {
    throw new Error("The loop does not end.");
  });
}

export async function auditLab(lab: AuditedLab): Promise<Audit> {
  let usedCopies: Set<object> | undefined;
  const host: AuditHost = {
    isVitest: lab.manifest.hasTimers ?? false,
    locate: () => locateCaller(lab),
    listCopiesUsed(run) {
      const outer = usedCopies;
      const copies = (usedCopies = new Set());
      try {
        run();
        return copies;
      } finally {
        usedCopies = outer;
      }
    },
  };

  const tests = new Map<string, TestAudit>();
  await runObserved(lab, {
    files: lab.solution,
    wrap: (factory) => watchExports(factory, (copy) => usedCopies?.add(copy)),
    observe(test) {
      const audit = new TestAudit(host);
      tests.set(test, audit);
      return audit;
    },
  });

  const events = [...tests.values()].reduce((sum, test) => sum + test.events, 0);
  return { tests, events };
}

interface ObservedRunOptions {
  readonly files: SourceFiles;
  readonly start?: Partial<StartOptions>;
  /** The limit on the iterations of each module's loops. */
  readonly maxIterations?: number;
  /** Wraps each module that students edit. */
  readonly wrap?: (factory: Factory) => Factory;
  /** This is called for each run of a test. */
  readonly observe: (test: string) => SimulationObserver;
}

/** @param realm is reset and used again, which is quicker than a new one */
export function listObservedEvents(
  { manifest, bundle }: AuditedLab,
  { files, start, maxIterations: rounds, wrap, observe }: ObservedRunOptions,
  realm = new TrustedRealm(bundle),
): Promise<GuestEvent[]> {
  realm.reset();
  const { modules } = compile(files, {
    ...manifest,
    skipsLanguageHints: true,
    ...(rounds && { rounds }),
  });
  const given = manifest.files.filter(({ readonly }) => readonly).map(({ path }) => path);
  for (const module of modules) {
    realm.define(module, (compiled) => {
      const factory = rounds ? limitLoops(compiled) : compiled;
      return wrap && !given.includes(module.path) ? wrap(factory) : factory;
    });
  }

  const observer: RunObserver = {
    begin: () => {},
    mark: () => () => {},
    print: () => {},
    findSimulationObserver: observe,
  };
  return realm.run({ seed: 1, ...start }, observer);
}

/** @returns a text that identifies the first failure, or undefined if the tests pass */
export async function runObserved(
  lab: AuditedLab,
  options: ObservedRunOptions,
): Promise<string | undefined> {
  for (const event of await listObservedEvents(lab, options)) {
    if (event.type === "stopped") return event.stop.code;
    if (event.type !== "finished" || event.report.status === "passed") continue;

    const { message, thrown, expected, actual } = event.report.failure ?? {};
    return JSON.stringify([message?.en, thrown, expected, actual]);
  }
  return undefined;
}

/** Returns the line of test code that is running. */
export function locateCaller({ lines }: AuditedLab): Place | undefined {
  if (!lines) return undefined;

  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 30;
  const { stack = "" } = new Error();
  Error.stackTraceLimit = limit;
  const at = findTestLine(lines, stack);
  return at && { ...at, text: lines.files.find(({ path }) => path === at.path)?.text ?? "" };
}

/** Makes each copy of a module report the calls of its exported functions and classes. */
function watchExports(factory: Factory, noteUse: (copy: object) => void): Factory {
  return (exports, ...rest) => {
    factory(exports, ...rest);
    for (const [name, value] of Object.entries(exports)) {
      if (typeof value !== "function") continue;
      const watched: object = new Proxy(value as new () => object, {
        apply(target, self: unknown, args: unknown[]): unknown {
          noteUse(exports);
          return Reflect.apply(target, self, args);
        },
        construct(target, args: unknown[], newTarget): object {
          noteUse(exports);
          return Reflect.construct(
            target,
            args,
            newTarget === watched ? target : newTarget,
          ) as object;
        },
      });
      Reflect.set(exports, name, watched);
    }
  };
}
