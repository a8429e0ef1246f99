import { Logs } from "@/labs/raft-log/public/generators";
import { committedIndex, maybeCommit } from "@/labs/raft-log/solution/commit";
import { Progress } from "@/labs/raft-log/solution/progress";
import { generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const names = ["n1", "n2", "n3", "n4", "n5"];

export default generator({
  title: { en: "How far a leader can commit", zh: "Leader 能提交到哪里" },
  section: "commit",
  // A variant is the number of options below the answer. With none, only an old entry is on a majority.
  variants: ["0", "1", "2", "3"],
  draw(random, variant) {
    const old = random.int(1, 3);
    const term = old + random.int(1, 2);
    const length = random.int(6, 7);
    const inherited = random.int(2, 5);
    const before = random.int(1, 2);
    const log = Array.from({ length }, (_, i) => (i < inherited ? old : term));
    const stored = names.map((_, i) => (i === 0 ? length : random.int(before, length)));
    const onMajority = committedIndex(stored);
    if (onMajority <= before) return undefined;

    const leader = new Logs({ logs: { n1: log } }).server("n1");
    leader.commitIndex = before;
    for (const [i, name] of names.entries()) {
      const progress = new Progress(1, 1);
      progress.maybeUpdate(stored[i]!);
      leader.progress.set(name, progress);
    }
    maybeCommit(leader);
    const after = leader.commitIndex;
    // The likely mistakes come first: no progress, any majority, the leader's whole log, and all servers.
    const likely = [before, onMajority, length, Math.min(...stored), inherited];
    const wrong = [...new Set([...likely, ...shuffled(random, stored)])];
    const indexes = [
      after,
      ...wrong.filter((index) => index < after).slice(0, Number(variant)),
      ...wrong.filter((index) => index > after).slice(0, 3 - Number(variant)),
    ];
    if (indexes.length < 4 || (variant === "0") !== (after === before)) return undefined;

    const copies = (index: number) => stored.filter((last) => last >= index).length;
    const oldTerm = (index: number): Text => ({
      en: `Entry ${index} is on ${copies(index)} servers, but it is from term ${old}, and no entry from the leader's own term is on a majority yet.`,
      zh: `条目 ${index} 已存到 ${copies(index)} 台服务器上，但它属于任期 ${old}，而 Leader 本任期的条目还没有一个到达多数派。`,
    });
    const ownTerm: Text = {
      en: `Entry ${after} is on ${copies(after)} of the five servers, and is from the leader's own term.`,
      zh: `条目 ${after} 已存到五台中的 ${copies(after)} 台上，而且属于 Leader 本任期。`,
    };

    const reasonFor = (index: number): Text => {
      if (index > onMajority) {
        return {
          en: `Entry ${index} is on only ${copies(index)} of the five servers, which is not a majority.`,
          zh: `条目 ${index} 只存到了五台中的 ${copies(index)} 台上，不够多数派。`,
        };
      }
      if (after === before) {
        return index === after
          ? oldTerm(onMajority)
          : {
              en: `A majority has entry ${index}, but counting copies never commits an entry from an earlier term.`,
              zh: `条目 ${index} 虽然到达了多数派，但以前任期的条目不能靠数副本来提交。`,
            };
      }
      return index === after
        ? sentences(ownTerm, {
            en: "It is committed, and all entries before it too.",
            zh: "它被提交，之前的条目也随之提交。",
          })
        : {
            en: `The leader can go further: entry ${after} is on a majority, and is from its own term.`,
            zh: `还能再往前：条目 ${after} 已到达多数派，而且属于本任期。`,
          };
    };

    return {
      given: [
        {
          en: `n1 leads in term ${term}, and has committed up to index ${before}. Now it learns which entries each server has stored.`,
          zh: `n1 是任期 ${term} 的 Leader，已提交到索引 ${before}。现在它得知了各台服务器存下的条目。`,
        },
        {
          caption: { en: "The term of each stored entry", zh: "已存条目的任期" },
          columns: [{ en: "Index", zh: "索引" }, ...log.map((_, i) => `${i + 1}`)],
          rows: names.map((name, server) => [
            name,
            ...log.map((each, i) => (i < stored[server]! ? `${each}` : "")),
          ]),
        },
      ],
      prompt: { en: "Up to which index can n1 commit now?", zh: "n1 现在能提交到哪个索引？" },
      answer: `${after}`,
      keepOrder: true,
      options: indexes
        .sort((a, b) => a - b)
        .map((index) => ({
          value: `${index}`,
          text: index === before ? { en: `Still ${index}`, zh: `仍然是 ${index}` } : `${index}`,
          reason: reasonFor(index),
        })),
    };
  },
});
