import type { Text } from "@/lib/contract/text";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import type { Builder, Context } from "./student";

const pausedProgress = (t: Context) =>
  Object.assign(new t.student.progress.Progress(10, 10), { matchIndex: 3, paused: true });

const pausedAfter = (call: string): Text => ({
  en: `Sending was paused in the probe state, with matchIndex 3 and nextIndex 10. Only a fresh response should unpause it. Value of paused after ${call}`,
  zh: `状态为 probe 且已暂停，matchIndex 是 3，nextIndex 是 10。只有新的响应才应解除暂停。${call} 之后的 paused`,
});

export function matchTests(lab: Builder): void {
  lab.test(
    "progress.matches",
    {
      en: "matchIndex never decreases, and a stale response changes nothing",
      zh: "matchIndex 只增不减，过时的响应不起作用",
    },
    (t) => {
      const progress = new t.student.progress.Progress(5, 10);
      const steps = [4, 7, 6, 7].map((index) => ({
        returned: progress.maybeUpdate(index),
        matchIndex: progress.matchIndex,
        nextIndex: progress.nextIndex,
      }));
      expectEach(
        t,
        steps,
        {
          en: "nextIndex was 5, and the follower acknowledged indexes 4, 7, 6 and 7 in turn. The last two are stale and should change nothing",
          zh: "nextIndex 原为 5，Follower 依次确认了索引 4、7、6、7。后两次已经过时，不应起作用",
        },
        numberCases(4, { en: "After acknowledgment #", zh: "第 # 次确认之后" }),
      ).toEqual([
        { returned: true, matchIndex: 4, nextIndex: 5 },
        { returned: true, matchIndex: 7, nextIndex: 8 },
        { returned: false, matchIndex: 7, nextIndex: 8 },
        { returned: false, matchIndex: 7, nextIndex: 8 },
      ]);
      const ahead = new t.student.progress.Progress(10, 10);
      ahead.maybeUpdate(4);
      t.expect(ahead.nextIndex, {
        en: "Entries up to 9 were in flight when the follower acknowledged entry 4. They should not be resent, so nextIndex should stay at 10",
        zh: "条目 9 及之前的条目都已发出，Follower 确认到条目 4。在途的条目不应重发，所以 nextIndex 应保持为 10",
      }).toBe(10);
      ahead.maybeUpdate(10);
      t.expect(ahead.nextIndex, {
        en: "nextIndex was 10 when the follower acknowledged entry 10. That entry need not be sent again, so nextIndex should be 11",
        zh: "nextIndex 是 10 时，Follower 确认了条目 10。这个条目不必再发，所以 nextIndex 应是 11",
      }).toBe(11);
    },
  );

  lab.test(
    "progress.unpauses",
    {
      en: "A fresh acknowledgment ends a pause, and a stale one does not",
      zh: "新的确认会解除暂停，过时的确认不会",
    },
    (t) => {
      for (const [index, paused] of [
        [4, false],
        [3, true],
      ] as const) {
        const progress = pausedProgress(t);
        progress.maybeUpdate(index);
        t.expect(progress.paused, pausedAfter(`maybeUpdate(${index})`)).toBe(paused);
      }
    },
  );
}

