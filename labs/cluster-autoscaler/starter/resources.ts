import {
  parseResourceList,
  podRequests,
  type Node,
  type Pod,
  type Quantities,
} from "@reconcile/api";

/** CPU in millicores, memory in bytes. */
export interface Amounts {
  readonly cpu: number;
  readonly memory: number;
}

/** The total requests of these pods. */
export function requestsOf(pods: readonly Pod[]): Amounts {
  const total = { cpu: 0, memory: 0 };
  for (const pod of pods) {
    const { cpu, memory } = amountsOf(pod.spec ?? pod, () => podRequests(pod));
    total.cpu += cpu;
    total.memory += memory;
  }
  return total;
}

/** The resources that a node can allocate to pods. */
export function allocatableOf(node: Node): Amounts {
  return amountsOf(node.status ?? node, () => parseResourceList(node.status?.allocatable));
}

// Simulations ask about the same objects over and over, and parsing quantities is slow.
const parsed = new WeakMap<object, Amounts>();

function amountsOf(key: object, parse: () => Quantities): Amounts {
  const known = parsed.get(key);
  if (known !== undefined) return known;
  const { cpu, memory } = parse();
  const amounts = Object.freeze({ cpu: cpu?.milliValue() ?? 0, memory: memory?.value() ?? 0 });
  parsed.set(key, amounts);
  return amounts;
}
