import {
  ActionType,
  deepEqual,
  isControlledBy,
  isNotFound,
  nodeSelectorMatches,
  type ClusterEventWithHint,
  type CycleState,
  type FrameworkPlugin,
  type NodeInfo,
  type PluginStatus,
  type Pod,
  type PostFilterReturn,
  type PreFilterReturn,
  type QueueingHintFn,
} from "@reconcile/api";
import { allocate, SearchTimeout, type Inventory } from "@/labs/gpus/solution/allocator";
import { Ledger, takenDevices } from "@/labs/gpus/solution/ledger";
import type { Allocation, ResourceClaim } from "@/labs/gpus/solution/resources";
import { newStatus, unresolvable, unschedulable } from "@/labs/scheduler/solution/status";
import { evaluateSelector } from "../../apiserver/cel/device-selector";
import { isTerminating, nameOf, namespaceOf, uidOf } from "@/cluster/basics/objects/objects";
import {
  claimFinalizer,
  claimNameOf,
  claimStatusesOf,
  deallocated,
  deviceResource,
  isReservedFor,
  patchClaim,
  podClaimsOf,
  reservationsWith,
} from "../../controllers/pod-claims";
import { messageOf } from "@/lib/contract/message-of";
import { DeviceCaches, type DeviceContext } from "../device-caches";

/** The plugin's data for one attempt to schedule a pod. */
interface Attempt {
  readonly claims: readonly ResourceClaim[];
  readonly inventory: Inventory;
  /** For each node that fits, the pod's claims with their allocations. */
  readonly byNode: Map<string, ResourceClaim[]>;
  /** The allocated claims that some node could not reach. */
  readonly unreachable: Set<ResourceClaim>;
  clone(): Attempt;
}

const writeAttempts = 5;

const allocationOf = ({ status }: ResourceClaim): Allocation | undefined => status?.allocation;

function evaluate(...args: Parameters<typeof evaluateSelector>): boolean {
  try {
    return evaluateSelector(...args);
  } catch (cause) {
    throw new Error(`selector ${args[0]}: CEL runtime error: ${messageOf(cause)}`, { cause });
  }
}

const afterClaimChange: QueueingHintFn = (pod, before, after) => {
  const [old, claim] = [before, after] as (ResourceClaim | undefined)[];
  if (old && allocationOf(old) && !(claim && allocationOf(claim))) return "Queue";
  const isOwn = claim && podClaimsOf(pod).some((one) => claimNameOf(pod, one) === nameOf(claim));
  return isOwn && !(old && deepEqual(old.status, claim.status)) ? "Queue" : "QueueSkip";
};

const afterPodChange: QueueingHintFn = (_pod, before, after) =>
  deepEqual(claimStatusesOf(before as Pod), claimStatusesOf(after as Pod)) ? "QueueSkip" : "Queue";

/** Allocates and reserves a pod's ResourceClaims with the code of the lab `gpus` (plugins/dynamicresources). */
export class DynamicResources implements FrameworkPlugin {
  readonly name = "DynamicResources";
  readonly #context: DeviceContext;
  readonly #ledger = new Ledger();
  /** The UIDs of the pods that are about to write each assumed claim. Pods may share one. */
  readonly #writers = new Map<string, Set<string>>();
  #started: DeviceCaches | undefined;

  constructor(context: DeviceContext) {
    this.#context = context;
  }

  /** The watches start with the first pod that has a claim. */
  get #caches(): DeviceCaches {
    return (this.#started ??= new DeviceCaches(this.#context));
  }

  eventsToRegister(): readonly ClusterEventWithHint[] {
    const { Add, Update, All, UpdateNodeLabel, UpdateOther, Delete } = ActionType;
    return [
      { event: { resource: "Node", actionType: Add | UpdateNodeLabel } },
      {
        event: { resource: "resource.k8s.io/ResourceClaim", actionType: All },
        queueingHintFn: afterClaimChange,
      },
      { event: { resource: "resource.k8s.io/ResourceSlice", actionType: All } },
      { event: { resource: "resource.k8s.io/DeviceClass", actionType: Add | Update } },
      { event: { resource: "TargetPod", actionType: UpdateOther }, queueingHintFn: afterPodChange },
      // A failed binding frees devices that no claim ever showed.
      { event: { resource: "AssignedPod", actionType: Delete } },
    ];
  }