export function backUpTests(lab: Builder): void {
  lab.test(
    "progress.backs-up",
    {
      en: "A rejection lowers nextIndex to just after the hint, between matchIndex + 1 and the rejected index",
      zh: "被拒绝后 nextIndex 退到 hint 之后，但不小于 matchIndex + 1，也不大于被拒绝的索引",
    },
    (t) => {
      const probe = (match: number, next: number, rejected: number, hint: number) => {
        const progress = new t.student.progress.Progress(next, 10);
        progress.maybeUpdate(match);
        progress.nextIndex = next;
        return { returned: progress.maybeDecrTo(rejected, hint), nextIndex: progress.nextIndex };
      };
      t.expect(
        {
          "rejected 9, hint 5": probe(0, 10, 9, 5),
          "rejected 9, hint 9": probe(0, 10, 9, 9),
          "rejected 9, hint 1, matchIndex 3": probe(3, 10, 9, 1),
          "rejected 7": probe(0, 10, 7, 5),
        },
        {
          en: "The state is probe and nextIndex is 10, so only a rejection of index 9 should lower nextIndex. Result of maybeDecrTo() for each input",
          zh: "状态为 probe，nextIndex 是 10，所以只有对索引 9 的拒绝才应使 nextIndex 回退。各输入对应的 maybeDecrTo() 结果",
        },
      ).toEqual({
        "rejected 9, hint 5": { returned: true, nextIndex: 6 },
        "rejected 9, hint 9": { returned: true, nextIndex: 9 },
        "rejected 9, hint 1, matchIndex 3": { returned: true, nextIndex: 4 },
        "rejected 7": { returned: false, nextIndex: 10 },
      });
      const replicate = (rejected: number) => {
        const progress = new t.student.progress.Progress(4, 10);
        progress.maybeUpdate(5);
        progress.becomeReplicate();
        progress.nextIndex = 9;
        return {
          returned: progress.maybeDecrTo(rejected, rejected),
          nextIndex: progress.nextIndex,
        };
      };
      t.expect(
        { "rejected 4": replicate(4), "rejected 5": replicate(5), "rejected 8": replicate(8) },
        {
          en: "The state is replicate, matchIndex is 5 and nextIndex is 9. A rejection at or below matchIndex is stale and should be ignored. Result of maybeDecrTo() for each input",
          zh: "状态为 replicate，matchIndex 是 5，nextIndex 是 9。被拒绝的索引不大于 matchIndex 时，应视为过时而忽略。各输入对应的 maybeDecrTo() 结果",
        },
      ).toEqual({
        "rejected 4": { returned: false, nextIndex: 9 },
        "rejected 5": { returned: false, nextIndex: 9 },
        "rejected 8": { returned: true, nextIndex: 6 },
      });
    },
  );

  lab.test(
    "progress.pause",
    {
      en: "A fresh rejection ends a pause, and a stale one does not",
      zh: "新的拒绝会解除暂停，过时的拒绝不会",
    },
    (t) => {
      for (const [rejected, paused] of [
        [9, false],
        [8, true],
        [10, true],
      ] as const) {
        const progress = pausedProgress(t);
        progress.maybeDecrTo(rejected, 5);
        t.expect(progress.paused, pausedAfter(`maybeDecrTo(${rejected}, 5)`)).toBe(paused);
      }
    },
  );

  lab.test(
    "progress.snapshot",
    {
      en: "The snapshot state handles rejections as the probe state does",
      zh: "在 snapshot 状态下，对拒绝的处理与 probe 相同",
    },
    (t) => {
      const progress = new t.student.progress.Progress(3, 10);
      progress.becomeSnapshot(9);
      t.expect(
        { returned: progress.maybeDecrTo(2, 1), nextIndex: progress.nextIndex },
        {
          en: "A snapshot through entry 9 was sent, so nextIndex is 10. maybeDecrTo() should ignore a stale rejection of index 2",
          zh: "已发送截至条目 9 的快照，nextIndex 是 10。对索引 2 的拒绝已经过时，maybeDecrTo() 应当忽略",
        },
      ).toEqual({ returned: false, nextIndex: 10 });
      t.expect(
        { returned: progress.maybeDecrTo(9, 1), nextIndex: progress.nextIndex },
        {
          en: "In the snapshot state with nextIndex 10, a rejection of index 9 with hint 1 should lower nextIndex",
          zh: "状态为 snapshot，nextIndex 是 10。索引 9 被拒绝且 hint 为 1 时，nextIndex 应当回退",
        },
      ).toEqual({ returned: true, nextIndex: 2 });
    },
  );

  lab.test(
    "progress.forgets-commit",
    {
      en: "The commit index in a rejected message is sent again",
      zh: "被拒绝的消息所带的 commitIndex 需要重发",
    },
    (t) => {
      const progress = new t.student.progress.Progress(10, 10);
      const canBump = () => progress.canBumpCommit(8);
      progress.sent(1, 8);
      const steps = [canBump()];
      progress.maybeDecrTo(9, 5);
      progress.maybeUpdate(7);
      steps.push(canBump());
      expectEach(
        t,
        steps,
        {
          en: "While probing, the leader sent commitIndex 8 with entry 10. The follower rejected it and later acknowledged entry 7, so it needs the commit index again",
          zh: "探测期间，Leader 随条目 10 发出了 commitIndex 8。Follower 拒绝了这条消息，后来确认到条目 7，所以需要重发 commitIndex",
        },
        [
          { en: "canBumpCommit(8) before the rejection", zh: "拒绝之前的 canBumpCommit(8)" },
          { en: "canBumpCommit(8) after the acknowledgment", zh: "确认之后的 canBumpCommit(8)" },
        ],
      ).toEqual([false, true]);
      progress.becomeReplicate();
      progress.sent(2, 8);
      progress.maybeDecrTo(9, 7);
      progress.maybeUpdate(8);
      t.expect(canBump(), {
        en: "In the replicate state, the message with commitIndex 8 and entries 8 and 9 was lost. After a rejection, the follower acknowledged entry 8, so canBumpCommit(8) should be true",
        zh: "在 replicate 状态下，带有 commitIndex 8 和条目 8、9 的消息丢失了。Follower 先拒绝，后来确认了条目 8，此时 canBumpCommit(8) 应为 true",
      }).toBe(true);
    },
  );
}
