/** The student cuts the controllers off, and deletes the pod. */
import { tombstoneTag } from "@/cluster/session/demonstration/probes/informer";
import { say } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../../decision-log";
import type { ComponentsRun } from "../run";
import { deletePod, showNewPod, type Fault } from "./fault";

const cutOff = ["deployments", "replicasets", "slices"] as const;
const reconnecting = ["reflector.ts", "backoff.ts"];
const withApiServer = "apiserver";

const reasons = {
  event: say(
    "The API server still had the events after the informer's last version, so the watch delivered them. No list was needed.",
    "Informer 见过的最后一个版本之后的事件，API Server 都还留着，watch 把它们送了过来，用不着重新 list。",
  ),
  list: say(
    "The watch did not deliver the missed events, so the informer listed again. Its cache had a pod that the list lacked.",
    "watch 没能送来错过的事件，于是 Informer 重新 list，发现缓存里的 Pod 已经不在结果中了。",
  ),
  never: say(
    "The handler was not told in 70 seconds. A correct informer resumes its watch, or compares a new list with its cache.",
    "过了 70 秒，处理函数仍没有收到通知。正确的 Informer 会续上 watch，或者重新 list 再和缓存对比。",
  ),
};

export const cutWatch: Fault = {
  ask: () => ({
    place: "replicasets",
    say: say(
      "You cut the controllers off the network, and delete the pod. Later, you reconnect them.",
      "先切断控制器的网络，再删掉 Pod，过一会儿恢复网络。",
    ),
    victims: [
      {
        id: withApiServer,
        label: say("The network, and the API server restarts", "切断网络，并重启 API Server"),
        action: say("Cut the network and restart", "切断网络并重启"),
      },
      {
        id: "network",
        label: say("Only the network", "只切断网络"),
        action: say("Cut the network", "切断网络"),
      },
    ],
    ask: say(
      "How does their informer learn of the deletion?",
      "控制器的 Informer 怎样得知这次删除？",
    ),
    answers: [
      { id: "event", label: say("Its watch delivers the missed event.", "watch 送来错过的事件。") },
      {
        id: "list",
        label: say("The pod is missing from a new list.", "重新 list 时发现少了这个 Pod。"),
      },
      { id: "never", label: say("It never does.", "它永远不会知道。") },
    ],
  }),

  async play(run, victim) {
    run.followedKind = "Pod";
    const cutAt = run.now;
    await run.type("fault cut controller-manager");
    const isReplaced = await deletePod(run);
    run.addStop({
      place: "replicasets",
      isFault: true,
      title: say("The controllers have missed a deletion", "控制器错过了一次删除"),
      say: say(
        "You cut the controllers off the network, and deleted the pod. Their cache still has it, so nobody replaces it.",
        "你切断了控制器的网络，然后删掉了 Pod。控制器的缓存里还有这个 Pod，所以没有谁去补一个新的。",
      ),
      send: [{ from: "api", to: "replicasets", label: say("event", "事件"), lost: true }],
      cutOff,
    });
    if (victim === withApiServer) await showRestart(run, cutAt);
    await showDiscovery(run, isReplaced);
    await showNewPod(run);
  },
};

/**
 * The informer notices the cut at its next ping, which may come before the restart. It then has
 * no reason to ask again, because the client repeats that request for about a minute.
 */
async function showRestart(run: ComponentsRun, cutAt: number): Promise<void> {
  await run.type("fault kill apiserver");
  await run.pass(5);

  const listSinceCut = (): LoggedDecision[] =>
    run.decisionsOf("informer", cutAt).filter(({ file }) => reconnecting.includes(file));
  const hasAskedAgain = (): boolean => listSinceCut().some(({ file }) => file === "reflector.ts");
  const silent = say("The informer did not ask again", "Informer 没有重新发起请求");
  await run.expect(30, hasAskedAgain, silent);
  run.addStop({
    part: "informer",
    place: "replicasets",
    title: say("noticed the broken watch, and asked again", "发现 watch 断了，重新发起了请求"),
    say: say(
      "A watch can resume from the last version that the Reflector saw. But the restarted API server no longer has the missed events.",
      "watch 本来可以从 Reflector 见过的最后一个版本续上。但 API Server 重启过，错过的那些事件已经不在了。",
    ),
    send: [{ from: "replicasets", to: "api", label: "watch", lost: true }],
    decisions: listSinceCut(),
    cutOff,
  });
}

async function showDiscovery(run: ComponentsRun, isReplaced: () => boolean): Promise<void> {
  await run.type("fault heal");
  await run.pass(70, isReplaced);
  const replacedAt = isReplaced() ? run.tour.tracked("Pod")!.versions[0]!.time : Infinity;
  const decisions = run.decisionsOf("informer", undefined, replacedAt - 1);
  const isTold = decisions.some(({ file, tag }) => file === "process_deltas.ts" && tag);
  const isListed = decisions.some(({ tag }) => tag === tombstoneTag);
  const answer = !isTold ? "never" : isListed ? "list" : "event";
  run.settle({ answer, reason: reasons[answer] });
  run.check(isTold, say("The informer did not report the deletion", "Informer 没有通知这次删除"));
  run.check(isReplaced(), say("No new pod was created", "新的 Pod 没有创建出来"));
  run.addStop({
    part: "informer",
    place: "replicasets",
    title: say("found the deletion that it had missed", "发现了错过的那次删除"),
    say: isListed
      ? say(
          "The network is back. The informer compared a new list with its cache, and reported the deletion. The controller replaced the pod.",
          "网络恢复了。Informer 重新 list，和缓存对比之后发现 Pod 已被删除。控制器收到通知，补了一个新的。",
        )
      : say(
          "The network is back, and the watch delivered the missed events in their order. The controller replaced the pod.",
          "网络恢复了，watch 按顺序送来了错过的事件。控制器收到通知，补了一个新的 Pod。",
        ),
    send: [{ from: "api", to: "replicasets", label: isListed ? "list" : "watch" }],
    // After a list, the new watch has no part in finding the deletion.
    decisions: decisions.filter(({ call }) => !isListed || call !== "watch"),
    view: { step: "replicaset", wrote: "Pod" },
  });
}
