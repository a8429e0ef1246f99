/** One run of one test of a controller project. It depends only on the project's code and the seed. */
import { setImmediate as drain } from "node:timers/promises";
import { fill } from "@/lib/i18n/fill";
import type { TestCluster, Tests } from "@/examples/controller/environment";
import { controllerEnvironment } from "@/cluster/real-cluster/controller";
import { ApiClient } from "@/labs/world/apiserver/client";
import { readRequest, type ApiRequest } from "@/labs/world/apiserver/request";
import { lineOf } from "@/labs/world/world";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/controller";
import { Simulation, type Capabilities } from "@/lib/sim";
import { restrictRequests } from "../real-cluster/guard";
import type { Project } from "../real-cluster/project";
import { startTestServer } from "./api-server";
import { faultyTransport, isWrite, type Fault } from "./faulty-transport";

export interface Run {
  /** Evaluates the project again, so that a restart also resets its module variables. */
  readonly load: () => Project;
  readonly test: Tests[string];
  /** With 0, no faults are injected. */
  readonly seed: number;
  readonly locale: Locale;
}

export interface SimulationResult {
  readonly failure?: { readonly error: unknown };
  /** The requests, faults and log entries, each with its virtual time. */
  readonly history: readonly string[];
  /** A message for each thing that was requested, and that the server lacks. */
  readonly gaps: ReadonlySet<string>;
}

const namespace = "reconcile-run";
const faultChance = 0.15;
/**
 * After this many faults, none is injected until the next `settle` has ended, so that a correct
 * controller always catches up.
 */
const faultsPerSettle = 4;
/** In virtual ms. It is longer than the informer's and the work queue's backoff after those faults. */
const quietPeriod = 60_000;
/** A controller that exceeds either limit in one `settle` is taken to write forever. */
const settleLimit = { writes: 500, ms: 3_600_000 };

export async function simulate({ load, test, seed, locale }: Run): Promise<SimulationResult> {
  const words = messages[locale];
  const sim = new Simulation({ seed, drain, trace: { limit: 0 } });
  const history: string[] = [];
  const record = (who: string, text: string) =>
    history.push(`${(sim.now / 1000).toFixed(3).padStart(9)} s  ${who.padEnd(10)}  ${text}`);
  const describe = (request: ApiRequest) => lineOf({ ...request, namespace: "" });

  const { crd, rules } = load();
  const gaps = new Set<string>();
  const api = startTestServer(sim, {
    crd,
    rules,
    explainMissing(name) {
      const text = fill(words.notSimulated, { name });
      gaps.add(text);
      return text;
    },
  });
  const server = restrictRequests(
    api.forController,
    { rights: { namespaced: rules, clusterWide: [] } },
    namespace,
  );

  let faultsLeft = faultsPerSettle;
  let writes = 0;
  let stopped = false;
  let lastActivity = 0;

  function draw(...faults: Fault[]): Fault | undefined {
    if (seed === 0 || faultsLeft === 0 || sim.random.next() >= faultChance) return undefined;
    faultsLeft--;
    lastActivity = sim.now;
    return sim.random.pick(faults);
  }

  function program({ clock, random }: Capabilities): Promise<void> {
    record("controller", words.started);

    const roundTripper = faultyTransport(server, {
      clock,
      random,
      draw,
      causeConflict: api.touch,
      onRequest(request, status, fault) {
        const note = fault ? `  ! ${words.faults[fault]}` : "";
        record("controller", `${describe(request)} → ${status}${note}`);
        if (isWrite(request)) {
          writes++;
          lastActivity = sim.now;
        }
        if (fault !== "crash") return;
        controller.crash();
        sim.clock.setTimer(sim.random.int(100, 2_000), () => stopped || controller.restart());
      },
      onWatchFault(request, fault) {
        record("controller", `${describe(request)}  ! ${words.faults[fault]}`);
        // The informer cannot resume from a compacted version, so it has to list again.
        if (fault === "brokenWatch") api.compact();
      },
    });

    const write = (message: string, fields?: object) =>
      void record("log", fields ? `${message} ${JSON.stringify(fields)}` : message);
    const log = { info: write, warn: write, state: () => {} };
    return load().start(controllerEnvironment({ clock, random, log, roundTripper, namespace }));
  }

  const client = new ApiClient(async (http) => {
    const response = await api.forTest(http);
    const request = readRequest(http);
    if (request && isWrite(request)) record("test", `${describe(request)} → ${response.status}`);
    return response;
  });
  const cluster: TestCluster = {
    resource: (resource) => client.resource(resource, namespace),
    waitUpTo: (ms) => sim.clock.sleep(sim.random.int(0, ms)),
    async settle() {
      const began = (lastActivity = sim.now);
      writes = 0;
      while (sim.now < lastActivity + quietPeriod) {
        if (writes > settleLimit.writes || sim.now - began > settleLimit.ms)
          throw new Error(fill(words.neverSettles, { writes }));
        await sim.clock.sleep(2_000);
      }
      faultsLeft = faultsPerSettle;
    },
    async whileStopped(steps) {
      stopped = true;
      controller.crash();
      record("test", words.stopped);
      await steps();
      // Gives the garbage collector time to act first.
      await sim.clock.sleep(1_000);
      stopped = false;
      controller.restart();
    },
  };

  const controller = sim.spawn("controller", program);
  const unhandled = (error: unknown) => sim.reportUnhandled(error);
  process.on("unhandledRejection", unhandled);
  try {
    await sim.drive(() => test(cluster));
    return { history, gaps };
  } catch (error) {
    return { failure: { error }, history, gaps };
  } finally {
    process.off("unhandledRejection", unhandled);
  }
}
