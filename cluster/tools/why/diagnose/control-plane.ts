/** Why a component, the API server or etcd is not doing its work. */
import type { Lease } from "@reconcile/api";
import { homeOf } from "@/cluster/live/swappable-parts";
import type { ObjectSnapshot } from "../archive";
import { componentOf } from "../components";
import type { InjectedFault } from "@/cluster/live/causes/facts";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, verbatim } from "../words";

const outages = ["stop", "cut", "power-off"];

/** A refusal that is older than this many ms no longer describes the present. */
export const recent = 60_000;

export function faultsAt(
  { causes }: ExplanationBuilder,
  time: number,
  kinds = outages,
): InjectedFault[] {
  return causes.faults.filter(
    (one) => kinds.includes(one.kind) && one.time <= time && time <= (one.endedAt ?? Infinity),
  );
}

/** The faults that kept one of these processes down or cut off at a time. */
export function faultsOn(
  builder: ExplanationBuilder,
  processes: readonly string[],
  time: number,
): PendingStep[] {
  return faultsAt(builder, time)
    .filter((fault) => fault.processes.some((one) => processes.includes(one)))
    .map((fault) => builder.fault(fault));
}

/** What kept the API server from serving requests at a time, if that is known. */
export function outageAt(builder: ExplanationBuilder, time: number): PendingStep | undefined {
  const server = faultsOn(builder, ["apiserver"], time);
  if (server.length > 0) {
    const text = say("The API server could not be reached.", "API Server 无法访问。");
    return builder.finding(text, { because: server, topic: "apiServer" });
  }
  const members = builder.live.cluster.etcdMembers;
  const faults = faultsAt(builder, time);
  const lost = members.filter((one) => faults.some(({ processes }) => processes.includes(one)));
  if (lost.length * 2 <= members.length) return undefined;
  const text = say(
    `The API server could not use etcd. That takes a majority of its members, and ${lost.length} of ${members.length} were down or cut off: ${lost.join(", ")}.`,
    `API Server 无法使用 etcd：这需要多数成员在线，而 ${members.length} 个成员中有 ${lost.length} 个已停止或失联：${lost.join("、")}。`,
  );
  return builder.finding(text, { because: faultsOn(builder, lost, time), topic: "quorum" });
}

/** What keeps the scheduler or the controller manager from working now, if that is known. */
export function explainStall(
  builder: ExplanationBuilder,
  home: "scheduler" | "controller-manager",
): PendingStep | undefined {
  const { time } = builder.moment;
  const { cluster, recorder } = builder.live;
  const { name } = componentOf({ process: home });
  const outage = outageAt(builder, time);
  if (outage) return outage;
  const processes = cluster.processes.filter((one) => homeOf(one) === home);
  const lease = builder.get<Lease>("coordination.k8s.io/leases", "kube-system", `kube-${home}`);
  const holder = lease?.object.spec?.holderIdentity?.split("_")[0];
  if (lease && holder && !processes.includes(holder)) {
    const label = builder.label(lease.tracked);
    const text = say(
      `${name.en} works only while it holds ${label}, and "${holder}" holds it.`,
      `${name.zh}只有持有 ${label} 时才会工作，而它现在被“${holder}”持有。`,
    );
    const because = [builder.field(lease, ".spec.holderIdentity")];
    return builder.finding(text, { tracked: lease.tracked, because, topic: "election" });
  }
  const faults = faultsOn(builder, holder ? [holder] : processes, time);
  if (faults.length > 0) {
    const text = say(
      `${name.en} is down or cut off, and no standby has taken over.`,
      `${name.zh}已停止或失联，而且还没有备用实例接替。`,
    );
    return builder.finding(text, {
      because: faultsOn(builder, processes, time),
      topic: "election",
    });
  }
  const refusal = processes
    .map((one) => builder.causes.refusals.get(`${one} coordination.k8s.io/leases`))
    .find((one) => one && one.status !== 409 && time - one.endedAt < recent);
  if (refusal) {
    const text = say(
      `${name.en} works only while it holds its lease, and it cannot write that lease.`,
      `${name.zh}只有持有租约时才会工作，而它现在无法写入租约。`,
    );
    return builder.finding(text, { because: [builder.exchange(refusal)], topic: "election" });
  }
  const error = recorder.lastError;
  if (!error || !processes.includes(error.process) || builder.live.sim.now - error.time > recent)
    return undefined;
  const text = say(`${name.en} has crashed with an error.`, `${name.zh}因为错误而崩溃了。`);
  return builder.finding(text, { details: [verbatim(error.text)] });
}

/** The latest write that was refused while a controller reconciled an object. */
export const refusalFor = (
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
): PendingStep | false | undefined =>
  tracked.refusal &&
  tracked.refusal.request.time <= builder.moment.time &&
  builder.exchange(tracked.refusal);
