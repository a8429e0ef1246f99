import type { Schedule, Simulation } from "@/lib/sim";
import { membersUpTo, Scene } from "./scene";
import type { Context } from "./student";
import { versions } from "./upgrade";

const horizon = 15_000;
/** After the last fault, this is long enough for the operator to notice a dead connection and list again. */
const recovery = 7_000;
const until = 50_000;

/** Processes fail at random times while the cluster grows, loses a disk, is upgraded and shrinks. */
export function randomFaults(t: Context, count: number): Promise<void> {
  return t.schedules(
    {
      count,
      processes: ["operator", "apiserver", "etcd"],
      until,
      faults: { horizon, count: 4, kinds: ["crash", "pause", "partition", "network"] },
    },
    (schedule, sim) => randomLife(t, schedule, sim),
  );
}

async function randomLife(t: Context, schedule: Schedule, sim: Simulation): Promise<void> {
  const scene = new Scene(t, sim);
  const { play } = scene;
  sim.inject(schedule.faults);
  await play.create(3);
  const size = sim.random.pick([2, 3, 4]);
  sim.at(sim.random.int(4_000, 9_000), () => void play.losePod(sim.random.pick(membersUpTo(3))));
  sim.at(sim.random.int(9_000, 14_000), () => void play.change({ version: "3.6.1", size }));
  // Not until `schedule.until`: a run that was shortened has not settled, and says nothing.
  await sim.run({ until: horizon + recovery });
  const voters = () => play.etcd.members.filter((member) => !member.includes("("));
  const outdated = () => versions(scene).filter((pod) => !pod.endsWith("v3.6.1"));
  const isDone = () =>
    voters().length === size && outdated().length === 0 && play.objects.length === 1 + 2 * size;
  await scene.until(isDone, until - sim.now);
  scene.expectSafe({ en: "long after the last fault", zh: "最后一次故障过去很久之后" });
  scene
    .expect(voters().length, {
      en: `Members that are up and vote, long after the last fault, with size ${size}`,
      zh: `最后一次故障过去很久之后，size 为 ${size} 时，在线且有投票权的成员个数`,
    })
    .toBe(size);
  scene
    .expect(outdated(), {
      en: "Pods that still run the old version, long after the last fault",
      zh: "最后一次故障过去很久之后，仍在运行旧版本的 Pod",
    })
    .toEqual([]);
}
