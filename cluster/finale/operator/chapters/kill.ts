/** The student kills the operator between two requests, in the middle of a change of size. */
import { say, joinSentences } from "@/cluster/tools/why/words";
import type { FinaleResult, Victim } from "../../protocol";
import type { ChapterScript } from "../../script";
import { nameCall, type Write } from "../requests";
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

const action = say("Scale, and kill the operator", "调整规模，并杀掉 Operator");

/** A victim's id is the client and the method of the last request. */
const growing: readonly Victim[] = [
  { ...choice("etcd.memberAddAsLearner", "After it registers a member", "登记新成员之后"), action },
  { ...choice("claims.create", "After it creates a claim", "创建 PVC 之后"), action },
];
const shrinking: readonly Victim[] = [
  { ...choice("etcd.memberRemove", "After it removes a member", "移除成员之后"), action },
  { ...choice("pods.delete", "After it deletes a pod", "删除 Pod 之后"), action },
];

/** How long the operator stays down, in seconds. */
const downtime = 3;

export const kill: ChapterScript<OperatorRun> = {
  ask: (run) => ({
    place: "operator",
    say: joinSentences(
      describeResize(run),
      say(
        "One of the operator's requests succeeds, but the process dies before it gets the response.",
        "Operator 的某个请求会成功，但进程还没收到响应就被杀掉了。",
      ),
    ),
    victims: chooseSize(run) > readSize(run) ? growing : shrinking,
    ask: say("What does the new process do first?", "重启后的进程最先做什么？"),
    answers: [
      choice("repeats", "It repeats that request.", "把那个请求再发一遍。"),
      choice("continues", "It takes the next step.", "接着做下一步。"),
      choice(
        "nothing",
        "Nothing, because it has forgotten the change.",
        "什么也不做，它已经忘了这件事。",
      ),
    ],
  }),

  async play(run, victim) {
    const start = run.now;
    run.isLastWrite = ({ client, method }) => `${client}.${method}` === victim;
    await resize(run, chooseSize(run));
    await run.expect(
      patience,
      () => !run.process.running,
      say("The operator did not send that request", "Operator 没有发出那个请求"),
    );
    const last = run.writes.at(-1)!;
    await run.pass(downtime);
    run.addStop({
      place: "operator",
      isFault: true,
      title: say(
        "The operator died in the middle of a change",
        "Operator 在改动做到一半时被杀掉了",
      ),
      say: say(
        `${nameCall(last)} succeeded, and the operator never heard of it. Its variables, its caches and its queue are gone.`,
        `${nameCall(last)} 成功了，但 Operator 没能得知。它的变量、缓存和队列都没了。`,
      ),
      send: drawRequest(last),
      decisions: listSteps(run),
    });

    const listChanges = followChanges(run);
    await showRestart(run);
    await run.pass(patience, () => listChanges()[0]);
    run.settle(judgeRestart(last, listChanges()[0]));
    await expectSettled(run);
    run.addStop({
      part: "operator",
      place: "operator",
      title: say("finished the change that it had begun", "完成了做到一半的改动"),
      say: say(
        "It needs no memory. The difference between etcd's member list and the pods and claims says what is left to do.",
        "它不需要记忆。把 etcd 的成员列表和现有的 Pod、PVC 一对比，就知道还剩什么没做。",
      ),
      send: listChanges().slice(0, 1).flatMap(drawRequest),
      decisions: listSteps(run),
    });
    await showStatus(
      run,
      start,
      say("The result is the same as without the crash.", "结果和没有崩溃时一样。"),
    );
  },
};

async function showRestart(run: OperatorRun): Promise<void> {
  run.followedKind = "Pod";
  run.process.restart();
  const findList = () => run.decisionsOf("informer").find(({ call }) => call === "run");
  await run.expect(
    10,
    findList,
    say("The informer did not list the pods", "Informer 没有 list Pod"),
  );
  await run.pass(0.02);
  run.addStop({
    part: "informer",
    place: "operator",
    title: say("filled the new process's cache", "填满了新进程的缓存"),
    say: say(
      "A new informer lists everything, and reports each object as added. That queues the cluster's key, although nothing has changed.",
      "新的 Informer 先 list 全部对象，把每一个都当作新增来通知。于是，即使没有任何变化，集群的 key 也会入队。",
    ),
    send: [{ from: "api", to: "operator", label: "list" }],
    decisions: run.decisionsOf("informer").filter(({ file }) => file !== "delta_fifo.ts"),
  });
}

function judgeRestart(last: Write, first: Write | undefined): FinaleResult {
  if (!first) {
    return {
      answer: "nothing",
      reason: say(
        `It changed no member in ${patience} seconds.`,
        `${patience} 秒内，它没有改动任何成员。`,
      ),
    };
  }
  return {
    answer: nameCall(first) === nameCall(last) ? "repeats" : "continues",
    reason: say(
      `The old process ended with ${nameCall(last)}. The new one's first change to a member was ${nameCall(first)}.`,
      `旧进程的最后一个请求是 ${nameCall(last)}，新进程对成员的第一个改动是 ${nameCall(first)}。`,
    ),
  };
}
