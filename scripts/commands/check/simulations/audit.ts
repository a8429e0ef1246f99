/** Runs a lab's tests against its reference on V8, and watches their simulations. */
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { findTestLine, type TestSources } from "@/lib/contract/test-sources";
import { compile } from "@/lib/grader/compile";
import type { Factory } from "@/lib/grader/harness/loader";
import type { RunObserver } from "@/lib/grader/harness/observed-run";
import type { StartOptions } from "@/lib/grader/harness/protocol";
import { TrustedRealm } from "@/lib/grader/trusted/realm";
import type { Place } from "./calls";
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
  readonly hasPassed: boolean;
}

/** Correct code may search an erased disk forever, so that run has a limit on each module's loops. */
const mostIterations = 5_000_000;

/** @param compiled a module that was compiled with `rounds`, and so takes a handler for the limit */
function limitLoops(compiled: unknown): Factory {
  return (compiled as (onLimit: () => never) => Factory)(() => {
    throw new Error("The loop does not end.");
  });
}

export async function auditLab(
  { manifest, bundle, lines, solution }: AuditedLab,
  { erasesDisks = false, ...start }: Partial<StartOptions> & { erasesDisks?: boolean } = {},
): Promise<Audit> {
  let usedCopies: Set<object> | undefined;
  const host: AuditHost = {
    isVitest: manifest.hasTimers ?? false,
    erasesDisks,
    locate: () => lines && locateCaller(lines),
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
  const observer: RunObserver = {
    begin: (test) => void tests.set(test, new TestAudit(host)),
    mark: () => () => {},
    print: () => {},
    findSimulationObserver: (test) => tests.get(test),
  };
  const realm = new TrustedRealm(bundle);
  const rounds = erasesDisks ? mostIterations : undefined;
  const { modules } = compile(solution, {
    ...manifest,
    skipsLanguageHints: true,
    ...(rounds && { rounds }),
  });
  const given = manifest.files.filter(({ readonly }) => readonly).map(({ path }) => path);
  for (const module of modules)
    realm.define(module, (compiled) => {
      const factory = rounds ? limitLoops(compiled) : compiled;
      if (given.includes(module.path)) return factory;
      return watchExports(factory, (copy) => usedCopies?.add(copy));
    });
  const events = await realm.run({ seed: 1, ...start }, observer);
  const hasPassed = events.every(
    (event) =>
      event.type !== "stopped" && (event.type !== "finished" || event.report.status === "passed"),
  );
  return { tests, hasPassed };
}

function locateCaller(lines: TestSources): Place | undefined {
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
