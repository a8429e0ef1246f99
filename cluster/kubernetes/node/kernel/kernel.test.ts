import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type { CgroupSettings } from "./cgroup";
import { Kernel } from "./kernel";
import { mebibyte as Mi, type Usage } from "@/cluster/basics/usage";

/** A machine with two cores and 1000Mi. Each container also has an idle 2Mi. */
function machine() {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const timers: number[] = [];
  const clock = {
    ...sim.clock,
    now: () => sim.now,
    setTimer: (ms: number, action: () => void) => (timers.push(ms), sim.clock.setTimer(ms, action)),
  };
  const kernel = new Kernel(clock, { cpu: 2_000, memory: 1_000 * Mi });
  const killed: string[] = [];
  function start(name: string, usage?: Usage, settings: Partial<CgroupSettings> = {}) {
    const cgroup = kernel.start(
      {
        podUid: name,
        container: name,
        command: name,
        oomScoreAdj: 1_000,
        memoryLimit: Infinity,
        cpuLimit: Infinity,
        cpuRequest: 0,
        ...settings,
      },
      { isRunning: () => true, kill: () => void killed.push(`${name} at ${sim.now}`) },
    );
    if (usage) cgroup.add(usage);
    return cgroup;
  }
  return { sim, kernel, timers, killed, start };
}

describe("a machine's kernel", () => {
  it("sets no timer while nothing will cross a limit", async () => {
    const { sim, kernel, timers, start } = machine();
    void kernel.whenAvailableBelow(100 * Mi);
    start("idle", undefined, { memoryLimit: 64 * Mi });
    const cache = start("cache", { leak: Mi, maxGrowth: 50 * Mi }, { memoryLimit: 64 * Mi });
    await sim.advance(600_000);
    expect([timers, cache.memory]).toEqual([[], 52 * Mi]);
  });

  it("frees the memory of a request after its time, so only a burst passes the limit", async () => {
    const { sim, killed, start } = machine();
    const server = start(
      "server",
      { perRequest: 40 * Mi, heldFor: 5_000 },
      { memoryLimit: 102 * Mi },
    );
    for (let i = 0; i < 10; i++) await sim.advance(3_000).then(() => server.serve());
    expect([killed, server.memory]).toEqual([[], 82 * Mi]);
    await sim.advance(5_000);
    expect([server.memory, server.peak]).toEqual([2 * Mi, 82 * Mi]);
    for (let i = 0; i < 3; i++) server.serve();
    await sim.advance(1);
    expect(killed).toEqual(["server at 35000"]);
  });

  it("kills a container at the moment that it passes its limit", async () => {
    const { sim, killed, start } = machine();
    const limit = { memoryLimit: 102 * Mi };
    const peak = start("peak", { memory: 50 * Mi, peak: 200 * Mi, startup: 4_000 }, limit);
    start("leak", { memory: 50 * Mi, startup: 1_000, leak: 10 * Mi }, limit);
    const requests = start("requests", { perRequest: 40 * Mi }, limit);
    for (let i = 0; i < 3; i++) await sim.advance(10_000).then(() => requests.serve());
    await sim.advance(1);
    expect(killed).toEqual(["peak at 1001", "leak at 6001", "requests at 30000"]);
    expect(peak.oomKill).toMatchObject({ scope: "limit", wasStarting: true, bytes: 102 * Mi });
  });

  it("needs only one timer for a tiny leak at the limit", async () => {
    const { sim, timers, killed, start } = machine();
    start("full", { memory: 2 * Mi, leak: 1e-20 }, { memoryLimit: 4 * Mi });
    await sim.advance(1_000);
    expect([timers, killed]).toEqual([[3], ["full at 3"]]);
  });

  it("kills by usage and oom_score_adj when the machine is full", async () => {
    const { sim, killed, start } = machine();
    start("guaranteed", { memory: 400 * Mi }, { oomScoreAdj: -997 });
    start("small", { memory: 50 * Mi });
    start("large", { memory: 150 * Mi });
    start("burstable", { leak: 100 * Mi }, { oomScoreAdj: 500 });
    await sim.advance(60_000);
    expect(killed.map((one) => one.split(" ")[0])).toEqual(["large", "small", "burstable"]);
  });

  it("prolongs a start by the CPU limit, and counts the throttling", async () => {
    const { sim, start } = machine();
    const cgroup = start("slow", { startup: 2_000, cpu: 100 }, { cpuLimit: 250 });
    await sim.advance(7_999);
    expect([cgroup.isStarting, cgroup.cpu]).toEqual([true, 250]);
    await sim.advance(2_001);
    expect([cgroup.isStarting, cgroup.cpu]).toEqual([false, 100]);
    expect(cgroup.cpuTimes).toEqual({
      used: 2_200,
      busy: 10_000,
      limited: 8_000,
      throttled: 6_000,
    });
  });

  it("shares scarce cores by the requests", () => {
    const { kernel, start } = machine();
    start("modest", { cpu: 200 }, { cpuRequest: 500 });
    start("a", { cpu: 2_000 }, { cpuRequest: 200 });
    start("b", { cpu: 2_000 }, { cpuRequest: 100 });
    const cpu = ["modest", "a", "b"].map((name) => kernel.statsOf(name)[0]?.cpu);
    expect(cpu).toEqual([200, 1_200, 600]);
  });

  it("shares the cores despite a request that is too large for a number", () => {
    const { kernel, start } = machine();
    start("huge", { cpu: 500 }, { cpuRequest: Infinity });
    expect(kernel.statsOf("huge")[0]?.cpu).toBe(500);
  });
});
