import type { Pod, PodInfo, ResourceList, Taint } from "@reconcile/api";
import {
  asFields,
  asInteger,
  asList,
  asName,
  asOneOf,
  type Driver,
} from "@/labs/world/break-it/driver";
import { MapCycleState } from "../framework/cycle_state";
import { IncrementalNodeInfo } from "../framework/node_info";
import { ParsedPodInfo } from "../framework/pod_info";
import type * as solution from "../solution";
import type { Steps } from "./steps";

type Modules = Pick<typeof solution, "taint_toleration" | "fit">;

const asResource = (value: unknown): string => asOneOf(value, ["cpu", "memory", "nvidia.com/gpu"]);
const asAmount = (value: unknown): string => String(asInteger(value, 0, 1_000));

function asRequests(value: unknown): ResourceList {
  const entries = Object.entries(asFields(value));
  return Object.fromEntries(entries.map(([name, amount]) => [asResource(name), asAmount(amount)]));
}

function asPod(value: unknown): Pod {
  const { requests = {}, tolerates = [] } = asFields(value);
  return {
    spec: {
      containers: [{ name: "app", resources: { requests: asRequests(requests) } }],
      tolerations: asList(tolerates, asName).map((key) => ({ key, operator: "Exists" })),
    },
  };
}

export default function createDriver(modules: Modules): Driver<Steps> {
  const taints: Taint[] = [];
  const allocatable: Record<string, string> = { cpu: "4", memory: "8", pods: "3" };
  const running: PodInfo[] = [];
  return {
    taint(key, effect) {
      const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"] as const;
      taints.push({ key: asName(key), effect: asOneOf(effect, effects) });
    },
    allocate(resource, amount) {
      allocatable[asResource(resource)] = asAmount(amount);
    },
    run(requests) {
      running.push(new ParsedPodInfo(asPod({ requests })));
    },
    filter(value) {
      const pod = asPod(value);
      const node = new IncrementalNodeInfo({ spec: { taints }, status: { allocatable } }, running);
      const state = new MapCycleState();
      const fit = new modules.fit.Fit();
      fit.preFilter(state, pod);
      const byTaints = new modules.taint_toleration.TaintToleration().filter(state, pod, node);
      const rejection = byTaints ?? fit.filter(state, pod, node);
      return rejection ? [rejection.code, ...rejection.reasons] : ["Success"];
    },
  };
}
