/** The steps that the chapters share. */
import type { Message } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { code } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../decision-log";
import type { Choice } from "../protocol";
import type { MemberState } from "./database";
import { memberNames } from "./outline";
import { changesMember, type Write } from "./requests";
import type { OperatorRun } from "./run";

/** How long one member may take to join or leave, in seconds. The reference needs less than two. */
export const patience = 20;

export const findMember = (run: OperatorRun, name: string): MemberState | undefined =>
  run.database.stateAt().members.find((member) => member.name === name);

export const readSize = (run: OperatorRun): number =>
  run.database.stateAt().cluster?.spec.size ?? 0;

/** The chapters alternate between three members and five. */
export const chooseSize = (run: OperatorRun): number => (readSize(run) === 3 ? 5 : 3);

export const resize = (run: OperatorRun, size: number): Promise<void> =>
  run.type(`kubectl patch etcdcluster db --type=merge -p '{"spec":{"size":${size}}}'`);

export const describeResize = (run: OperatorRun): Text =>
  say(
    `You change ${code("size")} from ${readSize(run)} to ${chooseSize(run)}.`,
    `把 ${code("size")} 从 ${readSize(run)} 改成 ${chooseSize(run)}。`,
  );

/** Returns a function that lists the operator's changes to members from now on. */
export function followChanges(run: OperatorRun): () => Write[] {
  const start = run.writes.length;
  return () => run.writes.slice(start).filter(changesMember);
}

/** The operator's decisions since the latest stop, without the routine ones about owners and the status. */
export const listSteps = (run: OperatorRun): LoggedDecision[] =>
  run.decisionsOf("operator").filter(({ tag }) => tag !== "ownedBy" && tag !== "updateStatus");

/** The place of a member, or the operator's if the picture has none of this name. */
export const placeOf = (name: string | undefined): string =>
  memberNames.find((one) => one === name) ?? "operator";

/** A request to etcd goes to the member that it is about, and any other to the API server. */
export function drawRequest({ client, method, name }: Write): Message[] {
  const to = client === "etcd" ? placeOf(name) : "api";
  const label = method.replace(/^member|AsLearner$/g, "").toLowerCase();
  return to === "operator" ? [] : [{ from: "operator", to, label }];
}

export const choice = (id: string, en: string, zh: string): Choice => ({ id, label: say(en, zh) });

export async function expectSettled(run: OperatorRun): Promise<void> {
  const size = readSize(run);
  const missed = say(
    `The cluster did not settle at ${size} members`,
    `集群没能稳定在 ${size} 个成员`,
  );
  await run.expectState(2 * patience, () => run.database.isSettled(size), missed);
}

/** Ends a chapter with the status that the operator reports, and with what kubectl shows. */
export async function showStatus(run: OperatorRun, from: number, text: Text): Promise<void> {
  const size = readSize(run);
  const isReported = (): boolean => {
    const { memberCount, conditions = [] } = run.database.stateAt().cluster?.status ?? {};
    const available = conditions.find(({ type }) => type === "Available");
    return memberCount === size && available?.status === "True";
  };
  await run.expectState(10, isReported, say("The status was not updated", "状态没有更新"));
  await run.type("kubectl get etcdcluster,pods");
  run.addStop({
    part: "operator",
    place: "operator",
    title: say(
      `reported ${size} members, and an available cluster`,
      `上报了状态：${size} 个成员，集群可用`,
    ),
    say: text,
    send: [{ from: "operator", to: "api", label: "status", tone: "ok" }],
    decisions: run
      .decisionsOf("operator", from)
      .filter(({ tag, isYes }) => tag === "updateStatus" && isYes !== false)
      .slice(-1),
  });
}
