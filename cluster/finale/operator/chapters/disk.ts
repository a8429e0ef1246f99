/** The student destroys a member's pod and its disk. */
import { code } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import type { FinaleResult, Victim } from "../../protocol";
import type { ChapterScript } from "../../script";
import type { MemberState } from "../database";
import { nameCall, type Write } from "../requests";
import type { OperatorRun } from "../run";
import {
  choice,
  expectSettled,
  followChanges,
  listSteps,
  patience,
  placeOf,
  showStatus,
} from "../steps";

const toVictim = ({ name, role }: MemberState): Victim => ({
  id: name,
  label:
    role === "leader"
      ? say(`${code(name)}, the leader`, `Leader ${code(name)}`)
      : say(`${code(name)}, a follower`, `Follower ${code(name)}`),
  action: say(`Destroy the disk of ${name}`, `毁掉 ${name} 的磁盘`),
});

export const loseDisk: ChapterScript<OperatorRun> = {
  ask(run) {
    const { members } = run.database.stateAt();
    const roles = ["follower", "leader"];
    return {
      place: "operator",
      say: say(
        "A member loses its pod and its disk, as if its machine were destroyed.",
        "一个成员会同时失去 Pod 和磁盘，就像它所在的机器彻底损毁了一样。",
      ),
      victims: roles
        .flatMap((role) => members.find((one) => one.role === role) ?? [])
        .map(toVictim),
      ask: say("What does the operator do with that member?", "Operator 会怎样处理这个成员？"),
      answers: [
        choice("disk", "It gives the member an empty disk.", "给它一块空磁盘。"),
        choice("removes", "It removes the member from etcd.", "把它移出 etcd。"),
        choice("waits", "It waits for the disk to come back.", "等磁盘回来。"),
      ],
    };
  },

  async play(run, name) {
    const start = run.now;
    const listChanges = followChanges(run);
    const findRepair = () => listChanges().find((write) => write.name === name && isRepair(write));
    await run.type(
      `kubectl delete pvc ${name} --wait=false`,
      `kubectl delete pod ${name} --now --wait=false`,
    );
    const time = run.database.findTime(
      ({ members }) => members.some(({ role }) => role === "down"),
      start,
    );
    run.addStop({
      place: placeOf(name),
      isFault: true,
      title: say(`${code(name)} has lost its disk`, `${code(name)} 的磁盘没了`),
      say: say(
        "etcd still counts it as a voting member. The others are a majority, so clients notice little.",
        "etcd 仍然把它算作投票成员。其余成员还构成多数派，所以客户端几乎没有感觉。",
      ),
      send: [{ from: "kubectl", to: "api", label: "delete", tone: "fail" }],
      time,
      view: { time },
    });

    await run.pass(patience, findRepair);
    run.settle(judgeRepair(findRepair()));
    run.check(
      findRepair()?.method === "memberRemove",
      say(`${code(name)} was not removed from etcd`, `${code(name)} 没有被移出 etcd`),
    );
    run.addStop({
      part: "operator",
      place: "operator",
      title: say(`removed ${code(name)} from etcd`, `把 ${code(name)} 移出了 etcd`),
      say: say(
        "With an empty disk, the member would have forgotten its votes, and could vote twice in one term. It must never return.",
        "如果给它换上空磁盘，它就会忘掉自己投过的票，可能在同一个任期里再投一次，所以不能让它回来。",
      ),
      send: [{ from: "operator", to: placeOf(name), label: "remove" }],
      decisions: listSteps(run),
    });

    await expectSettled(run);
    run.addStop({
      part: "operator",
      place: "operator",
      title: say("added a new member in its place", "补上了一个新成员"),
      say: say(
        "The cluster was one member short, so the code that scales up did the rest. The new member has a new id, and copied the data from the others.",
        "集群少了一个成员，剩下的事就由扩容的代码完成。新成员有新的 id，数据是从其他成员那里复制来的。",
      ),
      send: [{ from: "operator", to: placeOf(name), label: "promote" }],
      decisions: listSteps(run),
    });
    await showStatus(
      run,
      start,
      say("The cluster has recovered, with all of its data.", "集群恢复了，数据一点没丢。"),
    );
  },
};

const isRepair = ({ client, method }: Write): boolean =>
  method === "memberRemove" || (client === "claims" && method === "create");

function judgeRepair(repair: Write | undefined): FinaleResult {
  if (!repair) {
    return {
      answer: "waits",
      reason: say(
        `In ${patience} seconds, it neither removed the member nor created a claim.`,
        `${patience} 秒内，它既没有移除成员，也没有创建 PVC。`,
      ),
    };
  }
  const call = nameCall(repair);
  return repair.method === "memberRemove"
    ? {
        answer: "removes",
        reason: say(
          `It called ${call}, and had not given the member a new claim.`,
          `它调用了 ${call}，此前没有给这个成员新建 PVC。`,
        ),
      }
    : {
        answer: "disk",
        reason: say(
          `It called ${call} while the member was still in etcd.`,
          `这个成员还在 etcd 里，它就调用了 ${call}。`,
        ),
      };
}
