import { newForbidden, newNotFound } from "@reconcile/api";
import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { expectEach, nameCases, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { isBug } from "../play/controller-process";
import { activePods, replicas, replicaSetLoop } from "../play/replica-set-loop";
import { Rig } from "../play/rig";
import { controlledBy } from "./adoption";
import { judgeReplicas } from "./judges";
import type { Builder, Context } from "./student";

const minute = 60_000;
const resource = { group: "", resource: "pods" };
const podsNamed = (...names: string[]): Pod[] =>
  names.map((name) => ({ metadata: { name, uid: `uid-${name}` } }));

function newExpectations(t: Context) {
  const sim = t.sim();
  return { sim, expectations: new t.student.expectations.Expectations(sim.clock) };
}

/** Calls `changePods` with a client that refuses the pods named `refused…`, and lacks those named `gone…`. */
export async function change(t: Context, create: string[], remove: string[], isEarly = false) {
  const { sim, expectations } = newExpectations(t);
  const sent: string[] = [];
  const succeeded: (() => void)[] = [];
  const request = (verb: string, observe: (pod: Pod) => void) => async (pod: Pod) => {
    const name = pod.metadata?.name ?? "";
    sent.push(`${verb} ${name}`);
    if (name.startsWith("refused")) throw newForbidden(resource, name, "exceeded quota");
    if (name.startsWith("gone")) throw newNotFound(resource, name);
    if (isEarly) observe(pod);
    await sim.clock.sleep(5);
    if (!isEarly) succeeded.push(() => observe(pod));
  };
  const changes = { create: podsNamed(...create), remove: podsNamed(...remove) };
  const outcome = await sim.drive(() =>
    t.student.expectations
      .changePods(expectations, "web", frozen(changes), {
        create: request("create", () => expectations.creationObserved("web")),
        delete: request("delete", (pod) =>
          expectations.deletionObserved("web", pod.metadata!.uid!),
        ),
      })
      .then(
        () => "resolved",
        (error: unknown) => (isBug(error) ? Promise.reject(error) : "rejected"),
      ),
  );
  const satisfied = [expectations.satisfied("web")];
  for (const deliverEvent of succeeded) {
    deliverEvent();
    satisfied.push(expectations.satisfied("web"));
  }
  return { outcome, sent, satisfied };
}

/** Names the moments at which `change` calls `satisfied`. */
function nameMoments(events: number): Text[] {
  return [
    { en: "satisfied after changePods", zh: "changePods 结束后的 satisfied" },
    ...numberCases(events, {
      en: "satisfied after the event of successful request #",
      zh: "第 # 个成功请求的事件到达后的 satisfied",
    }),
  ];
}

type Change = Awaited<ReturnType<typeof change>>;

/** Checks the three rules of `changePods` one at a time, so that a failure names the broken one. */
function expectChange(t: Context, actual: Change, story: Text, expected: Change): void {
  t.expect(actual.sent, {
    en: `${story.en} The deletions should be sent with sendAll, and then the creations with slowStart. Your requests`,
    zh: `${story.zh}应先用 sendAll 发出删除，再用 slowStart 创建。你的请求`,
  }).toEqual(expected.sent);
  t.expect(actual.outcome, {
    en: `${story.en} changePods should reject if, and only if, there was an error`,
    zh: `${story.zh}当且仅当出现错误时，changePods 才应抛出异常`,
  }).toBe(expected.outcome);
  expectEach(
    t,
    actual.satisfied,
    {
      en: `${story.en} The key should wait for exactly the events that are still to come`,
      zh: `${story.zh}key 等待的应恰好是还会到来的事件`,
    },
    nameMoments(expected.satisfied.length - 1),
  ).toEqual(expected.satisfied);
}

export function waitingTests(lab: Builder): void {
  lab.test(
    "expectations.creations",
    { en: "Creations are counted for each key", zh: "创建按 key 分别计数" },
    (t) => {
      const { expectations } = newExpectations(t);
      expectations.creationObserved("web");
      expectations.deletionObserved("web", "uid-1");
      t.expect(expectations.satisfied("web"), {
        en: "Events came for a key that expects nothing. satisfied",
        zh: "某个 key 没有任何期望，却收到了事件。satisfied 的结果",
      }).toBe(true);
      expectations.expect("web", 2, []);
      expectations.expect("api", 1, []);
      const results = [0, 1, 2, 3].map(() => {
        const result = expectations.satisfied("web");
        expectations.creationObserved("web");
        return result;
      });
      expectEach(
        t,
        results,
        {
          en: "web expects 2 creations",
          zh: "web 期望 2 次创建",
        },
        nameCases([0, 1, 2, 3], {
          en: "satisfied after # of them",
          zh: "观察到 # 次之后的 satisfied",
        }),
      ).toEqual([false, false, true, true]);
      t.expect(expectations.satisfied("api"), {
        en: "api expects 1 creation, and all events were for web. satisfied for api",
        zh: "api 期望 1 次创建，而所有事件都属于 web。api 的 satisfied 结果",
      }).toBe(false);
    },
  );

  lab.test(
    "expectations.deletions",
    { en: "Deletions are tracked by UID", zh: "删除按 UID 跟踪" },
    (t) => {
      const { expectations } = newExpectations(t);
      expectations.expect("web", 0, Object.freeze(["uid-1", "uid-2"]));
      expectations.deletionObserved("api", "uid-2");
      for (const uid of ["uid-1", "uid-1", "uid-9"]) expectations.deletionObserved("web", uid);
      expectations.creationObserved("web");
      t.expect(expectations.satisfied("web"), {
        en: "web expects the deletion of uid-1 and uid-2. It saw uid-1 twice (terminating, then gone), uid-9, and a creation. Only another key saw uid-2. satisfied",
        zh: "web 期望删除 uid-1 和 uid-2。它看到了两次 uid-1（先是删除中，然后消失）、一次 uid-9 和一次创建，而 uid-2 的事件属于另一个 key。satisfied 的结果",
      }).toBe(false);
      expectations.deletionObserved("web", "uid-2");
      t.expect(expectations.satisfied("web"), {
        en: "web expects the deletion of uid-1 and uid-2. It has seen both, as well as a repeated uid-1, uid-9 and a creation. satisfied",
        zh: "web 期望删除 uid-1 和 uid-2。这两个它都看到了，此外还看到了重复的 uid-1、一次 uid-9 和一次创建。satisfied 的结果",
      }).toBe(true);
    },
  );

  lab.test(
    "expectations.reset",
    { en: "expect replaces, and forget drops", zh: "expect 覆盖旧的期望，forget 丢弃期望" },
    (t) => {
      const { expectations } = newExpectations(t);
      expectations.expect("web", 3, ["uid-1"]);
      expectations.expect("web", 1, []);
      expectations.creationObserved("web");
      t.expect(expectations.satisfied("web"), {
        en: "A second call of expect asked for only 1 creation, which was then observed. satisfied",
        zh: "第二次调用 expect 只期望 1 次创建，随后也观察到了。satisfied 的结果",
      }).toBe(true);
      for (const key of ["web", "api"]) expectations.expect(key, 3, ["uid-1"]);
      expectations.forget("web");
      t.expect(
        { web: expectations.satisfied("web"), api: expectations.satisfied("api") },
        {
          en: "Both keys had expectations, and those of web were forgotten. satisfied",
          zh: "两个 key 都有期望，其中 web 的被 forget 了。satisfied 的结果",
        },
      ).toEqual({ web: true, api: false });
      expectations.forget("ap");
      t.expect(expectations.satisfied("api"), {
        en: "The key ap was forgotten, which is not the key api. satisfied for api",
        zh: "被 forget 的 key 是 ap，不是 api。api 的 satisfied",
      }).toBe(false);
    },
  );

  lab.test(
    "expectations.timeout",
    { en: "Expectations expire after five minutes", zh: "期望在五分钟后过期" },
    async (t) => {
      const { sim, expectations } = newExpectations(t);
      expectations.expect("web", 1, []);
      await sim.advance(2 * minute);
      expectations.expect("web", 2, ["uid-1", "uid-2"]);
      await sim.advance(5 * minute);
      expectations.creationObserved("web");
      expectations.deletionObserved("web", "uid-1");
      t.expect(expectations.satisfied("web"), {
        en: "Events are still missing, exactly 5:00 after the latest call of expect. satisfied",
        zh: "距最近一次 expect 正好过了 5 分钟，事件仍未到齐。satisfied 的结果",
      }).toBe(false);
      expectations.expect("api", 1, []);
      await sim.advance(1_000);
      t.expect(expectations.satisfied("web"), {
        en: "Events are still missing, 5:01 after the latest call of expect for this key. satisfied",
        zh: "距该 key 最近一次 expect 过了 5 分 01 秒，事件仍未到齐。satisfied 的结果",
      }).toBe(true);
      for (const [creations, uids] of [
        [1, []],
        [0, ["uid-1"]],
      ] as const) {
        expectations.forget("web");
        for (let i = 0; i < 2; i++) {
          expectations.expect("web", creations, [...uids]);
          sim.advanceSync(3 * minute);
        }
        const call = `expect("web", ${creations}, ${JSON.stringify(uids)})`;
        t.expect(expectations.satisfied("web"), {
          en: `${call} was called 6:00 ago, and again 3:00 ago. No event has arrived, and every call restarts the timeout. satisfied`,
          zh: `6 分钟前和 3 分钟前各调用了一次 ${call}，还没有任何事件到达。每次调用都会重新计时。satisfied 的结果`,
        }).toBe(false);
      }
    },
  );
}

export function changeTests(lab: Builder): void {
  lab.test(
    "expectations.change",
    { en: "changePods expects an event for each request", zh: "changePods 为每个请求期望一个事件" },
    async (t) => {
      expectChange(
        t,
        await change(t, ["c", "d"], ["a", "b"]),
        { en: "Two pods are deleted, and two created.", zh: "删除两个 Pod，创建两个 Pod。" },
        {
          outcome: "resolved",
          sent: ["delete a", "delete b", "create c", "create d"],
          satisfied: [false, false, false, false, true],
        },
      );
      expectEach(
        t,
        (await change(t, [], ["a", "b"])).satisfied,
        {
          en: "Two pods are deleted",
          zh: "删除了两个 Pod",
        },
        nameMoments(2),
      ).toEqual([false, false, true]);
    },
  );

  lab.test(
    "expectations.early-event",
    { en: "An event can arrive before its response", zh: "事件可能比响应先到" },
    async (t) => {
      t.expect((await change(t, ["b", "c"], ["a"], true)).satisfied[0], {
        en: "Each pod's event came before the response to its request. satisfied after changePods",
        zh: "每个 Pod 的事件都比请求的响应先到。changePods 结束后 satisfied 的结果",
      }).toBe(true);
    },
  );

  lab.test(
    "expectations.failed-creation",
    {
      en: "No event is expected for a failed or skipped creation",
      zh: "失败或被跳过的创建不再期望事件",
    },
    async (t) => {
      expectChange(
        t,
        await change(t, ["a", "refused", "b", "c", "d"], []),
        {
          en: "Of five creations, one in the second batch is refused.",
          zh: "五次创建中，第二批里有一次被拒绝。",
        },
        {
          outcome: "rejected",
          sent: ["create a", "create refused", "create b"],
          satisfied: [false, false, true],
        },
      );
    },
  );

  lab.test(
    "expectations.failed-deletion",
    { en: "No event is expected for a failed deletion", zh: "失败的删除不再期望事件" },
    async (t) => {
      expectChange(
        t,
        await change(t, ["a"], ["gone"]),
        {
          en: "The pod to delete is already gone, which is not an error.",
          zh: "要删除的 Pod 已经不存在，这不算错误。",
        },
        {
          outcome: "resolved",
          sent: ["delete gone", "create a"],
          satisfied: [false, true],
        },
      );
      expectChange(
        t,
        await change(t, ["b", "c"], ["refused", "a"]),
        {
          en: "One of two deletions is refused, so the creations are skipped.",
          zh: "两次删除中有一次被拒绝，因此跳过所有创建。",
        },
        {
          outcome: "rejected",
          sent: ["delete refused", "delete a"],
          satisfied: [false, true],
        },
      );
    },
  );

  lab.test(
    "expectations.chaos",
    {
      en: "A ReplicaSet never overshoots, with a stalled watch and refused requests",
      zh: "watch 停滞、请求被拒绝时，ReplicaSet 也不会多建或多删",
    },
    (t) => t.seeds(3, (seed) => scaling(t, seed)),
  );
}

/** A ReplicaSet is scaled up and down while its controller's pod cache lags. */
export async function scaling(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed });
  const { random } = sim;
  const key = "ReplicaSet/web";
  const rig = new Rig(sim, judgeReplicas(key), (harm) => t.fail(harm));
  const { store } = rig;
  const set = store.create(key, [], replicas(1));
  store.create("Pod/first", [controlledBy(set)]);
  rig.start(replicaSetLoop(t.student.expectations, key));
  for (const wanted of [random.int(4, 6), random.int(1, 2), random.int(3, 5)]) {
    rig.fault = () => (random.next() < 0.15 ? "refused" : undefined);
    rig.stall("Pod");
    store.patch(key, replicas(wanted));
    await rig.advance(50);
    // Any event wakes the controller, such as the one for its own status update.
    store.patch(key, {});
    await rig.advance(150);
    rig.fault = () => undefined;
    rig.resume();
    await rig.run();
    t.expect(activePods(store.all(), set).length, {
      en: `The ReplicaSet was scaled to ${wanted}, and the cache has caught up. Is the controller waiting for an event that will never come? The number of pods`,
      zh: `ReplicaSet 的副本数改成了 ${wanted}，缓存也已经跟上。控制器是不是在等一个永远不会来的事件？Pod 的数量`,
    }).toBe(wanted);
  }
}
