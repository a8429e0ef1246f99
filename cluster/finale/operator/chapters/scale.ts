/** The student changes the cluster's size. */
import { say } from "@/cluster/tools/why/words";
import type { ChapterScript } from "../../script";
import { nameCall } from "../requests";
import type { OperatorRun } from "../run";
import {
  choice,
  chooseSize,
  describeResize,
  drawRequest,
  expectSettled,
  followChanges,
  listSteps,
  patience,
  readSize,
  resize,
  showStatus,
} from "../steps";

export const scale: ChapterScript<OperatorRun> = {
  ask: (run) => ({
    place: "api",
    say: describeResize(run),
    victims: [
      {
        id: "size",
        label: say("size", "size"),
        action: say(`Scale to ${chooseSize(run)} members`, `调整为 ${chooseSize(run)} 个成员`),
      },
    ],
    ask: say("What does the operator change first?", "Operator 最先改动的是什么？"),
    answers: [
      choice("pods", "A member's pod.", "某个成员的 Pod。"),
      choice("claims", "A member's claim.", "某个成员的 PVC。"),
      choice("etcd", "etcd's member list.", "etcd 的成员列表。"),
    ],
  }),

  async play(run) {
    const start = run.now;
    const size = chooseSize(run);
    const grows = size > readSize(run);
    const listChanges = followChanges(run);

    await resize(run, size);
    await run.expect(
      patience,
      () => listChanges()[0],
      say("The operator changed no member", "Operator 没有改动任何成员"),
    );

    const first = listChanges()[0]!;
    run.settle({
      answer: first.client,
      reason: say(
        `Its first change to a member was ${nameCall(first)}.`,
        `它对成员的第一个改动是 ${nameCall(first)}。`,
      ),
    });
    run.addStop({
      part: "operator",
      place: "operator",
      title: say("took the first step toward the new size", "朝新的规模迈出了第一步"),
      say: say(
        "You changed only a number. If etcd's member list changes first, any later pass can tell from it what is left to do.",
        "你只改了一个数字。只要先改 etcd 的成员列表，之后的任何一轮调和都能从中看出还剩什么没做。",
      ),
      send: [{ from: "kubectl", to: "api", label: `size: ${size}` }, ...drawRequest(first)],
      decisions: listSteps(run),
    });

    await expectSettled(run);
    run.addStop({
      part: "operator",
      place: "operator",
      title: say(`scaled the cluster to ${size} members`, `把集群调整到了 ${size} 个成员`),
      say: grows
        ? say(
            "Each new member gets a claim and a pod, copies the data as a learner, and only then gets a vote.",
            "每个新成员都先得到 PVC 和 Pod，以 Learner 的身份复制完数据，然后才有投票权。",
          )
        : say(
            "A member that has left etcd no longer counts toward the majority, so its pod and its disk can be deleted.",
            "退出 etcd 的成员不再计入多数派，这时就可以删除它的 Pod 和磁盘了。",
          ),
      send: drawRequest(listChanges().at(-1)!),
      decisions: listSteps(run),
    });
    await showStatus(
      run,
      start,
      say("The status has caught up with the spec.", "状态已经跟上了 spec。"),
    );
  },
};
