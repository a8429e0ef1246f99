import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { Lone } from "../lone";
import type { Context } from "../student";

const rules = {
  stale: {
    en: "A stale response changes nothing, and returns false.",
    zh: "过时的响应不改变任何状态，并返回 false。",
  },
  update: {
    en: "After a fresh acknowledgment, matchIndex is its index, nextIndex is above it and never lower than before, and paused is false.",
    zh: "收到新的确认后，matchIndex 等于它的索引，nextIndex 大于这个索引且不会变小，paused 为 false。",
  },
  replicate: {
    en: "In the replicate state, a rejection above matchIndex is fresh, and sending resumes at matchIndex + 1.",
    zh: "在 replicate 状态下，大于 matchIndex 的拒绝是新的，应从 matchIndex + 1 重新发送。",
  },
  probe: {
    en: "In the other states, a rejection of nextIndex - 1 is fresh. It ends the pause, and sending resumes after the hint, but no later than the rejected index and no earlier than matchIndex + 1.",
    zh: "在其他状态下，对 nextIndex - 1 的拒绝是新的：暂停解除，从 hint 之后重新发送，但不晚于被拒绝的索引，也不早于 matchIndex + 1。",
  },
  forgets: {
    en: "After a fresh rejection, the commit index must be sent again. Call forgetSentCommit() once nextIndex has been lowered.",
    zh: "收到新的拒绝后，提交索引需要重发。请在调低 nextIndex 之后调用 forgetSentCommit()。",
  },
  majority: {
    en: "committedIndex returns the largest index that a majority has reached.",
    zh: "committedIndex 返回多数服务器都已达到的最大索引。",
  },
  commits: {
    en: "maybeCommit moves commitIndex to the majority's index, but only forward and only to an entry of the current term. It returns whether it moved.",
    zh: "maybeCommit 把 commitIndex 推进到多数派的索引，但只能前进，而且该条目必须属于当前任期。返回值表示是否推进了。",
  },
};

/** Each step is one response, to a `Progress` in a random state. */
export function progressSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    while (run.next()) {
      const state = run.cycle("probe", "replicate", "snapshot");
      const matchIndex = run.pick(0, 1, 9, 99);
      const nextIndex = matchIndex + run.pick(1, 2, 5);
      const paused = run.chance(0.6);

      const progress = new t.student.progress.Progress(nextIndex, 3);
      const sentCommit = nextIndex + 1;
      progress.sent(0, sentCommit);
      const before = {
        state,
        matchIndex,
        nextIndex,
        paused,
        pendingSnapshot: state === "snapshot" ? nextIndex - 1 : 0,
      };
      Object.assign(progress, before);

      const index = Math.max(
        0,
        run.pick(
          matchIndex - 1,
          matchIndex,
          matchIndex + 1,
          nextIndex - 1,
          nextIndex - 1,
          nextIndex,
          nextIndex + 2,
        ),
      );
      const hint = Math.max(
        0,
        run.pick(0, matchIndex - 1, matchIndex, index - 2, index - 1, index),
      );
      const isUpdate = run.chance(0.4);
      const call = isUpdate ? `maybeUpdate(${index})` : `maybeDecrTo(${index}, ${hint})`;

      run.noteValue("progress", before);
      const returned = isUpdate ? progress.maybeUpdate(index) : progress.maybeDecrTo(index, hint);

      const isFresh =
        isUpdate || state === "replicate" ? index > matchIndex : index === nextIndex - 1;
      const actual = {
        returned,
        matchIndex: progress.matchIndex,
        nextIndex: progress.nextIndex,
        paused: progress.paused,
      };
      const fresh = { returned: true, matchIndex, nextIndex, paused: false };
      if (!isFresh) {
        const { state: after, pendingSnapshot } = progress;
        run.check(
          rules.stale,
          call,
          { ...before, ...actual, state: after, pendingSnapshot },
          { ...before, returned: false },
        );
      } else if (isUpdate) {
        run.check(rules.update, call, actual, {
          ...fresh,
          matchIndex: index,
          nextIndex: Math.max(nextIndex, index + 1),
        });
      } else if (state === "replicate") {
        run.check(rules.replicate, call, actual, {
          ...fresh,
          nextIndex: matchIndex + 1,
          paused: actual.paused,
        });
      } else {
        run.check(rules.probe, call, actual, {
          ...fresh,
          nextIndex: Math.max(matchIndex + 1, Math.min(index, hint + 1)),
        });
      }

      // With this nextIndex, canBumpCommit only tells whether a commit index counts as sent.
      progress.nextIndex = 1_000;
      const what = {
        en: `whether the commit index counts as unsent after \`${call}\``,
        zh: `\`${call}\` 之后，提交索引是否算作尚未发送`,
      };
      if (!isFresh) run.check(rules.stale, what, progress.canBumpCommit(sentCommit), false);
      else if (!isUpdate)
        run.check(rules.forgets, what, progress.canBumpCommit(actual.nextIndex), true);
    }
  });
}

/** The largest of these indexes that more than half of them have reached. */
export function majorityIndex(indexes: readonly number[]): number {
  return Math.max(
    ...indexes.filter(
      (index) => 2 * indexes.filter((other) => other >= index).length > indexes.length,
    ),
  );
}

/** Each step gives the followers of one leader other match indexes. */
export function commitSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const others = ["n2", "n10", "n11", "n3", "n4", "n5"].slice(0, run.cycle(2, 3, 4, 0, 5, 1, 6));
    const term = run.pick(3, 10);
    const firstOwn = run.pick(1, 9, 11);
    const log = Array.from({ length: 13 }, (_, i) => (i + 1 < firstOwn ? term - 1 : term));
    const { server } = new Lone(t, { log, term, others });
    run.note({
      en: `n1 is in term ${term}, and its log has the terms [${log.join(", ")}]`,
      zh: `n1 处于任期 ${term}，日志里的任期是 [${log.join(", ")}]`,
    });
    let commitIndex = 0;
    while (run.next()) {
      const indexes = [log.length, ...others.map(() => run.pick(0, 2, 8, 9, 10, 11, 12, 13))];
      run.note(`matchIndex = [${indexes.join(", ")}]`);
      const majority = majorityIndex(indexes);
      run.check(
        rules.majority,
        ["committedIndex", indexes],
        t.student.commit.committedIndex([...indexes]),
        majority,
      );
      for (const [i, name] of ["n1", ...others].entries()) {
        server.progress.set(
          name,
          Object.assign(new t.student.progress.Progress(14, 3), {
            matchIndex: indexes[i],
            state: run.pick("probe", "replicate", "snapshot"),
          }),
        );
      }
      const moves = majority > commitIndex && majority >= firstOwn;
      if (moves) commitIndex = majority;
      const returned = t.student.commit.maybeCommit(server);
      run.check(
        rules.commits,
        "maybeCommit(server)",
        { returned, commitIndex: server.commitIndex },
        { returned: moves, commitIndex },
      );
    }
  });
}
