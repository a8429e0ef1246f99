/** Repeats tests with other code, or in a simulation that lacks something. */
import type { SourceFiles } from "@/lib/contract/report";
import type { SimulationObserver } from "@/lib/grader/harness/observed-run";
import type { LinkOptions, Simulation } from "@/lib/sim";
import { describeViolation } from "@/lib/sim/core/invariant";
import { locateCaller, runObserved, type AuditedLab } from "../../../shared/checks/audit/audit";
import { identifyInvariant, nameLine } from "../../../shared/checks/audit/calls";
import { intercept } from "../../../shared/checks/audit/intercept";

/** Changes a simulation that a test has just created. */
export interface Alteration {
  readonly muteFailure?: () => void;
  network?(options: LinkOptions): LinkOptions;
  apply(sim: Simulation): void;
}

/**
 * An altered run may never end. It has limits on the iterations of each module's loops, and on its
 * events and calls of the simulation, which may be several times as many as the solution's events.
 */
const maxIterations = 5_000_000;
const limitSteps = (usualEvents: number): number => 20_000 + 10 * usualEvents;

const doNothing = (): void => {};
const keepOnlyDelay = ({ delay }: LinkOptions): LinkOptions =>
  delay === undefined ? {} : { delay };

export const withoutFaults: Alteration = {
  network: keepOnlyDelay,
  apply(sim) {
    intercept(sim, "inject", doNothing);
    intercept(sim, "partition", () => doNothing);
    intercept(sim, "link", (link, from, to, options) => link(from, to, keepOnlyDelay(options)));
    intercept(sim, "spawn", (spawn, ...args) =>
      Object.defineProperties(spawn(...args), {
        crash: { value: doNothing },
        pause: { value: doNothing },
      }),
    );
  },
};

export const withErasedDisks: Alteration = {
  apply(sim) {
    intercept(sim, "spawn", (spawn, name, factory, options) => {
      const startEmpty: typeof factory = (capabilities) => {
        for (const key of capabilities.disk.keys()) capabilities.disk.delete(key);
        return factory(capabilities);
      };
      return spawn(name, startEmpty, options);
    });
  },
};

/** A violated invariant is only reported, so that it cannot hide another by ending the run. */
export function withMutedInvariants(lab: AuditedLab, report: (key: string) => void): Alteration {
  return {
    apply(sim) {
      intercept(sim, "invariant", (invariant, name, check) => {
        const key = identifyInvariant(name, locateCaller(lab));
        let isViolated = false;
        invariant(name, (touched) => {
          isViolated ||= findsViolation(() => check(touched));
          if (isViolated) report(key);
          return undefined;
        });
      });
    },
  };
}

/** The same for assertions. Invariants still run, because they may contain some. */
export function withMutedAssertions(lab: AuditedLab, report: (line: string) => void): Alteration {
  return {
    ...withMutedInvariants(lab, doNothing),
    muteFailure() {
      const at = locateCaller(lab);
      if (at) report(nameLine(at));
    },
  };
}

/** An invariant may also assert or throw. A starter's unwritten function shows nothing about it. */
function findsViolation(check: () => unknown): boolean {
  try {
    return describeViolation("", check()) !== undefined;
  } catch (error) {
    return !/^TypeError|not written yet/.test(String(error));
  }
}

/**
 * @param usualEvents the number of events in the solution's run of all tests
 * @returns a text that identifies the first failure, or undefined if the tests pass
 */
export function runAltered(
  lab: AuditedLab,
  usualEvents: number,
  { files, only, alteration }: { files: SourceFiles; only: string[]; alteration: Alteration },
): Promise<string | undefined> {
  let stepsLeft = limitSteps(usualEvents);
  const step = (): void => {
    if (--stepsLeft < 0) throw new Error("The run does not end.");
  };

  const observer: SimulationObserver = {
    watchSearch: (_plan, search) => search(),
    noteNoAssertion: doNothing,
    muteFailure: alteration.muteFailure,
    createSimulation(options, create) {
      const network = alteration.network?.(options.network ?? {});
      const sim = create({ ...options, ...(network && { network }) });

      sim.invariant("the run ends", () => void step());
      for (const method of ["run", "runSync", "advance"] as const) {
        intercept(sim, method, (run, ...args) => {
          step();
          return Reflect.apply(run, sim, args);
        });
      }

      alteration.apply(sim);
      return sim;
    },
  };

  const start = { only, failFast: true, revealHidden: true };
  return runObserved(lab, { files, start, maxIterations, observe: () => observer });
}
