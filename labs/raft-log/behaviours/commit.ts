import { frozen } from "@/labs/world/testing/given";
import { Lone } from "./lone";
import type { Builder } from "./student";

export function majorityTests(lab: Builder): void {
  lab.test(
    "commit.majority",
    {
      en: "committedIndex() is the largest index that a majority has reached",
      zh: "committedIndex() 返回多数派都已达到的位置",
    },
    (t) => {
      const { committedIndex } = t.student.commit;
      const cases: [number[], number][] = [
        [[5], 5],
        [[5, 7], 5],
        [[9, 7, 8], 8],
        [[0, 0, 12], 0],
        [[4, 100, 5, 3, 10], 5],
        [[20, 3, 10, 9], 9],
      ];
      for (const [matches, expected] of cases) {
        const call = `committedIndex([${matches.join(", ")}])`;
        t.expect(committedIndex(frozen(matches)), {
          en: `${call} should return the largest index that a majority has reached`,
          zh: `${call} 应返回多数派都已达到的最大索引`,
        }).toBe(expected);
      }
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
            en: `The current term is 2, the log has terms 1, 1, 2, 2, 2, and commitIndex was ${before}. The servers' matchIndex values are ${matches.join(", ")}. maybeCommit() should advance only to a current-term entry that a majority has`,
            zh: `当前任期是 2，日志任期为 1、1、2、2、2，commitIndex 原为 ${before}。各服务器的 matchIndex 是 ${matches.join("、")}。maybeCommit() 只应推进到多数派已有的当前任期条目`,
          },
        ).toEqual({ returned, commitIndex });
      }
    },
  );
}
