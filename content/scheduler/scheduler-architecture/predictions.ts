import { fit, given, nodeAdd, pod } from "@/labs/scheduling-queue/public/predictions";
import { PriorityQueue } from "@/labs/scheduling-queue/solution/priority_queue";
import { node } from "@/labs/world/manifests";
import { ManualClock } from "@/lib/sim/manual-clock";

function queueWithOnePod(clock: ManualClock): PriorityQueue {
  const queue = new PriorityQueue({ clock, ...given, enqueueExtensions: [fit] });
  queue.run();
  queue.add(pod("web"));
  return queue;
}

/** Pops a pod and returns it as refused for its requests. `inFlight` runs in between. */
async function refuse(queue: PriorityQueue, inFlight?: () => void): Promise<void> {
  const info = await queue.pop();
  if (info === undefined) throw new Error("The queue was closed.");
  inFlight?.();
  info.unschedulablePlugins.add(fit.name);
  queue.addUnschedulableIfNotPresent(info);
}

/** Counts the further attempts that a refused pod gets in four minutes without events. */
export async function retriesWithoutEvents(): Promise<string> {
  const clock = new ManualClock();
  const queue = queueWithOnePod(clock);
  await refuse(queue);
  let attempts = 0;
  for (let second = 1; second <= 240; second++) {
    clock.advanceTo(second * 1000);
    if (queue.podsInActiveQ().length === 0) continue;
    attempts += 1;
    await refuse(queue);
  }
  return `attempts: ${attempts}`;
}

/** Adds a node while a pod is in flight, and says where the pod is after its refusal. */
export async function eventInFlight(): Promise<string[]> {
  const queue = queueWithOnePod(new ManualClock());
  await refuse(queue, () => queue.moveAllToActiveOrBackoffQueue(nodeAdd, undefined, node("n2")));
  return Object.entries({
    activeQ: queue.podsInActiveQ(),
    backoffQ: queue.podsInBackoffQ(),
    unschedulablePods: queue.unschedulablePods(),
  }).flatMap(([place, pods]) =>
    pods.map(({ podInfo }) => `${podInfo.pod.metadata?.name}: ${place}`),
  );
}
