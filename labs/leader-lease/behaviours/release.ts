import { Scene } from "./scene";
import { Solo, conflict, hang, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

export function releaseTests(lab: Builder): void {
  lab.test(
    "release.gives-back",
    {
      en: "release empties the lease",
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
        [
          released,
          { holderIdentity, leaseDurationSeconds, leaseTransitions },
          cm1.elector.isLeader(),
        ],
        {
          en: "cm-1 had the lease. The result of release(), the lease after it, and whether cm-1 still believes that it leads",
          zh: "cm-1 原本持有 Lease。release() 的结果、之后的 Lease，以及 cm-1 是否还认为自己是 Leader",
        },
      ).toEqual([
        true,
        { holderIdentity: "", leaseDurationSeconds: 1, leaseTransitions: 4 },
        false,
      ]);
      const solo = new Solo(t);
      await solo.tries();
      await solo.until(1_500);
      solo.lease = heldBy("cm-1");
      await solo.sim.drive(() => solo.elector.release());
      t.expect(solo.lease, {
        en: "The lease after release() at 1500 ms. When cm-1 read it, it had 3 transitions",
        zh: "1500 ms 时 release() 之后的 Lease。cm-1 读到它时，leaseTransitions 是 3",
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
      en: "A conflict does not stop the release",
      zh: "遇到冲突，就重试释放",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      scene.election.world.faults.next({ verb: "update" }, "outrun", "outrun");
      t.expect([await cm1.releases(), scene.lease.holderIdentity], {
        en: "Another client changes the Lease just before the write, twice. A renewal still in flight has the same effect. The result, and the holder",
        zh: "有两次，别人刚好抢先改了 Lease 对象；还在途中的续约也会造成同样的情况。release() 的结果和 Lease 的持有者",
      }).toEqual([true, ""]);
    },
  );

  lab.test(
    "release.not-anothers",
    {
      en: "A lease that another candidate has by now is left alone",
      zh: "已经属于别人的 Lease，不去释放",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      t.expect([await cm1.releases(), scene.lease.holderIdentity], {
        en: "cm-1 had the lease, and has not noticed that cm-2 took it. The result of cm-1's release(), and the holder. Look at what the lease says now",
        zh: "cm-1 曾持有 Lease，还没发现它已被 cm-2 拿走。cm-1 的 release() 的结果和 Lease 的持有者。要看 Lease 现在的内容",
      }).toEqual([true, "cm-2"]);
      const solo = new Solo(t);
      await solo.tries();
      solo.failNext("update", () => (solo.lease = heldBy("cm-2")));
      t.expect([await solo.sim.drive(() => solo.elector.release()), solo.lease?.holderIdentity], {
        en: "cm-2 takes the lease between cm-1's read and its write. The result of release(), and the holder. After a conflict, check the holder again",
        zh: "在 cm-1 读取之后、写入之前，cm-2 拿走了 Lease。release() 的结果和 Lease 的持有者。冲突之后要重新检查持有者",
      }).toEqual([true, "cm-2"]);
    },
  );

  lab.test(
    "release.fails",
    {
      en: "release returns false after another error, or after renewDeadline",
      zh: "遇到其他错误，或者过了 renewDeadline，release 返回 false",
    },
    async (t) => {
      for (const [verb, fault, ms, en, zh] of [
        ["get", "refused", 0, "fails with a 503", "返回 503"],
        ["update", "refused", 0, "fails with a 503", "返回 503"],
        ["get", "hangs", 10_000, "hangs", "卡住"],
        ["update", "hangs", 10_000, "hangs", "卡住"],
        [
          "update",
          "conflicts",
          10_000,
          "ends in a conflict after 900 ms",
          "在 900 ms 后以冲突告终",
        ],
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
            en: `cm-1 calls release(), and every ${verb} ${en}. The outcome, and the requests after renewDeadline (10 s)`,
            zh: `cm-1 调用 release()，每次 ${verb} 都${zh}。结果，以及 renewDeadline（10 s）之后的请求`,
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
        en: "cm-1 leads with releaseOnCancel, and is stopped. Who leads 5 s later, instead of 15 to 24 s",
        zh: "cm-1 设置了 releaseOnCancel，被叫停。5 s 后的 Leader：不必再等 15 到 24 s",
      }).toEqual(["cm-2"]);
    },
  );

  lab.test(
    "release.after-work",
    {
      en: "The lease is given back only when the work has ended",
      zh: "工作结束之后，才能交还 Lease",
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
      t.expect([before, scene.lease.holderIdentity], {
        en: "cm-1 needs 3 s to end its work: onStoppedLeading returns a promise. Who holds the lease 2.5 s after stop(), and 3.5 s after it. Given back too early, two would work at once",
        zh: "cm-1 需要 3 s 才能结束工作：onStoppedLeading 返回一个 promise。stop() 之后 2.5 s 和 3.5 s，Lease 的持有者。交还得太早，就会有两个同时工作",
      }).toEqual(["cm-1", ""]);
    },
  );

  lab.test(
    "release.only-if-asked",
    {
      en: "Without releaseOnCancel the lease stays as it is",
      zh: "没有设置 releaseOnCancel，就不动 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.runs("cm-1");
      await scene.untilLed();
      cm1.component?.elector.stop();
      await scene.advance(3_000);
      t.expect(scene.lease.holderIdentity, {
        en: "cm-1 was stopped, and its work may still be going on somewhere. The holder of the lease 3 s later",
        zh: "cm-1 被叫停，但它的工作也许还没有全部结束。3 s 之后 Lease 的持有者",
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
        en: "cm-1 has never led, and is stopped. Its requests after that",
        zh: "cm-1 从未当过 Leader，被叫停。此后它发出的请求",
      }).toEqual([]);

      const leading = new Solo(t, undefined, { releaseOnCancel: true });
      await leading.runUntil(1_000);
      leading.failNext("update", () => leading.sim.clock.sleep(500));
      leading.elector.stop();
      await leading.until(2_000);
      t.expect(leading.events.slice(1), {
        en: "The leader is stopped at 1000 ms, and the release takes 500 ms. The process exits when run() resolves, so run() must wait for it",
        zh: "Leader 在 1000 ms 时被叫停，释放需要 500 ms。run() 一结束进程就会退出，所以 run() 要等待释放完成",
      }).toEqual(["1000 ms: onStoppedLeading", "1500 ms: run() resolved"]);

      const failing = new Solo(t, undefined, { releaseOnCancel: true });
      await failing.runUntil(1_000);
      failing.intercept = () => (failing.events.length === 1 ? unavailable() : undefined);
      await failing.until(15_000);
      t.expect(failing.lease?.holderIdentity, {
        en: "cm-1's renewals fail until it gives up, and then the server recovers. It has been the leader, so it releases the lease. The holder",
        zh: "cm-1 续约一直失败，直到放弃，随后服务端恢复。它当过 Leader，所以要释放 Lease。Lease 的持有者",
      }).toBe("");
    },
  );
}
