import type { Text } from "@/lib/contract/text";
import type { Simulation } from "@/lib/sim";
import { startCluster, type Scenario } from "../play/scheduler";
import type { Job, Store } from "../play/store";
import type { Context } from "./student";

export function start(t: Context, scenario: Scenario, sim: Simulation = t.sim()) {
  return { sim, store: startCluster(sim, () => t.afresh(), scenario) };
}

/** Runs until all jobs have finished, and checks that no GPU ever had two claims. */
export function expectAllFinish(t: Context, sim: Simulation, store: Store, story: Text): void {
  const unfinished = () => [...store.states].filter(([, state]) => state !== "finished");
  while (sim.now < 120_000 && unfinished().length > 0 && store.collisions.length === 0)
    sim.advanceSync(1_000);

  t.expect(store.collisions, {
    en: `${story.en} These GPUs were allocated to two claims at once.`,
    zh: `${story.zh}下列 GPU 同时被分配给了两个 claim。`,
  }).toEqual([]);
  const holders = store.bound.join(", ");
  t.expect(
    unfinished().map(([job]) => job),
    {
      en: `${story.en} After two minutes, these jobs have still not run. ${holders ? `${holders} hold GPUs, and wait for the rest of their jobs.` : "No pod is running. Does the scheduler still count a free GPU as taken?"}`,
      zh: `${story.zh}两分钟过去了，下列作业仍未运行。${holders ? `${holders} 占着 GPU，等待各自作业的其余 Pod。` : "没有任何 Pod 在运行。调度器是不是还把空闲的 GPU 当成已占用？"}`,
    },
  ).toEqual([]);
}

/** Random jobs, with a stale cache, slow and refused writes, and a crash of the scheduler. */
export function survivesTrouble(t: Context, seed: number, hasGangs: boolean): void {
  const sim = t.sim({ seed });
  const { random } = sim;
  const jobs = [...(hasGangs ? "abc" : "abcde")].map((name): Job => ({
    name,
    at: random.int(100, 2_000),
    runs: random.int(500, 3_000),
    ...(hasGangs ? { pods: random.int(2, 4), isGang: true } : { gpus: random.int(1, 2) }),
  }));
  let refusals = 2;
  const scenario: Scenario = {
    gpus: [2, 2],
    jobs,
    lag: random.pick([700, 2_000]),
    writeTime: () => random.int(50, 900),
    refuses: () => random.int(0, 3) === 0 && refusals-- > 0,
  };
  const { store } = start(t, scenario, sim);
  sim.inject([{ kind: "crash", process: "scheduler", at: random.int(3_000, 8_000), for: 1_000 }]);
  expectAllFinish(t, sim, store, {
    en: "The cache was stale, some writes were slow or refused, and the scheduler crashed once.",
    zh: "缓存有延迟，部分写入很慢或被拒绝，调度器还崩溃了一次。",
  });
}
