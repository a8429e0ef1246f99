import type { ContainerFilter, PodSandboxFilter } from "@reconcile/api";

/** Addresses of one node's range, each given once until it is given back. */
export class AddressPool {
  readonly #taken = new Set<string>();

  take(): string {
    let last = 2;
    while (this.#taken.has(`10.244.1.${last}`)) last++;
    const address = `10.244.1.${last}`;
    this.#taken.add(address);
    return address;
  }

  give(address: string): void {
    this.#taken.delete(address);
  }
}

/** Ids that look like an engine's, and differ from one engine to the other. */
export function idMaker(salt: number): () => string {
  let made = 0;
  return () => {
    made += 1;
    const high = Math.imul(made + salt * 7919, 2654435761) >>> 0;
    const low = Math.imul(made * 31 + salt, 2246822519) >>> 8;
    return high.toString(16).padStart(8, "0") + (low & 0xffff).toString(16).padStart(4, "0");
  };
}

/** Whether `labels` has all of `wanted`, with the same values. */
export function hasLabels(
  labels: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>> = {},
): boolean {
  return Object.entries(wanted).every(([key, value]) => labels[key] === value);
}

/** Whether a sandbox or a container passes the filter of a CRI list call. */
export function matchesFilter(
  {
    id,
    state,
    labels,
    podSandboxId,
  }: {
    readonly id: string;
    readonly state: string;
    readonly labels: Readonly<Record<string, string>>;
    readonly podSandboxId?: string;
  },
  filter: ContainerFilter | (PodSandboxFilter & { readonly podSandboxId?: undefined }),
): boolean {
  return (
    (filter.id ?? id) === id &&
    (filter.state ?? state) === state &&
    (filter.podSandboxId ?? podSandboxId) === podSandboxId &&
    hasLabels(labels, filter.labelSelector)
  );
}

/** A container as the trace shows it, whichever engine runs it. */
export interface ShownContainer {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly state: string;
  /** The sandbox whose network it shares; its own id for a sandbox that is a container. */
  readonly sandbox?: string;
  readonly ip: string;
}

/** A pod's sandbox as the trace shows it. */
export interface ShownSandbox {
  readonly id: string;
  readonly name: string;
  readonly state: string;
  readonly ip: string;
}
