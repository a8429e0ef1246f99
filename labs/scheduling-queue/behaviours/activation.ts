import { frozen } from "@/labs/world/testing/given";
import { gated, gatedScene } from "./gates";
import { Scene, namesake, nodeAdd, places, pod } from "./scene";
import type { Builder } from "./student";

/** `delete` and `activate` take a pod out of the place where it waits. */
export function activationTests(lab: Builder): void {
  lab.test(
    "delete.anywhere",
    {
      en: "A deleted pod is removed from whichever queue it is in",
      zh: "删除 Pod 时，无论它在哪里等待都要移除",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("helped", 4), pod("refused", 3), pod("failed", 2));
      await scene.tryInVain(t, "helped", "Fit");
      scene.event(nodeAdd);
      await scene.tryInVain(t, "refused", "Volumes");
      await scene.tryInVain(t, "failed");
      scene.add(pod("ready", 1));
      for (const name of ["helped", "refused", "failed", "ready"])
        scene.act(`delete ${name}`, () => scene.queue.delete(pod(name)));
      t.expect(
        scene.places,
        places(
          'The test deleted one pod from activeQ, one from unschedulablePods, and two from backoffQ ("helped" was rejected, and "failed" had an error). No pod should be left.',
          "测试从 activeQ 和 unschedulablePods 各删除一个 Pod，从 backoffQ 删除两个（helped 是被拒绝的，failed 是出错的）。不应剩下任何 Pod。",
        ),
      ).toEqual({});
      await scene.pass(3_000);
      t.expect(await scene.popName(), {
        en: "All pods were deleted, so pop() should still be waiting 3 s later",
        zh: "所有 Pod 都已删除，3 秒后 pop() 仍应在等待",
      }).toBe("waiting");
    },
  );

  lab.test(
    "activate.now",
    {
      en: "activate moves a pod to the active queue at once, and ignores unknown pods",
      zh: "activate 立即把 Pod 移到 active 队列，并忽略未知的 Pod",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("refused", 3), pod("failed", 2));
      await scene.tryInVain(t, "refused", "Fit");
      await scene.tryInVain(t, "failed");
      scene.act("activate", () =>
        scene.queue.activate(frozen([pod("refused"), pod("failed"), pod("stranger")])),
      );
      t.expect(
        scene.places,
        places(
          'The test activated "refused" (in unschedulablePods), "failed" (in backoffQ) and "stranger" (never added). The first two should move to activeQ.',
          "测试 activate 了 refused（在 unschedulablePods）、failed（在 backoffQ）和 stranger（从未加入）。前两个应移到 activeQ。",
        ),
      ).toEqual({ refused: "activeQ", failed: "activeQ" });
    },
  );

  lab.test(
    "activate.every-pod",
    { en: "activate handles every pod in its list", zh: "activate 处理列表里的每一个 Pod" },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("flying", 3), pod("helped", 2));
      await scene.pass(300);
      await scene.take(t, "flying");
      await scene.tryInVain(t, "helped", "Fit");
      scene.event(nodeAdd);
      await scene.pop();
      scene.act("activate", () =>
        scene.queue.activate(frozen([pod("stranger"), pod("flying"), pod("helped")])),
      );
      t.expect(
        { popped: await scene.popName(), places: scene.places },
        {
          en: 'While a pop() was waiting, the test activated an unknown pod, a pod in flight, and the pod "helped", which is in backoff. pop() should return "helped" and leave the queue empty',
          zh: "pop() 等待期间，测试依次对未知的 Pod、在途的 Pod 和正在退避的 helped 调用了 activate。pop() 应返回 helped，之后队列应为空",
        },
      ).toEqual({ popped: "helped", places: {} });
    },
  );

  lab.test(
    "activate.gated",
    { en: "activate does not bypass a scheduling gate", zh: "activate 不能越过门控" },
    async (t) => {
      const scene = gatedScene(t);
      scene.add(gated("a"));
      scene.act("activate", () => scene.queue.activate([gated("a")]));
      t.expect(
        scene.places,
        places(
          'Pod "a" has a scheduling gate, so activating it should not move it.',
          "a 带有 schedulingGates，activate 不应移动它。",
        ),
      ).toEqual({ a: "unschedulablePods" });
    },
  );

  lab.test(
    "activate.in-flight",
    {
      en: "Activating a pod in flight retries only that pod",
      zh: "对在途的 Pod 调用 activate，只会让这个 Pod 重试",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.add(pod("a", 2), pod("b", 1));
      const a = await scene.take(t, "a");
      const b = await scene.take(t, "b");
      scene.act("activate a", () => scene.queue.activate([pod("a")]));
      scene.refuse(a, "Fit");
      scene.refuse(b, "Fit");
      t.expect(
        scene.places,
        places(
          'Pods "a" and "b" were in flight when "a" was activated. Both were then rejected, and only "a" should be retried.',
          "a 和 b 在途时，a 被 activate。随后两个都被拒绝，只有 a 应当重试。",
        ),
      ).toEqual({ a: "backoffQ", b: "unschedulablePods" });
    },
  );

  lab.test(
    "update.namesakes",
    {
      en: "update, activate and delete don't affect a different pod with the same name",
      zh: "update、activate 和 delete 不会影响同名的其他 Pod",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a", 2), pod("b", 1));
      await scene.tryInVain(t, "a", "Fit");
      await scene.take(t, "b");
      scene.act("activate other/a", () => scene.queue.activate([namesake(pod("a"))]));
      scene.act("update other/a", () => scene.queue.update(undefined, namesake(pod("a"))));
      t.expect(
        scene.places,
        places(
          "default/a was rejected. Activating and then updating the unknown pod other/a should not affect it.",
          "default/a 被拒绝了。activate 并更新未知的 other/a，不应影响它。",
        ),
      ).toEqual({ a: "unschedulablePods", "other/a": "activeQ" });
      scene.act("delete other/a", () => scene.queue.delete(namesake(pod("a"))));
      t.expect(
        scene.places,
        places(
          "Deleting other/a should not affect default/a.",
          "删除 other/a 不应影响 default/a。",
        ),
      ).toEqual({
        a: "unschedulablePods",
      });
      scene.act("update b", () => scene.queue.update(undefined, pod("b", 1, { uid: "new" })));
      t.expect(scene.places["b"], {
        en: 'While pod "b" was in flight, an update arrived for a new pod with the same name but a different uid. The new pod should be added to activeQ',
        zh: "b 在途时，收到了一个同名但 uid 不同的新 Pod 的更新。新 Pod 应加入 activeQ",
      }).toBe("activeQ");
    },
  );
}
