import type { Json } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { capacity } from "../play/herd";
import { nodeCount } from "../play/pods";
import { expectWithin } from "./budget";
import type { Builder, Context } from "./student";

/** Runs reporters that all start at time 0, and returns their writes. `files` is what an agent reports at a given time. */
function report(
  t: Context,
  until: number,
  files: (now: number) => number,
  { agents = 1, failures = 0 } = {},
) {
  const clock = new ManualClock();
  const { random } = t.sim();
  const writes: { at: number; status: Json }[] = [];
  const write = (status: Json) => writes.push({ at: clock.now(), status }) > failures;
  for (let i = 0; i < agents; i++) {
    t.student.reporter.startReporter({
      clock,
      random,
      read: () => ({ files: files(clock.now()) }),
      write,
    });
  }
  clock.advanceTo(until);
  return writes;
}

const gapsOf = (writes: readonly { at: number }[]) =>
  writes.slice(1).map(({ at }, i) => Math.round((at - (writes[i]?.at ?? 0)) / 1000));

/** The checks at which a reporter writes, counting from 0. `statusAt` is the status at each check, and the writes at `failing` fail. */
export function checksThatWrite(
  t: Context,
  checks: number,
  statusAt: (check: number) => Json,
  failing: readonly number[] = [],
): number[] {
  const clock = new ManualClock();
  let firstAt: number | undefined;
  const check = () => Math.round((clock.now() - (firstAt ??= clock.now())) / 10_000);
  const written: number[] = [];
  t.student.reporter.startReporter({
    clock,
    random: t.sim().random,
    // A read before the first write doesn't start the count.
    read: () => statusAt(firstAt === undefined ? 0 : check()),
    write(status) {
      written.push(check());
      t.expect(status, {
        en: `Check number ${check()} should write the status as it is at the time of that check`,
        zh: `第 ${check()} 次检查写入的应当是此刻的状态`,
      }).toEqual(statusAt(check()));
      return !failing.includes(check());
    },
  });
  clock.advanceTo(checks * 10_000);
  return written;
}

