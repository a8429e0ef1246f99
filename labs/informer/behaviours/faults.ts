import type { Pod } from "@reconcile/api";
import {
  faultScenario,
  type FaultSetting,
  type Watched,
} from "@/labs/world/pod-watch/fault-scenario";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import type { World } from "@/labs/world/pod-watch/scene";
import type { Builder, Context } from "./student";

/** An informer of two handlers, a quick one and a slow one. */
function plain(t: Context): (world: World) => Watched {
  return (world) => {
    const informer = new t.student.informer.Informer<Pod>({
      ...world,
      beforePop: () => world.clock.sleep(world.random.int(0, 60)),
    });
    const recorders = [
      new Recorder(),
      new Recorder(() => world.clock.sleep(world.random.int(0, 400))),
    ];
    for (const recorder of recorders) informer.addEventHandler(recorder);
    return { informer, recorders };
  };
}

export function informerFaults(t: Context, setting: FaultSetting): Promise<void> {
  return faultScenario(t, plain(t), setting);
}

export function faultTests(lab: Builder): void {
  lab.test(
    "faults.quiet",
    {
      en: "Without faults, the store follows every change",
      zh: "没有故障时，本地缓存能反映每一次变化",
    },
    (t) => informerFaults(t, { count: 1, faults: 0, compacts: false }),
  );
  lab.test(
    "faults.schedules",
    {
      en: "Under random faults, the store eventually matches the server",
      zh: "无论出什么故障，最终本地缓存与服务端一致",
    },
    (t) => informerFaults(t, { count: 3, faults: 4, compacts: true }),
  );
}
