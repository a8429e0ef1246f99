import { Lone } from "./lone";
import type { Builder } from "./student";

export function progressTests(lab: Builder): void {
  lab.test(
    "progress.matches",
    {
      en: "matchIndex only goes up: an old answer changes nothing",
      zh: "matchIndex 只升不降：旧的回复什么也不改变",
    },
    (t) => {
      const progress = new t.student.progress.Progress(5, 10);
      const steps = [4, 7, 6, 7].map((index) => [
        progress.maybeUpdate(index),
        progress.matchIndex,
        progress.nextIndex,
      ]);
      t.expect(steps, {
        en: "A follower with nextIndex 5 confirms, in turn, entries up to 4, 7, 6 (an old answer), and 7 again. What maybeUpdate() returns, matchIndex, and nextIndex",
        zh: "某个 Follower 的 nextIndex 为 5，它依次回复一致到 4、7、6（旧的回复）、再一次 7。maybeUpdate() 的返回值、matchIndex 和 nextIndex",
      }).toEqual([
        [true, 4, 5],
        [true, 7, 8],
        [false, 7, 8],
        [false, 7, 8],
      ]);
      const ahead = new t.student.progress.Progress(10, 10);
      ahead.maybeUpdate(4);
      t.expect(ahead.nextIndex, {
        en: "nextIndex is 10, because entries up to 9 are already under way. The follower confirms entries up to 4. The others must not be sent a second time. nextIndex",
        zh: "nextIndex 为 10，因为到第 9 条都已在途；Follower 回复一致到 4。nextIndex：在途的条目不重发",
      }).toBe(10);
    },
  );

  lab.test(
    "progress.backs-up",
    {
      en: "nextIndex goes back to the hint, but never behind what is known to match",
      zh: "nextIndex 按提示回退，但绝不退到已经一致的部分",
    },
    (t) => {
      const probe = (match: number, next: number, rejected: number, hint: number) => {
        const progress = new t.student.progress.Progress(next, 10);
        progress.maybeUpdate(match);
        progress.nextIndex = next;
        return [progress.maybeDecrTo(rejected, hint), progress.nextIndex];
      };
      t.expect([probe(0, 10, 9, 5), probe(0, 10, 9, 9), probe(3, 10, 9, 1), probe(0, 10, 7, 5)], {
        en: "In the state probe, with nextIndex 10: a rejection of entry 9 with hint 5; of 9 with hint 9; of 9 with hint 1, although entries up to 3 are known to match; and an old rejection of 7. What maybeDecrTo() returns, and nextIndex",
        zh: "探测状态，nextIndex 为 10：在 9 处被拒绝，提示 5；在 9 处被拒绝，提示 9；在 9 处被拒绝，提示 1，但已知前 3 条一致；在 7 处的一个旧的拒绝。maybeDecrTo() 的返回值和 nextIndex",
      }).toEqual([
        [true, 6],
        [true, 9],
        [true, 4],
        [false, 10],
      ]);
      const replicate = (rejected: number) => {
        const progress = new t.student.progress.Progress(4, 10);
        progress.maybeUpdate(5);
        progress.becomeReplicate();
        progress.nextIndex = 9;
        return [progress.maybeDecrTo(rejected, rejected), progress.nextIndex];
      };
      t.expect([replicate(4), replicate(5), replicate(8)], {
        en: "In the state replicate, with matchIndex 5 and nextIndex 9: old rejections of entries 4 and 5, which match by now, and a rejection of 8. What maybeDecrTo() returns, and nextIndex",
        zh: "复制状态，matchIndex 为 5、nextIndex 为 9：在 4 处和 5 处（如今已经一致）的旧的拒绝，以及在 8 处的拒绝。maybeDecrTo() 的返回值和 nextIndex",
      }).toEqual([
        [false, 9],
        [false, 9],
        [true, 6],
      ]);
    },
  );

  lab.test(
    "progress.pause",
    {
      en: "A new answer ends a pause, and an old one does not",
      zh: "新的回复解除暂停，旧的回复不会",
    },
    (t) => {
      type Progress = InstanceType<typeof t.student.progress.Progress>;
      const cases: [string, (progress: Progress) => boolean, boolean][] = [
        ["maybeUpdate(4)", (progress) => progress.maybeUpdate(4), false],
        ["maybeUpdate(3)", (progress) => progress.maybeUpdate(3), true],
        ["maybeDecrTo(9, 5)", (progress) => progress.maybeDecrTo(9, 5), false],
        ["maybeDecrTo(8, 5)", (progress) => progress.maybeDecrTo(8, 5), true],
        ["maybeDecrTo(10, 5)", (progress) => progress.maybeDecrTo(10, 5), true],
      ];
      for (const [call, answer, paused] of cases) {
        const progress = Object.assign(new t.student.progress.Progress(10, 10), {
          matchIndex: 3,
          paused: true,
        });
        answer(progress);
        t.expect(progress.paused, {
          en: `In the state probe, paused, with matchIndex 3 and nextIndex 10. paused after ${call}`,
          zh: `状态为 probe 且已暂停，matchIndex 是 3，nextIndex 是 10。${call} 之后的 paused`,
        }).toBe(paused);
      }
    },
  );

  lab.test(
    "progress.snapshot",
    {
      en: "In the state snapshot, a rejection is handled as in probe",
      zh: "在 snapshot 状态下，对拒绝的处理与 probe 相同",
    },
    (t) => {
      const progress = new t.student.progress.Progress(3, 10);
      progress.becomeSnapshot(9);
      t.expect(
        { returned: progress.maybeDecrTo(2, 1), nextIndex: progress.nextIndex },
        {
          en: "A snapshot up to entry 9 was sent, so nextIndex is 10. An old rejection of entry 2 arrives. What maybeDecrTo() returns, and nextIndex",
          zh: "已发送到条目 9 为止的快照，nextIndex 是 10。这时收到对条目 2 的旧的拒绝。maybeDecrTo() 的返回值，以及 nextIndex",
        },
      ).toEqual({ returned: false, nextIndex: 10 });
      t.expect(
        { returned: progress.maybeDecrTo(9, 1), nextIndex: progress.nextIndex },
        {
          en: "The same for a rejection of entry 9 with hint 1",
          zh: "同上，这次是对条目 9 的拒绝，hint 为 1",
        },
      ).toEqual({ returned: true, nextIndex: 2 });
    },
  );

  lab.test(
    "progress.forgets-commit",
    {
      en: "If a message is rejected, its commit index has to be sent again",
      zh: "随被拒绝的消息发出的提交索引，要再发一次",
    },
    (t) => {
      const progress = new t.student.progress.Progress(10, 10);
      const canBump = () => progress.canBumpCommit(8);
      progress.sent(1, 8);
      const steps = [canBump()];
      progress.maybeDecrTo(9, 5);
      progress.maybeUpdate(7);
      steps.push(canBump());
      t.expect(steps, {
        en: "In the state probe, with nextIndex 10: commitIndex 8 was sent together with entry 10. The follower rejects the message with hint 5, so it has not used that commit index. Later it confirms entries up to 7, and could use it. canBumpCommit(8) before the rejection, and at the end. If only the second is wrong, forgetSentCommit() was not called",
        zh: "探测状态，nextIndex 为 10：随第 10 条发出了 commitIndex 8。这条被拒绝，提示 5，所以 Follower 没有采用其中的提交索引。后来一致到 7，就需要再发一次。被拒绝之前以及最后的 canBumpCommit(8)。如果只有后一个不对，说明没有调用 forgetSentCommit()",
      }).toEqual([false, true]);
      progress.becomeReplicate();
      progress.sent(2, 8);
      progress.maybeDecrTo(9, 7);
      progress.maybeUpdate(8);
      t.expect(canBump(), {
        en: "In the state replicate, commitIndex 8 is sent with entries 8 and 9, which are lost. After a rejection, the follower confirms entry 8. canBumpCommit(8)",
        zh: "在 replicate 状态下，commitIndex 8 随条目 8、9 发出，但消息丢失了。拒绝之后，Follower 确认了条目 8。canBumpCommit(8)",
      }).toBe(true);
    },
  );

  lab.test(
    "commit.majority",
    {
      en: "committedIndex() is the largest index that a majority has reached",
      zh: "committedIndex() 返回多数派都已达到的位置",
    },
    (t) => {
      const { committedIndex } = t.student.commit;
      const cases = [[5], [5, 7], [9, 7, 8], [0, 0, 12], [4, 100, 5, 3, 10], [20, 3, 10, 9]];
      t.expect(
        cases.map((matches) => committedIndex(matches)),
        {
          en: `The largest index that a majority has reached, for ${cases.map((matches) => `[${matches.join(", ")}]`).join(", ")}`,
          zh: `下列各组里多数派到达的位置：${cases.map((matches) => `[${matches.join(", ")}]`).join("、")}`,
        },
      ).toEqual([5, 5, 8, 0, 5, 9]);
    },
  );

  lab.test(
    "commit.moves",
    {
      en: "maybeCommit() moves commitIndex forward, and only to an entry of the current term",
      zh: "maybeCommit() 只向前推进 commitIndex，而且只推进到当前任期的条目",
    },
    (t) => {
      const { server } = new Lone(t, { log: [1, 1, 2, 2, 2], term: 2 });
      const steps = [
        [[5, 2, 2], false, 0],
        [[5, 4, 2], true, 4],
        [[5, 4, 4], false, 4],
        [[5, 3, 0], false, 4],
      ] as const;
      for (const [matches, returned, commitIndex] of steps) {
        const before = server.commitIndex;
        server.progress = new Map(
          matches.map((matchIndex, i) => [
            `n${i + 1}`,
            Object.assign(new t.student.progress.Progress(6, 10), { matchIndex }),
          ]),
        );
        t.expect(
          { returned: t.student.commit.maybeCommit(server), commitIndex: server.commitIndex },
          {
            en: `The term is 2, the log has the terms 1, 1, 2, 2, 2, and commitIndex is ${before}. The servers have reached ${matches.join(", ")}. What maybeCommit() returns, and commitIndex`,
            zh: `当前任期是 2，日志的任期是 1、1、2、2、2，commitIndex 是 ${before}。各服务器的进度是 ${matches.join("、")}。maybeCommit() 的返回值，以及 commitIndex`,
          },
        ).toEqual({ returned, commitIndex });
      }
    },
  );
}