export function writesTests(lab: Builder): void {
  lab.test(
    "writes.period",
    {
      en: "A status that keeps changing is written every 10 s",
      zh: "状态不断变化时，每 10 s 写一次",
    },
    (t) => {
      t.expect(gapsOf(report(t, 30_000, (now) => now)).slice(0, 2), {
        en: "The status keeps changing, so writes should be 10 s apart. Schedule each check with clock.setTimer, because this test does not wait for promises. Seconds between the first three writes",
        zh: "状态不断变化，应每 10 s 写一次。请用 clock.setTimer 安排每次检查，这个测试不会等待 Promise。前三次写入之间的间隔（秒）",
      }).toEqual([10, 10]);
    },
  );
  lab.test(
    "writes.unchanged",
    { en: "An unchanged status is not written again", zh: "状态没变就不写" },
    (t) => {
      const writes = report(t, 100_000, (now) => (now < 45_000 ? 1 : 2));
      expectWithin(t, writes.length * nodeCount, 2 * nodeCount, {
        en: "Writes by 5,000 agents in 100 s, when each agent's status changes once",
        zh: "每个 agent 的状态只变一次时，5000 个 agent 在 100 s 内的写入次数",
      });
      t.expect(
        writes.map(({ status }) => status),
        { en: "Each status should be written only once", zh: "每个状态只应写入一次" },
      ).toEqual([{ files: 1 }, { files: 2 }]);
    },
  );
  lab.test(
    "writes.refresh",
    {
      en: "An unchanged status is still refreshed every 5 minutes",
      zh: "状态没变，也要每 5 分钟刷新一次",
    },
    (t) => {
      const minutes = gapsOf(report(t, 640_000, () => 1)).map((gap) => Math.round(gap / 60));
      t.expect(minutes, {
        en: "A status that never changes should be written every 5 minutes. Minutes between writes",
        zh: "状态一直不变时，应每 5 分钟写一次。写入的间隔（分钟）",
      }).toEqual([5, 5]);
    },
  );
  lab.test(
    "writes.failed",
    { en: "A failed write is repeated at the next check", zh: "写入失败，下次检查时再写" },
    (t) => {
      t.expect(gapsOf(report(t, 60_000, () => 1, { failures: 2 })), {
        en: "The first two writes failed, and each should be retried at the next check. Seconds between writes",
        zh: "前两次写入失败，都应在下一次检查时重试。写入的间隔（秒）",
      }).toEqual([10, 10]);
    },
  );
  lab.test(
    "writes.spread",
    { en: "Agents that start together don't write together", zh: "同时启动的 agent 不会同时写入" },
    (t) => {
      const agents = 100;
      const accepted = new Array<number>(21).fill(0);
      for (const { at } of report(t, 20_000, (now) => now, { agents })) {
        const second = Math.floor(at / 1000);
        accepted[second] = (accepted[second] ?? 0) + nodeCount / agents;
      }
      expectWithin(
        t,
        Math.max(...accepted),
        capacity,
        {
          en: "Writes by 5,000 agents in the busiest second",
          zh: "5000 个 agent 在最繁忙的一秒内的写入次数",
        },
        { accepted, failed: [], downFor: 0 },
      );
    },
  );

  lab.test(
    "writes.first",
    {
      en: "Every agent writes at its first check, somewhere in the first 10 s",
      zh: "每个 agent 都在最初 10 s 内的第一次检查时写入",
    },
    (t) => {
      const times = report(t, 10_000, () => 1, { agents: 60 }).map(({ at }) => at);
      t.expect(times.length, {
        en: "60 agents have the same status, and each should write once in the first 10 s. Number of writes",
        zh: "60 个 agent 的状态相同，每个都应在最初 10 s 内写入一次。写入次数",
      }).toBe(60);
      t.expect(Math.max(...times) - Math.min(...times), {
        en: "The first checks should be spread over the whole 10 s. Time between the earliest and the latest, in ms",
        zh: "首次检查应分散在整个 10 s 里。最早与最晚相隔的毫秒数",
      }).toBeGreaterThanOrEqual(7_000);
      for (const status of [null, {}]) {
        t.expect(
          checksThatWrite(t, 3, () => status && {}),
          {
            en: `The status is always ${JSON.stringify(status)}, so only the first check should write. Checks that wrote, counting from 0`,
            zh: `状态一直是 ${JSON.stringify(status)}，只有第一次检查应写入。发生写入的检查序号（从 0 算起）`,
          },
        ).toEqual([0]);
      }
    },
  );

  lab.test(
    "writes.five-minutes",
    {
      en: "The refresh comes exactly 5 minutes after the last successful write",
      zh: "距上次成功写入恰好 5 分钟时刷新",
    },
    (t) => {
      t.expect(
        checksThatWrite(t, 70, (check) => ({ logs: { files: [check < 5 ? 1 : 2] } }), [35]),
        {
          en: "A nested field changed at check 5, so the 5-minute refresh is due at check 35. That write failed, so it should be retried at check 36. Checks that wrote, counting from 0",
          zh: "第 5 次检查时嵌套的字段变了，再过 30 次检查（5 分钟）应刷新。那次写入失败，应在第 36 次重试。发生写入的检查序号（从 0 算起）",
        },
      ).toEqual([0, 5, 35, 36, 66]);
    },
  );

  lab.test(
    "writes.last-success",
    {
      en: "The status is compared with the last one that was written successfully",
      zh: "与上次成功写入的状态比较",
    },
    (t) => {
      const files = [1, 2, 1, 2, 3, 1];
      t.expect(
        checksThatWrite(t, 8, (check) => ({ files: files[check] ?? 1 }), [1, 3]),
        {
          en: "The statuses were 1, 2, 1, 2, 3 and 1, and both writes of 2 failed. The second 1 matches the last successful write, so it should be skipped. Checks that wrote, counting from 0",
          zh: "状态依次为 1、2、1、2、3、1，两次写入 2 都失败。第二个 1 与上次成功写入的相同，应跳过。发生写入的检查序号（从 0 算起）",
        },
      ).toEqual([0, 1, 3, 4, 5]);
    },
  );
}