  preEnqueue(pod: Pod): PluginStatus | undefined {
    if (podClaimsOf(pod).length === 0) return undefined;
    const found = this.#claimsOf(pod, this.#caches.claims);
    return typeof found === "string" ? unresolvable(found) : undefined;
  }

  preFilter(state: CycleState, pod: Pod): PreFilterReturn | undefined {
    if (podClaimsOf(pod).length === 0) return { status: newStatus("Skip") };
    const { slices, classes } = this.#caches;
    const all = this.#ledger.current(this.#caches.claims);
    const claims = this.#claimsOf(pod, all);
    if (typeof claims === "string") return { status: unresolvable(claims) };
    for (const claim of claims.filter((one) => !allocationOf(one))) {
      for (const { name, exactly } of claim.spec.devices?.requests ?? []) {
        if (!classes.some((one) => nameOf(one) === exactly.deviceClassName)) {
          return {
            status: unresolvable(
              `request ${name}: device class ${exactly.deviceClassName} does not exist`,
            ),
          };
        }
      }
    }
    const attempt: Attempt = {
      claims,
      inventory: { slices, classes, taken: takenDevices(all), evaluate },
      byNode: new Map(),
      unreachable: new Set(),
      clone: () => attempt,
    };
    state.write(this.name, attempt);
    return undefined;
  }

  /** Its refusals are unresolvable, because preemption doesn't know about devices. */
  filter(state: CycleState, _pod: Pod, { name, node }: NodeInfo): PluginStatus | undefined {
    const attempt = state.read<Attempt>(this.name);
    if (!attempt) return undefined;
    const pending = attempt.claims.filter((claim) => !allocationOf(claim));
    let allocations: Allocation[] | undefined;
    try {
      allocations = pending.length > 0 ? allocate(pending, node, attempt.inventory) : [];
    } catch (error) {
      if (error instanceof SearchTimeout) return unresolvable(error.message);
      return newStatus("Error", messageOf(error));
    }
    if (!allocations) return unresolvable("cannot allocate all claims");
    const unreachable = attempt.claims.filter((claim) => {
      const selector = allocationOf(claim)?.nodeSelector;
      return selector && !nodeSelectorMatches(selector, node);
    });
    for (const claim of unreachable) attempt.unreachable.add(claim);
    if (unreachable.length > 0) return unresolvable("resourceclaim not available on the node");
    const allocated = (claim: ResourceClaim): ResourceClaim =>
      allocationOf(claim)
        ? claim
        : { ...claim, status: { allocation: allocations[pending.indexOf(claim)] } };
    attempt.byNode.set(name, attempt.claims.map(allocated));
    return undefined;
  }

  /** Deallocates a claim that ties the pod to a node on which it doesn't fit, unless another pod uses it. */
  async #deallocate({ unreachable }: Attempt, pod: Pod): Promise<string> {
    const unused = [...unreachable].find(
      (claim) =>
        !this.#writers.has(uidOf(claim)) &&
        (claim.status?.reservedFor ?? []).every(({ uid }) => uid === uidOf(pod)),
    );
    if (!unused) return "still not schedulable";
    await patchClaim(this.#context.client, unused, { status: deallocated });
    return "deallocation of ResourceClaim completed";
  }

