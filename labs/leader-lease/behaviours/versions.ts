import type { LeaseCandidate } from "../solution/lease_candidates";
import { Scene } from "./scene";
import { Solo, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

/** A candidate that behaves like one version, and is another. */
function candidate(
  name: string,
  emulationVersion: string,
  binaryVersion = emulationVersion,
  more: Partial<LeaseCandidate> = {},
): LeaseCandidate {
  return { name, emulationVersion, binaryVersion, created: 0, ...more };
}

export function versionTests(lab: Builder): void {
  lab.test(
    "versions.oldest",
    {
      en: "While versions are mixed, the oldest leads",
      zh: "版本混杂时，最旧的当 Leader",
    },
    (t) => {
      const { pickBestLeader } = t.student.lease_candidates;
      const picked = (...candidates: LeaseCandidate[]) => pickBestLeader(candidates)?.name;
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
          en: "Who is to lead. First the version that a candidate behaves like counts, then the one that it is, then its age",
          zh: "该由谁当 Leader。先比模拟的版本，再比程序本身的版本，最后比谁先来",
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
      for (const [i, better] of ranked.entries())
        for (const worse of ranked.slice(i + 1)) {
          const { compareCandidates } = t.student.lease_candidates;
          t.expect([compareCandidates(better, worse), compareCandidates(worse, better)], {
            en: `compareCandidates of ${JSON.stringify(better)} and ${JSON.stringify(worse)}, and with the arguments swapped`,
            zh: `${JSON.stringify(better)} 与 ${JSON.stringify(worse)} 的 compareCandidates，以及交换参数之后的结果`,
          }).toEqual([-1, 1]);
        }
      for (const order of ["abcd", "dabc", "cbad"]) {
        const given = [...order].map((name) => ranked.find((each) => each.name === name)!);
        t.expect(
          { picked: pickBestLeader(given)?.name, order: given.map(({ name }) => name).join("") },
          {
            en: `a has the oldest emulationVersion, and the candidates are listed as ${order}. Who is picked, and the caller's list afterward`,
            zh: `a 的 emulationVersion 最旧，候选者按 ${order} 的顺序给出。选中的候选者，以及之后调用方的列表`,
          },
        ).toEqual({ picked: "a", order });
      }
    },
  );

  lab.test(
    "versions.unreadable",
    {
      en: "A candidate without readable versions is never picked",
      zh: "版本读不懂的候选者，不会被选中",
    },
    (t) => {
      const { pickBestLeader } = t.student.lease_candidates;
      t.expect(
        [
          pickBestLeader([candidate("a", "latest", "1.36.0"), candidate("b", "1.37.0")])?.name,
          pickBestLeader([candidate("a", "1.36.0", "")])?.name ?? "nobody",
        ],
        {
          en: "Who is picked of a (behaves like “latest”) and b (1.37.0), and who if the only candidate does not say what version it is",
          zh: "a（模拟的版本写着 latest）和 b（1.37.0）之中选谁；唯一的候选者没有写明程序版本时，选谁",
        },
      ).toEqual(["b", "nobody"]);
      for (const [versions, expected] of [
        [{ emulationVersion: "1.36.0", binaryVersion: "v1.37" }, true],
        [{ emulationVersion: "1.36.0", binaryVersion: "latest" }, false],
        [{ emulationVersion: "1.36.0" }, false],
        [{ binaryVersion: "1.36.0" }, false],
      ] as const)
        t.expect(
          t.student.lease_candidates.isValidCandidate({ name: "a", created: 0, ...versions }),
          {
            en: `isValidCandidate for ${JSON.stringify(versions)}`,
            zh: `${JSON.stringify(versions)} 的 isValidCandidate`,
          },
        ).toBe(expected);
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
      const leader = candidate("a", "1.36.0");
      t.expect(
        {
          "b 1.35 has come": shouldReelect([leader, candidate("b", "1.35.0")], leader),
          "b 1.37 has come": shouldReelect([leader, candidate("b", "1.37.0")], leader),
          "nobody else": shouldReelect([leader], leader),
          "no candidates": shouldReelect([], leader),
        },
        {
          en: "a 1.36 leads. Whether there is to be a new election",
          zh: "a（1.36）是 Leader。是否需要重新选",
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
          en: `a 1.36 leads, and was created at 1000. shouldReelect if the only candidate in the list is ${JSON.stringify(other)}`,
          zh: `a（1.36，创建于 1000）是 Leader。列表里唯一的候选者是 ${JSON.stringify(other)} 时，shouldReelect 的结果`,
        }).toBe(expected);
      }
      t.expect(shouldReelect([{ ...leader }], leader), {
        en: "shouldReelect if the only candidate is a copy of the leader",
        zh: "唯一的候选者是 Leader 自己的副本时，shouldReelect 的结果",
      }).toBe(false);
    },
  );

  lab.test(
    "versions.strategy",
    {
      en: "The newest candidates say by which rule a leader is chosen",
      zh: "选择规则由最新版本的候选者决定",
    },
    (t) => {
      const { pickBestStrategy } = t.student.lease_candidates;
      const oldest = "OldestEmulationVersion";
      const outcome = (...candidates: LeaseCandidate[]) => {
        try {
          return pickBestStrategy(candidates);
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
          en: "The strategy that is picked. b wants OldestEmulationVersion",
          zh: "选出的策略。b 想要的是 OldestEmulationVersion",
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
      ] as const)
        t.expect(outcome(...wanting(text)), {
          en: `The strategy that is picked, by binaryVersion: ${text}`,
          zh: `各候选者的 binaryVersion 和想要的策略是 ${text.replaceAll(" wants ", " → ")}，选出的策略`,
        }).toBe(expected);
    },
  );

  lab.test(
    "versions.waits",
    {
      en: "A coordinated candidate never takes a lease, it only renews its own",
      zh: "协调选主时，候选者从不自己去拿 Lease，只为自己的续约",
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
        en: "cm-1's tries. In a coordinated election the API server writes the leader's name into the lease",
        zh: "cm-1 的几次尝试。协调选主时，由 API Server 把 Leader 的名字写进 Lease",
      }).toEqual([
        "no lease: does not have it",
        "a free lease: does not have it",
        "its own lease: has it",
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
            en: `${en}. tryCoordinatedRenew at ${ms} ms, and the lease afterward`,
            zh: `${zh}。${ms} ms 时 tryCoordinatedRenew 的结果，以及之后的 Lease`,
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
        en: "getLeader() after reading cm-2's lease",
        zh: "读到 cm-2 的 Lease 之后的 getLeader()",
      }).toBe("cm-2");
      await expectTry(40_000, false, "cm-2's lease has expired", "cm-2 的 Lease 已经到期");
    },
  );

  lab.test(
    "versions.end-of-term",
    {
      en: "If the API server prefers another leader, the present one stops renewing",
      zh: "API Server 看中了别的候选者，现任就不再续约",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1", { coordinated: true });
      await scene.writes({ holderIdentity: "cm-1", leaseDurationSeconds: 15 });
      const led = await scene.untilLed();
      await scene.advance(5_000);
      await scene.writes({ ...scene.lease, preferredHolder: "cm-2" });
      await scene.until(() => scene.election.acting.size === 0, 20_000);
      t.expect([led, `${scene.election.acting.size} leads`], {
        en: "The API server gave the lease to cm-1, and has now written preferredHolder: cm-2 into it. Who led before that, and how many lead within 20 s after it",
        zh: "API Server 先把 Lease 给了 cm-1，现在又写入 preferredHolder: cm-2。此前的 Leader，以及此后 20 s 内 Leader 的个数",
      }).toEqual(["cm-1", "0 leads"]);
      const solo = new Solo(t, heldBy(""), { coordinated: true });
      await solo.runUntil(3_000);
      t.expect(
        { holder: solo.lease?.holderIdentity, callbacks: solo.events },
        {
          en: "run() with coordinated set finds a free lease, and must wait for the server to give it one. The state after 3 s",
          zh: "设置了 coordinated 的 run() 读到没有持有者的 Lease，它要等服务端来分配。3 s 之后的情况",
        },
      ).toEqual({ holder: "", callbacks: [] });
    },
  );
}
