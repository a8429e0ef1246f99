import { Logs } from "@/labs/raft-log/public/generators";
import { handleAppendEntries } from "@/labs/raft-log/solution/follower";
import { generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const repeated = (term: number, count: number): number[] => Array<number>(count).fill(term);

export default generator({
  title: {
    en: "A follower's log after AppendEntries",
    zh: "收到 AppendEntries 后 Follower 的日志",
  },
  section: "append",
  variants: [
    "conflict",
    "conflict",
    "conflict",
    "conflict",
    "refused",
    "refused",
    "refused",
    "late",
  ],
  draw(random, variant) {
    const first = random.int(1, 2);
    const stale = first + random.int(0, 1);
    const term = stale + random.int(1, 2);
    const shared = repeated(first, random.int(1, 3));
    const leader = [...shared, ...repeated(term, 6 - shared.length)];
    const log =
      variant === "late"
        ? leader.slice(0, random.int(5, 6))
        : [...shared, ...repeated(stale, random.int(2, 6 - shared.length))];
    const prevLogIndex = random.int(1, 4);
    const prevLogTerm = leader[prevLogIndex - 1]!;
    const sent = leader.slice(prevLogIndex, prevLogIndex + random.int(1, 2));
    const end = prevLogIndex + sent.length;
    // The follower has entries beyond the message, whose fate is the question.
    if (end >= log.length) return undefined;

    const logs = new Logs({ logs: { follower: log } });
    const { success } = handleAppendEntries(logs.server("follower"), {
      type: "AppendEntries",
      term,
      leaderId: "leader",
      prevLogIndex,
      prevLogTerm,
      entries: sent.map((each, i) => ({ index: prevLogIndex + 1 + i, term: each, command: null })),
      leaderCommit: 0,
    });
    const after = logs.termsOf("follower");
    const outcome = !success ? "refused" : String(after) === String(log) ? "late" : "conflict";
    if (outcome !== variant) return undefined;

    const conflict = after.findIndex((each, i) => each !== log[i]) + 1;
    const check: Text = success
      ? {
          en: `Its entry ${prevLogIndex} has term ${prevLogTerm}, as the message says, so it accepts.`,
          zh: `它的条目 ${prevLogIndex} 任期是 ${prevLogTerm}，和消息里说的一致，所以接受。`,
        }
      : {
          en: `Its entry ${prevLogIndex} has term ${log[prevLogIndex - 1]}, but the message says ${prevLogTerm}, so it refuses.`,
          zh: `它的条目 ${prevLogIndex} 任期是 ${log[prevLogIndex - 1]}，消息里却是 ${prevLogTerm}，所以拒绝。`,
        };

    const rest: Text = {
      refused: {
        en: "The leader will try again further back.",
        zh: "Leader 会往前退，再试一次。",
      },
      late: {
        en: "It already has what was sent, so nothing conflicts, and it keeps its later entries. The message may just be an old one.",
        zh: "发来的条目它都有，没有冲突，所以后面的条目也保留。这条消息可能只是迟到了。",
      },
      conflict: {
        en: `Its entry ${conflict} has a different term from the leader's, so that entry and all after it are deleted.`,
        zh: `它的条目 ${conflict} 和 Leader 的任期不同，所以从这个条目起全部删除。`,
      },
    }[outcome];

    const accepts = (terms: readonly number[], mistake: Text | false) => ({
      value: String(terms),
      text: {
        en: `It accepts, and its log is \`${terms.join(" ")}\``,
        zh: `接受，日志为 \`${terms.join(" ")}\``,
      },
      reason: mistake ? (success ? mistake : check) : sentences(check, rest),
    });
    const replaced = [...log.slice(0, prevLogIndex), ...sent];

    const offered = [
      ...(success ? [accepts(after, false)] : []),
      {
        value: "refused",
        text: { en: "It refuses, and keeps its log", zh: "拒绝，日志不变" },
        reason: success ? check : sentences(check, rest),
      },
    ];
    // Some of these resemble each other more than the key, so that it is not the log between them.
    const mistakes = [
      ...offered,
      accepts(replaced, {
        en: "A follower deletes entries only after a conflict. The leader may already be counting on these.",
        zh: "只有发生冲突，Follower 才删除条目。Leader 可能已经把这些条目计入多数派了。",
      }),
      accepts([...replaced, ...log.slice(end)], {
        en: `The entries after the conflict at index ${conflict} are from an old leader too, and must go.`,
        zh: `索引 ${conflict} 发生冲突，它后面的条目同样来自旧 Leader，也得删掉。`,
      }),
      accepts([...log, ...sent], {
        en: `Each entry has its index. What was sent belongs after entry ${prevLogIndex}, not at the end.`,
        zh: `每个条目都有固定的索引。发来的条目应该接在条目 ${prevLogIndex} 之后，而不是日志末尾。`,
      }),
      accepts([...replaced, ...log.slice(prevLogIndex)], {
        en: "That inserts what was sent, and moves the later entries back. An entry never changes its index.",
        zh: "这是把发来的条目插进去，让后面的条目后移。条目的索引永远不会改变。",
      }),
      accepts(log, {
        en: `That keeps entry ${conflict}, although its term differs from the leader's. In a conflict, the leader's entry wins.`,
        zh: `这保留了条目 ${conflict}，可它的任期和 Leader 的不同。发生冲突时，以 Leader 的条目为准。`,
      }),
    ];
    const wrong = mistakes
      .filter(({ value }, index) => mistakes.findIndex((each) => each.value === value) === index)
      .slice(offered.length);

    return {
      given: [
        {
          en: `A follower gets an \`AppendEntries\` from the current leader. The message says that its entries come after an entry with index ${prevLogIndex} and term ${prevLogTerm}.`,
          zh: `一个 Follower 收到现任 Leader 的 \`AppendEntries\`。消息里说，它带来的条目应该接在索引为 ${prevLogIndex}、任期为 ${prevLogTerm} 的条目之后。`,
        },
        {
          caption: { en: "The term of each entry", zh: "各条目的任期" },
          columns: [{ en: "Index", zh: "索引" }, ...log.map((_, i) => `${i + 1}`)],
          rows: [
            ["Follower", ...log.map(String)],
            [
              { en: "Message", zh: "消息" },
              ...log.map((_, i) => `${sent[i - prevLogIndex] ?? ""}`),
            ],
          ],
        },
      ],
      prompt: { en: "What does the follower do?", zh: "这个 Follower 会怎么做？" },
      answer: success ? String(after) : "refused",
      options: [...offered, ...shuffled(random, wrong).slice(0, 5 - offered.length)],
    };
  },
});
