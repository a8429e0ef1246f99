/** The student deletes the EtcdCluster. */
import { say } from "@/cluster/tools/why/words";
import type { FinaleResult } from "../../protocol";
import type { ChapterScript } from "../../script";
import type { Snapshot } from "../database";
import type { OperatorRun } from "../run";
import { choice, listSteps } from "../steps";

const isEmpty = ({ cluster, hasService, members }: Snapshot): boolean =>
  !cluster && !hasService && members.length === 0;

export const deleteCluster: ChapterScript<OperatorRun> = {
  ask: () => ({
    place: "api",
    say: say("You delete the EtcdCluster, and nothing else.", "删除 EtcdCluster，别的什么都不动。"),
    victims: [
      {
        id: "db",
        label: say("db", "db"),
        action: say("Delete the EtcdCluster", "删除 EtcdCluster"),
      },
    ],
    ask: say("What is left a minute later?", "一分钟后还剩下什么？"),
    answers: [
      choice("nothing", "Nothing.", "什么都不剩。"),
      choice("backup", "Only a backup.", "只剩一份备份。"),
      choice("objects", "Some of its objects, such as the disks.", "还剩一些对象，比如磁盘。"),
    ],
  }),

  async play(run) {
    const { database } = run;
    const start = run.now;
    await run.type("kubectl delete etcdcluster db --wait=false");
    // The garbage collector may have to discover the new kind first.
    await run.pass(60, () => isEmpty(database.stateAt()), 100);
    run.settle(judgeRemains(database.stateAt()));
    const marked = database.findTime(
      ({ cluster }) => !cluster || !!cluster.metadata?.deletionTimestamp,
      start,
    );
    const isHeld = database.stateAt(marked).cluster !== undefined;
    run.check(isHeld, say("No finalizer held back the deletion", "没有 finalizer 拦住这次删除"));
    run.addStop({
      place: "api",
      title: say("The finalizer holds back the deletion", "finalizer 拦住了删除"),
      say: say(
        "The API server only set `deletionTimestamp`. The object stays until its list of finalizers is empty.",
        "API Server 只是设置了 `deletionTimestamp`。finalizer 列表清空之前，对象会一直留着。",
      ),
      send: [{ from: "kubectl", to: "api", label: "delete" }],
      time: marked,
      view: { time: marked },
    });

    run.check(
      !database.stateAt().cluster,
      say("The EtcdCluster was not released", "EtcdCluster 一直没有被放行"),
    );
    const released = database.findTime(({ cluster }) => !cluster, start);
    run.check(
      database.stateAt(released).backups > 0,
      say("The data was deleted without a backup", "数据没有备份就被删除了"),
    );

    run.addStop({
      part: "operator",
      place: "operator",
      title: say("saved a backup, and then released the cluster", "先保存了备份，再放行删除"),
      say: say(
        "The order matters. Once the finalizer is gone, nothing keeps the disks.",
        "顺序不能反：finalizer 一去掉，就没有什么能留住那些磁盘了。",
      ),
      send: [
        { from: "operator", to: "backups", label: "save" },
        { from: "operator", to: "api", label: "update" },
      ],
      decisions: listSteps(run),
      time: released,
      view: { time: released },
    });

    await run.type("kubectl get etcdcluster,pods,pvc");
    run.check(
      isEmpty(database.stateAt()),
      say("Some objects were left behind", "有对象残留了下来"),
    );
    run.addStop({
      place: "backups",
      title: say("Only the backup is left", "只剩下备份了"),
      say: say(
        "The garbage collector followed the owner references, and deleted what the cluster owned.",
        "垃圾回收器顺着属主引用，删掉了集群名下的对象。",
      ),
    });
  },
};

function judgeRemains(state: Snapshot): FinaleResult {
  if (!isEmpty(state)) {
    return {
      answer: "objects",
      reason: say(
        "An object stays if it has no owner, or if its owner still has a finalizer.",
        "对象没有属主，或者属主还带着 finalizer，它就会留下来。",
      ),
    };
  }
  return state.backups > 0
    ? {
        answer: "backup",
        reason: say(
          "The snapshot is stored outside Kubernetes, and has no owner.",
          "快照存放在 Kubernetes 之外，也没有属主。",
        ),
      }
    : {
        answer: "nothing",
        reason: say("The operator saved no snapshot.", "Operator 没有保存快照。"),
      };
}
