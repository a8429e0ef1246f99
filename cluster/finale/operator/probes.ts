/** The probes of the operator's process. */
import {
  code,
  formatDelay,
  type Probe,
  type Probes,
  type Violation,
} from "@/cluster/session/demonstration/probe";
import { probes } from "@/cluster/session/demonstration/probes";
import { watchCalls, watchInstances, watchResults } from "@/cluster/session/demonstration/watch";
import { say } from "@/cluster/tools/why/words";
import type { Api } from "@/labs/operator/solution/cluster";
import type * as Owned from "@/labs/operator/solution/owned";
import type * as Delaying from "@/labs/workqueue/solution/delaying";
import type { Database } from "./database";
import { processNames } from "./process";
import { describeFailure, describeWrite, observeWrites, type Write } from "./requests";

export interface ProbedRun {
  readonly database: Database;
  unansweredWrites: number;
  /** Takes each write that has succeeded. The operator gets the response once this has finished. */
  noteWrite(write: Write): Promise<void> | void;
}

const leaveFirstRule = say(
  "A member must leave etcd before its disk is deleted.",
  "成员必须先退出 etcd，才能删除它的磁盘。",
);

function judgeWrite({ client, method, name }: Write, database: Database): Violation {
  const { cluster, members } = database.stateAt();
  const hasData = members.some((member) => member.name === name && member.disk === "data");
  const isNeeded = cluster !== undefined && !cluster.metadata?.deletionTimestamp;
  return client === "claims" && method === "delete" && hasData && isNeeded
    ? leaveFirstRule
    : undefined;
}

/** Reports the writes that a function makes through the API, which is its first argument. */
const probeWrites = (call: string, run: ProbedRun): Probe => ({
  objects: [],
  attach(file: Record<string, (api: Api) => unknown>, { report }) {
    watchCalls(file, call, (args) => {
      args[0] = observeWrites(args[0], {
        nameMember: (id) => run.database.etcd.nameMember(id),
        onWrite(write) {
          const finding = { call, tag: write.method, stack: new Error() };
          const violation = judgeWrite(write, run.database);
          run.unansweredWrites++;
          return (error) => {
            run.unansweredWrites--;
            if (error)
              return report({ ...finding, isYes: false, ...describeFailure(write, error) });
            report({ ...finding, violation, ...describeWrite(write) });
            return run.noteWrite(write);
          };
        },
      });
    });
  },
});

const probeOwner: Probe = {
  objects: [],
  attach(file: typeof Owned, { report }) {
    watchResults(file, "ownedBy", ({ metadata }) => {
      const name = code(metadata?.name);
      const [owner] = metadata?.ownerReferences ?? [];
      const text = owner
        ? say(
            `Made the ${owner.kind} the owner of ${name}.`,
            `把 ${name} 的属主设为 ${owner.kind}。`,
          )
        : say(`Gave ${name} no owner.`, `没有给 ${name} 设置属主。`);
      report({ call: "ownedBy", tag: "ownedBy", ...text });
    });
  },
};

/** The demonstration's probe leaves out waits as short as the operator's. A wait's tag is the time at which it ends. */
const probeDelays: Probe = {
  objects: [],
  attach(file: typeof Delaying, context) {
    probes["workqueue/delaying.ts"]!.attach?.(file, context);
    watchInstances(file, "DelayingQueue", (queue) => {
      if (context.process() !== processNames.operator) return;
      watchResults(queue, "addAfter", (_, [key, delay]) =>
        context.report({
          call: "addAfter",
          tag: String(context.now() + delay),
          en: `Took the key ${code(key)} with a delay of ${formatDelay(delay)}.`,
          zh: `收下了 key ${code(key)}，要求延迟 ${formatDelay(delay)}。`,
        }),
      );
    });
  },
};

export const createProbes = (run: ProbedRun): Probes => ({
  ...probes,
  "workqueue/delaying.ts": probeDelays,
  "operator/operator.ts": probeWrites("reconcile", run),
  "operator/members.ts": probeWrites("reconcileMembers", run),
  "operator/status.ts": probeWrites("reportStatus", run),
  "operator/owned.ts": probeOwner,
});
