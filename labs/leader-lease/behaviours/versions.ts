import { checkReturnType, optionalObjectType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import type { LeaseCandidate } from "../solution/lease_candidates";
import { Scene } from "./scene";
import { Solo, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

/** A candidate that behaves like one version, and is another. */
export function candidate(
  name: string,
  emulationVersion: string,
  binaryVersion = emulationVersion,
  more: Partial<LeaseCandidate> = {},
): LeaseCandidate {
  return frozen({ name, emulationVersion, binaryVersion, created: 0, ...more });
}

export function versionTests(lab: Builder): void {
  lab.test(
    "versions.oldest",
    {
      en: "The candidate with the oldest version is picked as leader",
      zh: "版本混杂时，最旧的当 Leader",
    },
    (t) => {
      const { pickBestLeader } = t.student.lease_candidates;
      const picked = (...candidates: LeaseCandidate[]) =>
        checkReturnType(t, "pickBestLeader", optionalObjectType, pickBestLeader(frozen(candidates)))
          ?.name;
      t.expect(
        {
          "a 1.37, b 1.36": picked(candidate("a", "1.37.0"), candidate("b", "1.36.0")),
          "a 1.10, b 1.9": picked(candidate("a", "1.10.0"), candidate("b", "1.9.0")),
          "both behave like 1.36, a is 1.37, b is 1.36": picked(
            candidate("a", "1.36.0", "1.37.0"),
            candidate("b", "1.36.0"),
          ),
          "both 1.36, b has been there longer": picked(
            candidate("a", "1.36.0", "1.36.0", { created: 2_000 }),
            candidate("b", "1.36.0", "1.36.0", { created: 1_000 }),
          ),
        },
        {
          en: "pickBestLeader should prefer the oldest emulationVersion, then the oldest binaryVersion, then the earliest created. Result for each list of candidates",
          zh: "pickBestLeader 应优先选 emulationVersion 最旧的，其次是 binaryVersion 最旧的，最后是创建最早的。各种情况的结果",
        },
      ).toEqual({
        "a 1.37, b 1.36": "b",
        "a 1.10, b 1.9": "b",
        "both behave like 1.36, a is 1.37, b is 1.36": "b",
        "both 1.36, b has been there longer": "b",
      });

      const ranked = [
        candidate("a", "1.35.0", "1.37.0", { created: 10_000 }),
        candidate("b", "1.36.0", "1.36.9", { created: 10_000 }),
        candidate("c", "v1.36", "1.36.10", { created: 900 }),
        candidate("d", "1.36.0", "1.36.10", { created: 1_000 }),
      ];
      for (const [i, better] of ranked.entries()) {
        for (const worse of ranked.slice(i + 1)) {
          const { compareCandidates } = t.student.lease_candidates;
          t.expect(
            {
              "better first": compareCandidates(frozen(better), frozen(worse)),
              "worse first": compareCandidates(frozen(worse), frozen(better)),
            },
            {
              en: `compareCandidates should prefer ${JSON.stringify(better)} to ${JSON.stringify(worse)}, in either argument order`,
              zh: `无论参数顺序如何，compareCandidates 都应认为 ${JSON.stringify(better)} 优于 ${JSON.stringify(worse)}`,
            },
          ).toEqual({ "better first": -1, "worse first": 1 });
        }
      }

      for (const order of ["abcd", "dabc", "cbad"]) {
        const given = [...order].map((name) => ranked.find((each) => each.name === name)!);
        t.expect(
          { picked: pickBestLeader(given)?.name, order: given.map(({ name }) => name).join("") },
          {
            en: `The candidates are listed as ${order}, and "a" has the oldest emulationVersion. pickBestLeader should pick "a" without reordering the list`,
            zh: `候选者的顺序是 ${order}，其中 a 的 emulationVersion 最旧。pickBestLeader 应选出 a，且不改变列表的顺序`,
          },
        ).toEqual({ picked: "a", order });
      }
    },
  );

  lab.test(
    "versions.unreadable",
    {
      en: "A candidate with an invalid version is never picked",
      zh: "版本号无法解析的候选者不会被选中",
    },
    (t) => {
      const { pickBestLeader } = t.student.lease_candidates;
      t.expect(
        {
          "a emulates latest, b is valid": pickBestLeader([
            candidate("a", "latest", "1.36.0"),
            candidate("b", "1.37.0"),
          ])?.name,
          "only candidate has no binaryVersion":
            pickBestLeader([candidate("a", "1.36.0", "")]) ?? "nobody",
        },
        {
          en: "pickBestLeader should skip a candidate with an invalid or missing version",
          zh: "pickBestLeader 应跳过版本号无效或缺失的候选者",
        },
      ).toEqual({
        "a emulates latest, b is valid": "b",
        "only candidate has no binaryVersion": "nobody",
      });
      for (const [versions, expected] of [
        [{ emulationVersion: "1.36.0", binaryVersion: "v1.37" }, true],
        [{ emulationVersion: "1.36.0", binaryVersion: "latest" }, false],
        [{ emulationVersion: "1.36.0" }, false],
        [{ binaryVersion: "1.36.0" }, false],
      ] as const) {
        t.expect(
          t.student.lease_candidates.isValidCandidate({ name: "a", created: 0, ...versions }),
          {
            en: `isValidCandidate should be true only if both versions can be parsed. Result for ${JSON.stringify(versions)}`,
            zh: `两个版本号都能解析时，isValidCandidate 才应返回 true。${JSON.stringify(versions)} 的结果`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "versions.reelect",
    {
      en: "There is a new election only if a better candidate exists",
      zh: "只有出现更合适的候选者，才重新选",
    },
    (t) => {
      const { shouldReelect } = t.student.lease_candidates;
      const leader = frozen(candidate("a", "1.36.0"));
      t.expect(
        {
          "b 1.35 has come": shouldReelect(frozen([leader, candidate("b", "1.35.0")]), leader),
          "b 1.37 has come": shouldReelect(frozen([leader, candidate("b", "1.37.0")]), leader),
          "nobody else": shouldReelect([leader], leader),
          "no candidates": shouldReelect([], leader),
        },
        {
          en: 'The leader is "a", at version 1.36. shouldReelect should be true only if a better candidate exists',
          zh: "Leader 是 a（1.36）。只有存在更合适的候选者时，shouldReelect 才应返回 true",
        },
      ).toEqual({
        "b 1.35 has come": true,
        "b 1.37 has come": false,
        "nobody else": false,
        "no candidates": false,
      });
      for (const [other, expected] of [
        [candidate("b", "latest"), false],
        [candidate("b", "1.37.0"), false],
        [candidate("b", "1.36.0", "1.36.0", { created: 2_000 }), false],
        [candidate("b", "1.36.0", "1.36.0", { created: 500 }), true],
      ] as const) {
        const present = { ...leader, created: 1_000 };
        t.expect(shouldReelect([other], present), {
          en: `The leader is "a", at version 1.36 and created at 1000 ms. shouldReelect gave the wrong result for the single candidate ${JSON.stringify(other)}`,
          zh: `Leader 是 a（1.36，创建于 1000 ms）。唯一的候选者是 ${JSON.stringify(other)} 时，shouldReelect 的结果有误`,
        }).toBe(expected);
      }
      t.expect(shouldReelect([{ ...leader }], leader), {
        en: "The only candidate is a copy of the leader, so shouldReelect should be false",
        zh: "唯一的候选者就是 Leader 自己，shouldReelect 应返回 false",
      }).toBe(false);
    },
  );

  lab.test(
    "versions.strategy",
    {
      en: "The newest candidates decide the election strategy",
      zh: "选主策略由版本最新的候选者决定",
    },
    (t) => {
      const { pickBestStrategy } = t.student.lease_candidates;
      const oldest = "OldestEmulationVersion";

      const outcome = (...candidates: LeaseCandidate[]) => {
        try {
          return pickBestStrategy(frozen(candidates));
        } catch {
          return "an error";
        }
      };

      const other = { strategy: "example.com/other" };
      t.expect(
        {
          "a 1.36 wants another rule than b 1.37": outcome(
            candidate("a", "1.36.0", "1.36.0", other),
            candidate("b", "1.36.0", "1.37.0", { strategy: oldest }),
          ),
          "a 1.37 wants another rule than b 1.37": outcome(
            candidate("a", "1.36.0", "1.37.0", other),
            candidate("b", "1.36.0", "1.37.0", { strategy: oldest }),
          ),
          "no candidates": outcome(),
        },
        {
          en: 'Candidate "b" requests OldestEmulationVersion. pickBestStrategy should return the newest candidates\' strategy, or throw if they disagree',
          zh: "候选者 b 要求的策略是 OldestEmulationVersion。pickBestStrategy 应返回最新候选者的策略，它们不一致时应抛出错误",
        },
      ).toEqual({
        "a 1.36 wants another rule than b 1.37": oldest,
        "a 1.37 wants another rule than b 1.37": "an error",
        "no candidates": "an error",
      });

      const wanting = (text: string) =>
        text.split(", ").map((part, i) => {
          const [binaryVersion, strategy] = part.split(" wants ");
          return candidate(`cm-${i}`, `1.${5 - i}.0`, binaryVersion, { strategy: strategy! });
        });
      for (const [text, expected] of [
        ["1.9 wants A", "A"],
        ["1.10 wants A, 1.9 wants B", "A"],
        ["1.9 wants A, 1.11 wants B, 1.10 wants C", "B"],
        ["1.10 wants A, 1.10 wants A", "A"],
        ["1.10 wants A, 1.9 wants B, 1.9 wants C", "A"],
        ["1.10 wants A, 1.9 wants A, v1.10.0 wants B", "an error"],
        ["1.10 wants A, 1.10 wants A, 1.10 wants B", "an error"],
      ] as const) {
        t.expect(outcome(...wanting(text)), {
          en: `pickBestStrategy gave the wrong result for these binary versions and strategies: ${text}`,
          zh: `各候选者的 binaryVersion 和策略为 ${text.replaceAll(" wants ", " → ")} 时，pickBestStrategy 的结果有误`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "versions.waits",
    {
      en: "A coordinated candidate renews its own lease but never acquires one",
      zh: "协调选主时，候选者不主动获取 Lease，只为自己持有的 Lease 续约",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1", { coordinated: true });
      const outcomes = [`no lease: ${await cm1.coordinatedTry()}`];
      await scene.writes({ holderIdentity: "", leaseDurationSeconds: 15 });
      outcomes.push(`a free lease: ${await cm1.coordinatedTry()}`);
      await scene.writes({ holderIdentity: "cm-1", leaseDurationSeconds: 15 });
      const { renewTime } = scene.lease;
      await scene.advance(2_000);
      outcomes.push(`its own lease: ${await cm1.coordinatedTry()}`);
      const { holderIdentity, renewTime: renewed } = scene.lease;
      t.expect([...outcomes, renewed !== renewTime && `renewed by ${holderIdentity}`], {
        en: "In a coordinated election, cm-1 should succeed only after the API server has made it the holder. Results of cm-1's attempts",
        zh: "协调选主时，只有 API Server 把 cm-1 写成持有者之后，它的尝试才应成功。各次尝试的结果",
      }).toEqual([
        "no lease: not acquired",
        "a free lease: not acquired",
        "its own lease: acquired",
        "renewed by cm-1",
      ]);
    },
  );

  lab.test(
    "versions.own-and-valid",
    {
      en: "A coordinated candidate renews only a lease that is its own and still valid",
      zh: "协调选主时，只为属于自己且仍然有效的 Lease 续约",
    },
    async (t) => {
      const solo = new Solo(t, heldBy("cm-1", { preferredHolder: "" }));
      // A renewal may keep an empty preferredHolder or leave it out.
      const stored = () => ({ preferredHolder: "", ...solo.lease });

      const expectTry = async (
        ms: number,
        renews: boolean,
        en: string,
        zh: string,
      ): Promise<void> => {
        await solo.until(ms);
        const before = stored();
        const result = await solo.sim.drive(() => solo.elector.tryCoordinatedRenew());
        t.expect(
          { result, lease: stored() },
          {
            en: `${en}. tryCoordinatedRenew should renew only an unexpired lease that this candidate holds. Result at ${ms} ms`,
            zh: `${zh}。tryCoordinatedRenew 只应为自己持有且未到期的 Lease 续约。${ms} ms 时的结果`,
          },
        ).toEqual({
          result: renews,
          lease: renews ? { ...before, renewTime: t.student.micro_time.microTime(ms) } : before,
        });
      };

      await expectTry(
        1_000,
        true,
        "The server has given the lease to cm-1, and only renewTime may change",
        "服务端把 Lease 给了 cm-1，只有 renewTime 可以改变",
      );

      for (const verb of ["get", "update"] as const) {
        solo.failNext(verb, unavailable);
        await expectTry(2_000, false, `The ${verb} fails with a 503`, `${verb} 返回 503`);
      }
      await expectTry(
        16_500,
        false,
        "cm-1 last renewed its lease of 15 s at 1000 ms",
        "cm-1 的 Lease 有效期 15 s，最后一次续约在 1000 ms",
      );

      solo.lease = heldBy("cm-1", { preferredHolder: "cm-2" });
      await expectTry(
        17_000,
        false,
        "The lease is cm-1's, but preferredHolder is cm-2",
        "Lease 属于 cm-1，但 preferredHolder 是 cm-2",
      );

      solo.lease = heldBy("cm-2");
      await expectTry(18_000, false, "The lease is cm-2's", "Lease 属于 cm-2");
      t.expect(solo.elector.getLeader(), {
        en: "After reading cm-2's lease, getLeader() should return cm-2",
        zh: "读到 cm-2 的 Lease 之后，getLeader() 应返回 cm-2",
      }).toBe("cm-2");
      await expectTry(40_000, false, "cm-2's lease has expired", "cm-2 的 Lease 已经到期");
    },
  );

  lab.test(
    "versions.end-of-term",
    {
      en: "The leader stops renewing when the API server prefers another candidate",
      zh: "API Server 指定了别的候选者时，现任 Leader 停止续约",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1", { coordinated: true });
      await scene.writes({ holderIdentity: "cm-1", leaseDurationSeconds: 15 });
      const led = await scene.untilLed();
      await scene.advance(5_000);
      await scene.writes({ ...scene.lease, preferredHolder: "cm-2" });
      await scene.until(() => scene.election.acting.size === 0, 20_000);
      t.expect(
        { leaderBefore: led, after: `${scene.election.acting.size} leading` },
        {
          en: "The API server gave cm-1 the lease, then set preferredHolder to cm-2. cm-1 should step down within 20 s",
          zh: "API Server 把 Lease 给了 cm-1，随后把 preferredHolder 设为 cm-2。cm-1 应在 20 s 内退位",
        },
      ).toEqual({ leaderBefore: "cm-1", after: "0 leading" });
      const solo = new Solo(t, heldBy(""), { coordinated: true });
      await solo.runUntil(3_000);
      t.expect(
        { holder: solo.lease?.holderIdentity, callbacks: solo.events },
        {
          en: "With coordinated set, run() found a lease with no holder. It should wait for the API server to assign it. State after 3 s",
          zh: "设置了 coordinated 的 run() 读到没有持有者的 Lease，应等待 API Server 分配。3 s 后的状态",
        },
      ).toEqual({ holder: "", callbacks: [] });
    },
  );
}
