import { frozen } from "@/labs/world/testing/given";
import { expectCreate, expectPods } from "./counts";
import { Scene } from "./scene";
import { failAtSlip } from "./slips";
import type { Builder, Context } from "./student";

/** Calls the student's `reconcile` with a list that it cannot change. */
function planFor(t: Context, desired: number, names: readonly string[]) {
  return t.student.reconcile.reconcile(desired, frozen([...names]));
}

/** Stage 1: the difference between two numbers, without any cluster. */
export function missingTests(lab: Builder): void {
  lab.test(
    "missing.one",
    { en: "3 wanted, 2 there: create 1", zh: "想要 3 个，现有 2 个：新建 1 个" },
    (t) => {
      const plan = t.student.reconcile.reconcile(3, ["web-a", "web-b"]);
      if (plan.create !== 1) failAtSlip(t, 3, ["web-a", "web-b"]);
      expectCreate(t, plan.create, 1, {
        en: "You want 3 pods and have 2",
        zh: "想要 3 个 Pod，现有 2 个",
      });
    },
  );

  lab.test(
    "missing.all",
    { en: "3 wanted, none there: create 3", zh: "想要 3 个，一个也没有：新建 3 个" },
    (t) => {
      expectCreate(t, t.student.reconcile.reconcile(3, []).create, 3, {
        en: "You want 3 pods and have none",
        zh: "想要 3 个 Pod，现在一个也没有",
      });
    },
  );

  lab.test(
    "missing.surplus",
    { en: "Too many: delete only the extra ones", zh: "Pod 太多：只删除多余的" },
    (t) => {
      const there = ["web-a", "web-b", "web-c"];
      const plan = planFor(t, 1, there);
      const names: readonly string[] = plan.delete;
      const deleted = there.filter((name) => names.includes(name)).length;
      if (deleted !== 2 || plan.create !== 0) failAtSlip(t, 1, there);
      t.expect(deleted, {
        en: `Your function should name 2 of web-a, web-b and web-c to delete, but your delete list is ${JSON.stringify(names)}.`,
        zh: `你的函数应当从 web-a、web-b、web-c 中选出 2 个删除，但它返回的 delete 列表是 ${JSON.stringify(names)}。`,
      }).toBe(2);
      expectCreate(t, plan.create, 0, {
        en: "Your delete list is right. But there are too many pods already",
        zh: "delete 列表写对了。不过 Pod 已经多了",
      });
      t.expect(names.length, {
        en: `Your delete list should have 2 names and nothing else, but it is ${JSON.stringify(names)}.`,
        zh: `delete 列表里应当只有 2 个名字，实际却是 ${JSON.stringify(names)}。`,
      }).toBe(2);

      t.expect(planFor(t, 0, ["web-a"]), {
        en: "You want no pods and have web-a, so your function should create nothing and delete web-a. It returned a different plan.",
        zh: "一个 Pod 也不要，现有 web-a。你的函数应当不新建，只删除 web-a，但它返回了别的计划。",
      }).toEqual({ create: 0, delete: ["web-a"] });

      t.expect(planFor(t, 4, there), {
        en: "You want 4 pods and have 3. No pod is extra, so your function should create 1 and delete nothing. It returned a different plan.",
        zh: "想要 4 个 Pod，现有 3 个。没有多余的 Pod，你的函数应当新建 1 个，一个也不删，但它返回了别的计划。",
      }).toEqual({ create: 1, delete: [] });
    },
  );

  lab.test(
    "missing.enough",
    { en: "3 wanted, 3 there: do nothing", zh: "想要 3 个，现有 3 个：什么也不做" },
    (t) => {
      t.expect(t.student.reconcile.reconcile(3, ["web-a", "web-b", "web-c"]), {
        en: "The number of pods is right, so your function should create nothing and delete nothing. It returned a different plan.",
        zh: "Pod 不多不少，你的函数应当既不新建也不删除，但它返回了别的计划。",
      }).toEqual({ create: 0, delete: [] });
    },
  );
}

/** Stage 2: `sync` carries the plan out, on an API server. */
export function driftTests(lab: Builder): void {
  lab.test(
    "drift.creates",
    { en: "Missing pods are created", zh: "缺少的 Pod 会被创建" },
    async (t) => {
      const scene = await Scene.of(t, { pods: 0, watches: false });
      await scene.pass();
      expectPods(t, scene, 3, {
        en: "There were no pods, and your sync ran once.",
        zh: "起初一个 Pod 也没有，你的 sync 运行了一轮。",
      });
    },
  );

  lab.test(
    "drift.deletes",
    { en: "Extra pods are deleted", zh: "多余的 Pod 会被删除" },
    async (t) => {
      const scene = await Scene.of(t, { pods: 5, watches: false });
      await scene.pass();
      expectPods(t, scene, 3, {
        en: "There were 5 pods, and your sync ran once.",
        zh: "起初有 5 个 Pod，你的 sync 运行了一轮。",
      });

      // After a pass that finds nothing to do, a deletion is the only write of the next one, even in a finished controller.
      await scene.pass();
      await scene.scale(2);
      await scene.pass();
      expectPods(t, scene, 2, {
        en: "Someone scaled the ReplicaSet from 3 pods to 2, and your sync ran once more.",
        zh: "有人把 Pod 从 3 个缩容到 2 个，你的 sync 又运行了一轮。",
      });

      await scene.scale(0);
      await scene.pass();
      expectPods(t, scene, 0, {
        en: "Someone scaled the ReplicaSet from 2 pods to 0, and your sync ran once more.",
        zh: "有人把 Pod 从 2 个缩容到 0 个，你的 sync 又运行了一轮。",
      });
    },
  );

  lab.test(
    "drift.repairs",
    {
      en: "When someone deletes a pod, the next pass replaces it",
      zh: "有人删掉一个 Pod，下一轮就会补上",
    },
    async (t) => {
      const scene = await Scene.of(t, { watches: false });
      await scene.addPod("db", { app: "db" });
      await scene.pass();
      await scene.deletePod("web-b");
      await scene.pass();
      expectPods(t, scene, 3, {
        en: "Someone deleted web-b, and your sync ran again.",
        zh: "有人删除了 web-b，随后你的 sync 又运行了一轮。",
      });
    },
  );
}
