import type { MayAddFault } from "@/lib/grader/harness/api";
import type { Schedule, Simulation } from "@/lib/sim";
import { membersUpTo, Scene } from "./scene";
import type { Context } from "./student";
import { versions } from "./upgrade";

const horizon = 15_000;
/** After the last fault, this is long enough for the operator to notice a dead connection and list again. */
const recovery = 7_000;
const until = 50_000;

/** Processes fail at random times while the cluster grows, loses a pod, is upgraded and shrinks. */
export function randomFaults(t: Context, count: number, skip = 0): Promise<void> {
  return t.schedules(
    {
      count,
      skip,
      processes: ["operator", "apiserver", "etcd"],
      until,
      faults: { horizon, count: 4, kinds: ["crash", "pause", "partition", "network"] },
    },
    (schedule, sim, mayAddFault) => randomLife(t, schedule, sim, mayAddFault),
  );
}

async function randomLife(
  t: Context,
  schedule: Schedule,
  sim: Simulation,
  mayAddFault: MayAddFault,
): Promise<void> {
  const scene = new Scene(t, sim);
  const { play } = scene;
  sim.inject(schedule.faults);
  await play.create(3);
  const size = sim.random.pick([2, 3, 4]);
  sim.at(sim.random.int(4_000, 9_000), () => {
    const name = sim.random.pick(membersUpTo(3));
    const loss = { en: `the pod ${name} is lost`, zh: `Pod ${name} 丢失` };
    if (mayAddFault(loss)) void play.losePod(name);
  });
  sim.at(sim.random.int(9_000, 14_000), () => void play.change({ version: "3.6.1", size }));
  await sim.run({ until: horizon + recovery });
  const voters = () => play.etcd.members.filter((member) => !member.includes("("));
  const outdated = () => versions(scene).filter((pod) => !pod.endsWith("v3.6.1"));
  const isDone = () =>
    voters().length === size && outdated().length === 0 && play.objects.length === 1 + 2 * size;
  await scene.until(isDone, schedule.until - sim.now);
  scene.expectSafe({ en: "long after the last fault", zh: "最后一次故障过去很久之后" });
  scene
    .expect(voters().length, {
      en: `Long after the last fault, the cluster should have ${size} healthy voting members`,
      zh: `最后一次故障过去很久之后，集群应有 ${size} 个在线且有投票权的成员`,
    })
    .toBe(size);
  scene
    .expect(outdated(), {
      en: "Long after the last fault, no pod should still run the old version",
      zh: "最后一次故障过去很久之后，不应再有 Pod 运行旧版本",
    })
    .toEqual([]);
}
