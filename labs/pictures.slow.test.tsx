/** Holds the picture of every mutant's failure against the run that it shows. */
import path from "node:path";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { applyMutant } from "@/lib/grader/mutant";
import { TrustedRealm } from "@/lib/grader/trusted/realm";
import { labIds, readLab } from "@/lib/lab-folder/sources";
import type { Simulation, Trace } from "@/lib/sim";
import type { Moment, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { focusOf } from "@/lib/ui/trace-viewer/model/focus";
import { picturedMoment } from "@/lib/ui/trace-viewer/model/moment";
import { traceOf } from "@/lib/ui/trace-viewer/model/testing";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { listObservedEvents, readAuditedLab } from "@/scripts/shared/checks/audit/audit";
import { lensOf } from "./views";

/** Samples the processes of a simulation itself, without the kernel's record of their states. */
function watchStates(sim: Simulation) {
  const samplers = new Map<string, () => unknown>();
  const spawn = sim.spawn.bind(sim);
  const watchedSpawn: typeof spawn = (name, factory, options) => {
    const handle = spawn(name, factory, options);
    samplers.set(name, () => handle.component && options?.observe?.(handle.component));
    return handle;
  };
  Object.defineProperty(sim, "spawn", { value: watchedSpawn });

  return () =>
    [...samplers].flatMap(([name, sample]) => {
      try {
        return sample() === undefined ? [] : [[name, JSON.stringify(sample())] as const];
      } catch {
        return [[name, "null"] as const];
      }
    });
}

/** Runs each mutant's test, and yields the failures that have a trace. */
async function* runMutants(id: string) {
  const { solution, mutants } = await readLab(root, id);
  const lab = readAuditedLab(path.join(root, "build"), readManifest(id)!, solution);
  const realm = new TrustedRealm(lab.bundle);

  for (const mutant of mutants) {
    const watched: { sim: Simulation; sample: ReturnType<typeof watchStates> }[] = [];
    const options: Parameters<typeof listObservedEvents>[1] = {
      files: applyMutant(solution, mutant),
      start: { only: [mutant.killedBy] },
      maxIterations: 3_000_000,
      observe: () => ({
        createSimulation(simOptions, create) {
          const sim = create(simOptions);
          if (sim.keepsTrace) watched.push({ sim, sample: watchStates(sim) });
          return sim;
        },
        watchSearch: (_plan, search) => search(),
        noteNoAssertion() {},
      }),
    };
    const events = await listObservedEvents(lab, options, realm);
    const report = events.find((event) => event.type === "finished")?.report;
    if (!report?.trace?.events.length) continue;

    const { trace, traceFocus } = report;
    const shown = watched.findLast(({ sim }) => isTraceOf(sim, trace))!;
    yield { name: mutant.name, trace, traceFocus, states: shown.sample() };
  }
}

const isTraceOf = (sim: Simulation, { events }: Trace) =>
  events.length >= Math.min(sim.events, 100) &&
  events.every(
    (event) =>
      !sim.event(event.id) || JSON.stringify(sim.event(event.id)) === JSON.stringify(event),
  );

function drawnText({ Picture }: TraceLens, moment: Moment) {
  const html =
    Picture && renderToStaticMarkup(<Picture moment={moment} before={undefined} locale="en" />);
  return (html ?? "")
    .replace(/<[^>]+>/g, " ")
    .replace(/\s+/g, " ")
    .trim();
}

/** The blamed event, after the run has gone on with events that mean nothing. */
function blamedLater(trace: Trace, lens: TraceLens) {
  const last = trace.events.at(-1)!;
  const idle = { ...last, id: last.id + 1, kind: "timer", cause: -1, detail: null } as const;
  const events = [...trace.events, idle];
  const { focus, focusIsEnd } = focusOf({ ...trace, events }, events.length - 1, lens);
  return focusIsEnd ? undefined : focus;
}

describe.for(labIds(root))("%s", (id) => {
  it("draws nothing without data", async () => {
    const empty = modelOf(traceOf(["a"], [[0, "a", "start"]]));
    expect(drawnText(await lensOf(id), picturedMoment(empty, 0))).toBe("");
  });

  it("draws each mutant's final state, and blames only an event that was found", async () => {
    const lens = await lensOf(id);
    for await (const { name, trace, traceFocus, states } of runMutants(id)) {
      const model = modelOf(trace);
      const end = picturedMoment(model, model.size - 1);
      const drawn = states.map(([process]) => [process, JSON.stringify(end.states.get(process))]);
      expect.soft(drawn, name).toEqual(states);
      expect.soft(drawnText(lens, end), name).not.toMatch(/\bNaN\b|\[object /);

      const { focus, focusIsEnd } = focusOf(trace, traceFocus, lens);
      const hasStopped = ["error", "violation"].includes(trace.events[focus ?? -1]?.kind ?? "");
      if (!hasStopped)
        expect.soft(focusIsEnd ? undefined : focus, name).toBe(blamedLater(trace, lens));
    }
  }, 300_000);
});
