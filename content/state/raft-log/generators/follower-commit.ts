import type { AppendEntries } from "@reconcile/api";
import { Logs } from "@/labs/raft-log/public/generators";
import { handleAppendEntries } from "@/labs/raft-log/solution/follower";
import { generator, numbered, offerOutcomes, sentences } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

/** A message, and the follower's state after it. */
interface Step {
  readonly leaderCommit: number;
  /** The index of the message's last entry. */
  readonly end: number;
  readonly success: boolean;
  readonly lastIndex: number;
  readonly commitIndex: number;
}

function deliver(
  log: readonly number[],
  initialCommit: number,
  messages: readonly AppendEntries[],
): Step[] {
  const follower = new Logs({ logs: { follower: log } }).server("follower");
  follower.commitIndex = initialCommit;
  return messages.map((message) => {
    const { success } = handleAppendEntries(follower, message);
    return {
      leaderCommit: message.leaderCommit,
      end: message.prevLogIndex + message.entries.length,
      success,
      lastIndex: follower.log.lastIndex,
      commitIndex: follower.commitIndex,
    };
  });
}

function explain({ success, end, leaderCommit }: Step, index: number): Text {
  return success
    ? {
        en: `Message ${index + 1} shows that the logs match up to ${end}, and that the leader has committed ${leaderCommit}.`,
        zh: `消息 ${index + 1} 表明日志到 ${end} 为止一致，且 Leader 已提交到 ${leaderCommit}。`,
      }
    : {
        en: `Message ${index + 1} is refused, because the follower lacks its previous entry.`,
        zh: `消息 ${index + 1} 被拒绝，因为 Follower 没有它所说的前一个条目。`,
      };
}

export default generator({
  title: { en: "How far a follower commits", zh: "Follower 能提交到哪里" },
  section: "commit",
  draw(random) {
    const old = random.int(1, 3);
    const term = old + random.int(1, 2);
    // The log's length varies, so that no indexes are right much more often than the others.
    const initialCommit = random.int(1, 30);
    const shared = initialCommit + random.int(2, 3);
    const log = Array<number>(shared + random.int(1, 3)).fill(old);
    const termAt = (index: number) => (index <= shared ? old : term);

    const messages = Array.from({ length: 3 }, (): AppendEntries => {
      const prevLogIndex = random.int(initialCommit, shared + 2);
      const indexes = Array.from(
        { length: random.int(1, 2) },
        (_, offset) => prevLogIndex + 1 + offset,
      );
      return {
        type: "AppendEntries",
        term,
        leaderId: "leader",
        prevLogIndex,
        prevLogTerm: termAt(prevLogIndex),
        entries: indexes.map((index) => ({ index, term: termAt(index), command: null })),
        leaderCommit: random.int(shared, shared + 4),
      };
    });

    const steps = deliver(log, initialCommit, messages);
    // The reference, like etcd, skips a message that starts below its commit index. The lesson does
    // not teach that, so it must not affect the answer.
    const straddlesCommit = messages.some(({ prevLogIndex, entries }, index) => {
      const committed = steps[index - 1]?.commitIndex ?? initialCommit;
      return prevLogIndex < committed && committed < prevLogIndex + entries.length;
    });
    if (straddlesCommit) return undefined;

    function commitWith(rule: (step: Step, before: number) => number): number[] {
      const indexes: number[] = [];
      for (const step of steps) indexes.push(rule(step, indexes.at(-1) ?? initialCommit));
      return indexes;
    }

    const raiseTo = (target: (step: Step) => number) =>
      commitWith((step, before) => (step.success ? Math.max(before, target(step)) : before));
    const choices = offerOutcomes(
      random,
      (indexes) => indexes.join(", "),
      [
        steps.map(({ commitIndex }) => commitIndex),
        sentences(...steps.map(explain), {
          en: "An accepted message can only raise the commit index, to the smaller of its two numbers.",
          zh: "被接受的消息只会提高提交索引，提高到这两个数中较小的一个。",
        }),
      ],
      [
        [
          raiseTo((step) => Math.min(step.leaderCommit, step.lastIndex)),
          {
            en: "That commits entries beyond the end of the message. They could be leftovers from an earlier leader.",
            zh: "这提交了消息末尾之后的条目。它们可能是之前的 Leader 留下的。",
          },
        ],
        [
          raiseTo((step) => step.leaderCommit),
          {
            en: "That copies the leader's commit index. A follower commits only as far as the message shows the logs to match.",
            zh: "这是照搬 Leader 的提交索引。消息证明日志一致到哪里，Follower 最多就提交到哪里。",
          },
        ],
        [
          raiseTo((step) => step.end),
          {
            en: "That commits every entry that arrives, even one that the leader has not committed.",
            zh: "这是收到条目就提交，连 Leader 还没提交的也算上了。",
          },
        ],
        [
          commitWith((step, before) => Math.max(before, Math.min(step.leaderCommit, step.end))),
          {
            en: "That accepts a message whose previous entry the follower lacks. Both its index and its term must match.",
            zh: "这是在没有前一个条目的情况下接受了消息。索引和任期都必须对得上。",
          },
        ],
        [
          commitWith((step, before) =>
            step.success ? Math.min(step.leaderCommit, step.end) : before,
          ),
          {
            en: "That lets a delayed message lower the commit index, which never goes down.",
            zh: "这是让迟到的消息降低了提交索引。提交索引不会回退。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const nameEntry = (index: number) => `${index} (t${termAt(index)})`;

    return {
      given: [
        {
          en: `A follower has the entries 1 to ${log.length}, all from term ${old}, and its commit index is ${initialCommit}. It gets three \`AppendEntries\` from the leader of term ${term}, which the network may have reordered. “${nameEntry(2)}” means the entry with index 2 and term ${old}.`,
          zh: `一个 Follower 有条目 1 到 ${log.length}，都属于任期 ${old}，提交索引是 ${initialCommit}。它收到任期 ${term} 的 Leader 发来的三条 \`AppendEntries\`，网络可能打乱了它们的顺序。“${nameEntry(2)}”表示索引为 2、任期为 ${old} 的条目。`,
        },
        numbered({
          caption: { en: "The messages, in the order of arrival", zh: "各条消息，按到达顺序排列" },
          columns: [
            { en: "Previous entry", zh: "前一个条目" },
            { en: "Entries", zh: "携带的条目" },
            { en: "Leader's commit index", zh: "Leader 的提交索引" },
          ],
          rows: messages.map(({ prevLogIndex, entries, leaderCommit }) => [
            nameEntry(prevLogIndex),
            entries.map(({ index }) => nameEntry(index)).join(", "),
            `${leaderCommit}`,
          ]),
        }),
      ],
      prompt: {
        en: "What is the follower's commit index after each message?",
        zh: "处理完每条消息后，Follower 的提交索引分别是多少？",
      },
      ...choices,
    };
  },
});
