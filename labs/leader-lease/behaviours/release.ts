import { Scene } from "./scene";
import { Solo, conflict, hang, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

export function releaseTests(lab: Builder): void {
  lab.test(
    "release.gives-back",
    {
      en: "release clears the lease's holder",
      zh: "release 清空 Lease 的持有者",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "", leaseTransitions: 3 });
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      const released = await cm1.releases();
      const { holderIdentity, leaseDurationSeconds, leaseTransitions } = scene.lease;
      t.expect(
        {
          result: released,
          lease: { holderIdentity, leaseDurationSeconds, leaseTransitions },
          isLeader: cm1.elector.isLeader(),
        },
        {
          en: "cm-1 held the lease and called release(). That should clear the holder, and cm-1 should no longer consider itself the leader",
          zh: "持有 Lease 的 cm-1 调用了 release()。持有者应被清空，cm-1 也不应再认为自己是 Leader",
        },
      ).toEqual({
        result: true,
        lease: { holderIdentity: "", leaseDurationSeconds: 1, leaseTransitions: 4 },
        isLeader: false,
      });
      const solo = new Solo(t);
      await solo.tries();
      await solo.until(1_500);
      solo.lease = heldBy("cm-1");
      await solo.sim.drive(() => solo.elector.release());
      t.expect(solo.lease, {
        en: "release() at 1500 ms should set acquireTime and renewTime to the current time, and keep leaseTransitions at 3. Stored lease",
        zh: "在 1500 ms 调用 release()，acquireTime 和 renewTime 都应设为当前时间，leaseTransitions 应保持为 3。存储的 Lease",
      }).toEqual({
        holderIdentity: "",
        leaseDurationSeconds: 1,
        acquireTime: t.student.micro_time.microTime(1_500),
        renewTime: t.student.micro_time.microTime(1_500),
        leaseTransitions: 3,
      });
    },
  );

  lab.test(
    "release.conflict",
    {
      en: "release retries after a conflict",
      zh: "遇到冲突，就重试释放",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      scene.election.world.faults.next({ verb: "update" }, "outrun", "outrun");
      t.expect(
        { result: await cm1.releases(), holder: scene.lease.holderIdentity },
        {
          en: "Twice, another client changed the Lease just before cm-1's write. release() should retry until it succeeds",
          zh: "别的客户端两次抢在 cm-1 写入之前修改了 Lease。release() 应重试到成功为止",
        },
      ).toEqual({ result: true, holder: "" });
    },
  );

  lab.test(
    "release.not-anothers",
    {
      en: "release does not clear a lease that another candidate has taken over",
      zh: "release 不会清空已被别人接管的 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      t.expect(
        { result: await cm1.releases(), holder: scene.lease.holderIdentity },
        {
          en: "cm-2 took the lease without cm-1 noticing. cm-1's release() should read the lease, leave it alone, and return true",
          zh: "cm-2 已拿走 Lease，而 cm-1 还不知道。cm-1 的 release() 应先读取，不做改动，返回 true",
        },
      ).toEqual({ result: true, holder: "cm-2" });
      const solo = new Solo(t);
      await solo.tries();
      solo.failNext("update", () => (solo.lease = heldBy("cm-2")));
      t.expect(
        {
          result: await solo.sim.drive(() => solo.elector.release()),
          holder: solo.lease?.holderIdentity,
        },
        {
          en: "cm-2 took the lease between cm-1's read and its write. After the conflict, release() should check the holder again",
          zh: "在 cm-1 读取之后、写入之前，cm-2 拿走了 Lease。冲突之后，release() 应重新检查持有者",
        },
      ).toEqual({ result: true, holder: "cm-2" });
    },
  );

  lab.test(
    "release.fails",
    {
      en: "release returns false on any other error, or after renewDeadline",
      zh: "遇到其他错误，或者过了 renewDeadline，release 返回 false",
    },
    async (t) => {
      for (const [verb, fault, ms, en, zh] of [
        ["get", "refused", 0, "failed with a 503", "返回 503"],
        ["update", "refused", 0, "failed with a 503", "返回 503"],
        ["get", "hangs", 10_000, "hung", "卡住"],
        ["update", "hangs", 10_000, "hung", "卡住"],
        ["update", "conflicts", 10_000, "ended in a conflict after 900 ms", "在 900 ms 后遇到冲突"],
      ] as const) {
        const solo = new Solo(t);
        await solo.tries();
        const faults = {
          refused: unavailable,
          hangs: hang,
          conflicts: () => solo.sim.clock.sleep(900).then(conflict),
        };
        solo.failNext(verb, faults[fault], Infinity);
        let outcome = "still waiting";
        solo.elector.release().then(
          (result) => (outcome = `${result} after ${Math.floor(solo.sim.now / 1_000)} s`),
          (error: unknown) => solo.sim.reportUnhandled(error),
        );
        await solo.until(11_000);
        const from = solo.requests.length;
        await solo.until(15_000);
        t.expect(
          { outcome, laterRequests: solo.verbs(from) },
          {
            en: `cm-1 called release(), and every ${verb} ${en}. It should return false, and send no requests after renewDeadline (10 s)`,
            zh: `cm-1 调用 release()，每次 ${verb} 都${zh}。它应返回 false，且 renewDeadline（10 s）之后不再发请求`,
          },
        ).toEqual({ outcome: `false after ${ms / 1_000} s`, laterRequests: [] });
      }
    },
  );

  lab.test(
    "release.hand-over",
    {
      en: "After a release the next leader starts within 5 s",
      zh: "释放之后，下一个 Leader 在 5 s 内上任",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.runs("cm-1", { releaseOnCancel: true });
      await scene.untilLed();
      scene.runs("cm-2");
      await scene.advance(10_000);
      cm1.component?.elector.stop();
      await scene.advance(5_000);
      t.expect(scene.election.leaders(), {
        en: "cm-1 was stopped with releaseOnCancel set, so cm-2 should take over within 5 s. Leaders after 5 s",
        zh: "设置了 releaseOnCancel 的 cm-1 被停止，cm-2 应在 5 s 内接管。5 s 后的 Leader",
      }).toEqual(["cm-2"]);
    },
  );

  lab.test(
    "release.after-work",
    {
      en: "The lease is released only after the work has stopped",
      zh: "工作结束之后，才能释放 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.runs("cm-1", { releaseOnCancel: true, windsUp: 3_000 });
      await scene.untilLed();
      await scene.advance(5_000);
      cm1.component?.elector.stop();
      await scene.advance(2_500);
      const before = scene.lease.holderIdentity;
      await scene.advance(1_000);
      t.expect(
        { "after 2.5 s": before, "after 3.5 s": scene.lease.holderIdentity },
        {
          en: "cm-1's onStoppedLeading takes 3 s. run() should await it before releasing, or two leaders could work at once. Holder after stop()",
          zh: "cm-1 的 onStoppedLeading 需要 3 s。run() 应等它完成再释放，否则两个 Leader 可能同时工作。stop() 之后的持有者",
        },
      ).toEqual({ "after 2.5 s": "cm-1", "after 3.5 s": "" });
    },
  );

  lab.test(
    "release.only-if-asked",
    {
      en: "Without releaseOnCancel, the lease is not released",
      zh: "没有设置 releaseOnCancel，就不释放 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.runs("cm-1");
      await scene.untilLed();
      cm1.component?.elector.stop();
      await scene.advance(3_000);
      t.expect(scene.lease.holderIdentity, {
        en: "cm-1 was stopped without releaseOnCancel, so it should not release the lease. Holder 3 s later",
        zh: "cm-1 没有设置 releaseOnCancel，停止时不应释放 Lease。3 s 后的持有者",
      }).toBe("cm-1");
    },
  );

  lab.test(
    "release.when",
    {
      en: "run releases the lease only if it has led, and waits for the release",
      zh: "run 只在当过 Leader 之后才释放 Lease，并且等待释放完成",
    },
    async (t) => {
      const waiting = new Solo(t, heldBy("cm-2"), { releaseOnCancel: true });
      await waiting.runUntil(1_000);
      waiting.elector.stop();
      await waiting.until(2_000);
      t.expect(waiting.verbs(1), {
        en: "cm-1 was stopped before it ever led, so it should send no more requests",
        zh: "cm-1 从未当选就被停止，之后不应再发请求",
      }).toEqual([]);

      const leading = new Solo(t, undefined, { releaseOnCancel: true });
      await leading.runUntil(1_000);
      leading.failNext("update", () => leading.sim.clock.sleep(500));
      leading.elector.stop();
      await leading.until(2_000);
      t.expect(leading.events.slice(1), {
        en: "The leader is stopped at 1000 ms, and the release takes 500 ms. The process exits when run() resolves, so run() must wait for it",
        zh: "Leader 在 1000 ms 时被停止，释放需要 500 ms。run() 一结束进程就会退出，所以 run() 要等待释放完成",
      }).toEqual(["1000 ms: onStoppedLeading", "1500 ms: run() resolved"]);

      const failing = new Solo(t, undefined, { releaseOnCancel: true });
      await failing.runUntil(1_000);
      failing.intercept = () => (failing.events.length === 1 ? unavailable() : undefined);
      await failing.until(15_000);
      t.expect(failing.lease?.holderIdentity, {
        en: "cm-1 gave up after its renewals failed, and then the server recovered. It had been the leader, so it should release the lease. Holder of the lease",
        zh: "cm-1 因续约失败而放弃，随后服务端恢复。它当过 Leader，所以应释放 Lease。持有者",
      }).toBe("");
    },
  );
}