  /** Runs this plugin's PostFilter before another's. A pod without claims goes straight to the other, with no extra wait. */
  before(next: FrameworkPlugin): FrameworkPlugin {
    return {
      name: next.name,
      preEnqueue: next.preEnqueue?.bind(next),
      eventsToRegister: next.eventsToRegister?.bind(next),
      postFilter: (state, pod, diagnosis) => {
        const attempt = state.read<Attempt>(this.name);
        if (!attempt) return next.postFilter!(state, pod, diagnosis);
        return this.#deallocate(attempt, pod).then(async (reason): Promise<PostFilterReturn> => {
          const { status, ...rest } = await next.postFilter!(state, pod, diagnosis);
          const isRefused = status.code === "Unschedulable";
          return { ...rest, status: isRefused ? unschedulable(reason, ...status.reasons) : status };
        });
      },
    };
  }

  reserve(state: CycleState, pod: Pod, nodeName: string): undefined {
    const attempt = state.read<Attempt>(this.name);
    for (const claim of attempt?.byNode.get(nodeName) ?? []) {
      const uid = uidOf(claim);
      if (!attempt!.claims.includes(claim) && !this.#writers.has(uid)) {
        this.#ledger.assume(claim);
        this.#writers.set(uid, new Set());
      }
      this.#writers.get(uid)?.add(uidOf(pod));
    }
  }

  unreserve(state: CycleState, pod: Pod, nodeName: string): void {
    for (const claim of state.read<Attempt>(this.name)?.byNode.get(nodeName) ?? []) {
      const writers = this.#writers.get(uidOf(claim));
      if (!writers?.delete(uidOf(pod)) || writers.size > 0) continue;
      this.#writers.delete(uidOf(claim));
      this.#ledger.forget(claim);
    }
  }

  preBindPreFlight(state: CycleState): { status: PluginStatus } | undefined {
    return state.read(this.name) ? undefined : { status: newStatus("Skip") };
  }

  async preBind(state: CycleState, pod: Pod, nodeName: string): Promise<undefined> {
    for (const claim of state.read<Attempt>(this.name)?.byNode.get(nodeName) ?? []) {
      // Each attempt reads the claim first, so it also finds a write whose response was lost.
      for (let attempt = 1; ; attempt++) {
        try {
          const written = await this.#write(claim, pod);
          if (this.#writers.delete(uidOf(claim))) this.#ledger.confirm(written);
          break;
        } catch (error) {
          if (attempt === writeAttempts || isNotFound(error)) throw error;
        }
      }
    }
  }

  /** Writes the finalizer, and then the allocation together with the pod's reservation. */
  async #write(chosen: ResourceClaim, pod: Pod): Promise<ResourceClaim> {
    const { client } = this.#context;
    let claim = await deviceResource(client, "resourceclaims", namespaceOf(pod)).get(
      nameOf(chosen),
    );
    const stored = allocationOf(claim);
    const allocation = allocationOf(chosen);
    const isUnchanged = stored
      ? deepEqual(stored.devices.results, allocation?.devices.results)
      : this.#writers.has(uidOf(claim));
    if (uidOf(claim) !== uidOf(chosen) || isTerminating(claim) || !isUnchanged)
      throw new Error(`claim ${namespaceOf(pod)}/${nameOf(claim)} has changed in the meantime`);
    if (isReservedFor(claim, pod)) return claim;
    const { finalizers = [] } = claim.metadata ?? {};
    if (!stored && !finalizers.includes(claimFinalizer))
      claim = await patchClaim(client, claim, { finalizers: [...finalizers, claimFinalizer] });
    return patchClaim(client, claim, {
      status: { allocation: stored ?? allocation, reservedFor: reservationsWith(claim, pod) },
    });
  }

  /** The pod's claims, or the reason why it has to wait for one. */
  #claimsOf(pod: Pod, all: readonly ResourceClaim[]): ResourceClaim[] | string {
    if (!this.#caches.hasSynced) return "waiting for the caches of devices";
    const claims = new Set<ResourceClaim>();
    for (const podClaim of podClaimsOf(pod)) {
      const name = claimNameOf(pod, podClaim);
      if (!name) return `pod "${namespaceOf(pod)}/${nameOf(pod)}": ResourceClaim not created yet`;
      const claim = all.find(
        (one) => nameOf(one) === name && namespaceOf(one) === namespaceOf(pod),
      );
      if (!claim) return `could not find ResourceClaim "${namespaceOf(pod)}/${name}"`;
      if (isTerminating(claim)) return `resourceclaim "${name}" is being deleted`;
      if (podClaim.resourceClaimTemplateName && !isControlledBy(claim, pod))
        return `ResourceClaim ${namespaceOf(pod)}/${name} was not created for this pod`;
      claims.add(claim);
    }
    return [...claims];
  }
}
