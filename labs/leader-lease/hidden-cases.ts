import type { LeaseSpec } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { LockScene } from "./behaviours/lock";
import { down, up } from "./behaviours/quorum";
import { withoutRelease } from "./behaviours/running";
import { Solo, heldBy, unavailable } from "./behaviours/solo";
import type { Builder } from "./behaviours/student";
import { candidate } from "./behaviours/versions";

const times = { leaseDuration: 47_000, renewDeadline: 20_000, retryPeriod: 7_000 };

function throws(call: () => void): boolean {
  try {
    call();
    return false;
  } catch {
    return true;
  }
}

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "quorum",
    {
      en: "The quorum rules hold for larger clusters",
      zh: "换用更大的集群，法定人数的规则依然成立",
    },
    (t, same) => {
      const { quorum, failureTolerance, mayRemoveMember, mayAddMember } = t.student.etcd_members;
      same(
        [9, 12].map((size) => quorum(size)),
        [5, 7],
      );
      same(
        [9, 12].map((size) => failureTolerance(size)),
        [4, 5],
      );
      const connected = ["m1", "m2", "m3", "m4"].map(up);
      const lost = ["m5", "m6", "m7"].map(down);
      same(
        ["m2", "m6"].map((name) => mayRemoveMember([...connected, ...lost], name)),
        [false, true],
      );
      same([mayAddMember([...connected]), mayAddMember([...connected, ...lost])], [true, false]);
    },
  );

  hiddenCase(
    lab,
    "lock",
    { en: "The lock reads and writes other records", zh: "锁能读写其他记录" },
    async (t, same) => {
      const scene = new LockScene(t);
      const east = scene.lock("east");
      const west = scene.lock("west");
      const record = (holderIdentity: string, leaseTransitions: number) => ({
        holderIdentity,
        leaseDurationSeconds: 47,
        leaseTransitions,
      });
      same(
        [
          await scene.outcome(() => east.create(record("east", 8))),
          await scene.outcome(() => west.get()),
          await scene.outcome(() => west.update(record("west", 9))),
          await scene.outcome(() => east.update(record("east", 9))),
          scene.lease?.spec,
        ],
        [
          "done",
          { holderIdentity: "east", leaseDurationSeconds: 47, leaseTransitions: 8 },
          "done",
          "Conflict",
          { holderIdentity: "west", leaseDurationSeconds: 47, leaseTransitions: 9 },
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "acquire",
    { en: "Another lease is taken over when it expires", zh: "另一个租约在过期时被接管" },
    async (t, same) => {
      const solo = new Solo(
        t,
        heldBy("west", { leaseDurationSeconds: 23, leaseTransitions: 61 }),
        times,
      );
      const results: boolean[] = [];
      for (const ms of [700, 23_600, 23_800]) {
        await solo.until(ms);
        results.push(await solo.tries());
      }
      same(
        {
          results,
          duration: solo.lease?.leaseDurationSeconds,
          transitions: solo.lease?.leaseTransitions,
        },
        { results: [false, false, true], duration: 47, transitions: 62 },
      );
    },
  );

  hiddenCase(
    lab,
    "lead",
    {
      en: "The leader renews and steps down by other settings",
      zh: "换用其他时间配置，领导者同样按时续约和让位",
    },
    async (t, same) => {
      const solo = withoutRelease(new Solo(t, undefined, times));
      solo.intercept = () => (solo.sim.now > 15_000 ? unavailable() : undefined);
      await solo.runUntil(33_000);
      same(
        { requestTimes: [...new Set(solo.requests.map(({ at }) => at))], events: solo.events },
        { requestTimes: [0, 7000, 14000, 21000, 28000], events: ["0 ms: onStartedLeading"] },
      );
      await solo.until(42_001);
      same(
        solo.events.slice(1).map((event) => event.split(": ")[1]),
        ["onStoppedLeading", "run() resolved"],
      );
    },
  );

  hiddenCase(
    lab,
    "release",
    {
      en: "Another lease is released, unless it has been taken over",
      zh: "另一个租约能被释放，已被接管时则保持不变",
    },
    async (t, same) => {
      const release = async (holder: string) => {
        const solo = new Solo(t, undefined, times);
        await solo.tries();
        await solo.until(6_200);
        solo.lease = heldBy(holder, { leaseDurationSeconds: 47, leaseTransitions: 61 });
        const released = await solo.sim.drive(() => solo.elector.release());
        return [
          released,
          solo.lease.holderIdentity,
          solo.lease.leaseDurationSeconds,
          solo.lease.leaseTransitions,
        ];
      };
      same(
        [await release("cm-1"), await release("west")],
        [
          [true, "", 1, 61],
          [true, "west", 47, 61],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "cluster",
    {
      en: "validateTimes and check work with other settings",
      zh: "换用其他配置，validateTimes 和 check 依然正确",
    },
    async (t, same) => {
      same(
        [{}, { leaseDuration: 19_000 }, { retryPeriod: 16_000 }, { retryPeriod: 17_000 }].map(
          (change) => throws(() => t.student.election_times.validateTimes({ ...times, ...change })),
        ),
        [false, true, false, true],
      );
      const solo = new Solo(t, undefined, times);
      await solo.tries();
      await solo.until(51_000);
      same(
        [3_700, 4_300].map((tolerance) => throws(() => solo.elector.check(tolerance))),
        [true, false],
      );
    },
  );

  hiddenCase(
    lab,
    "versions",
    {
      en: "The leader is chosen among other versions, and renews until it is asked to step down",
      zh: "能在其他版本中选出领导者，它会一直续约到被要求让位",
    },
    async (t, same) => {
      const { compareCandidates, pickBestLeader, shouldReelect, pickBestStrategy } =
        t.student.lease_candidates;
      const east = candidate("east", "2.4.0", "2.11.3", { strategy: "example.org/zone" });
      const west = candidate("west", "2.4.0", "2.8.1", { strategy: "example.org/load" });
      const north = candidate("north", "2.1.0", "nightly");
      same([compareCandidates(east, west), compareCandidates(west, east)], [1, -1]);
      same(pickBestLeader([north, east, west])?.name, "west");
      same([shouldReelect([north, west], east), shouldReelect([north, east], west)], [true, false]);
      same(pickBestStrategy([west, east]), "example.org/zone");

      const renews = (fields: LeaseSpec) => {
        const { sim, elector } = new Solo(
          t,
          heldBy("cm-1", { leaseDurationSeconds: 47, ...fields }),
          times,
        );
        return sim.drive(() => elector.tryCoordinatedRenew());
      };
      same(
        [
          await renews({}),
          await renews({ preferredHolder: "west" }),
          await renews({ holderIdentity: "west" }),
        ],
        [true, false, false],
      );
    },
  );
}
