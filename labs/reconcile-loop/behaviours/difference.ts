import { Scene } from "./scene";
import { failAtSlip } from "./slips";
import type { Builder } from "./student";

/** Stage 1: the difference between two numbers, without any cluster. */
export function missingTests(lab: Builder): void {
  lab.test(
    "missing.one",
    { en: "3 wanted, 2 there: create 1", zh: "想要 3 个，现有 2 个：新建 1 个" },
    (t) => {
      const plan = t.student.reconcile.reconcile(3, ["web-a", "web-b"]);
      if (plan.create !== 1) failAtSlip(t, 3, ["web-a", "web-b"]);
      t.expect(plan.create, {
        en: "How many pods to create when 3 are wanted, and web-a and web-b are there",
        zh: "想要 3 个 Pod，现有 web-a 和 web-b。应当新建几个",
      }).toBe(1);
    },
  );

  lab.test(
    "missing.all",
    { en: "3 wanted, none there: create 3", zh: "想要 3 个，一个也没有：新建 3 个" },
    (t) => {
      t.expect(t.student.reconcile.reconcile(3, []).create, {
        en: "How many pods to create when 3 are wanted and there are none",
        zh: "想要 3 个 Pod，现在一个也没有。应当新建几个",
      }).toBe(3);
    },
  );

  lab.test(
    "missing.surplus",
    { en: "1 wanted, 3 there: delete 2", zh: "想要 1 个，现有 3 个：删除 2 个" },
    (t) => {
      const there = ["web-a", "web-b", "web-c"];
      const plan = t.student.reconcile.reconcile(1, [...there]);
      const names: readonly string[] = plan.delete;
      const deleted = there.filter((name) => names.includes(name)).length;
      if (deleted !== 2 || plan.create !== 0) failAtSlip(t, 1, there);
      t.expect(deleted, {
        en: `How many pods to delete when 1 is wanted and 3 are there (your delete list is ${JSON.stringify(names)})`,
        zh: `想要 1 个 Pod，现有 3 个，应当删除的个数（你的 delete 列表是 ${JSON.stringify(names)}）`,
      }).toBe(2);
      t.expect(plan.create, {
        en: "There are too many pods already, so none should be created. How many your function creates",
        zh: "Pod 已经多了，不该再新建。你的函数要新建的个数",
      }).toBe(0);
    },
  );

  lab.test(
    "missing.enough",
    { en: "3 wanted, 3 there: do nothing", zh: "想要 3 个，现有 3 个：什么也不做" },
    (t) => {
      t.expect(t.student.reconcile.reconcile(3, ["web-a", "web-b", "web-c"]), {
        en: "What to do when 3 pods are wanted and 3 are there",
        zh: "想要 3 个 Pod，现有 3 个，应当做的事",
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
      t.expect(scene.pods.length, {
        en: "Pods after one pass, when 3 are wanted and there were none",
        zh: "想要 3 个 Pod，起初一个也没有，一轮之后的个数",
      }).toBe(3);
    },
  );

  lab.test(
    "drift.deletes",
    { en: "Extra pods are deleted", zh: "多余的 Pod 会被删除" },
    async (t) => {
      const scene = await Scene.of(t, { pods: 5, watches: false });
      await scene.pass();
      t.expect(scene.pods.length, {
        en: "Pods after one pass, when 3 are wanted and 5 were there",
        zh: "想要 3 个 Pod，起初有 5 个，一轮之后的个数",
      }).toBe(3);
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
      t.expect(scene.pods.length, {
        en: "Pods of web after kubectl delete pod web-b and another pass",
        zh: "执行 kubectl delete pod web-b 并再运行一轮之后，web 的 Pod 个数",
      }).toBe(3);
    },
  );
}
