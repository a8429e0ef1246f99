import { Store } from "@/labs/mvcc-store/solution/store";
import { generator, sentences, shuffled, type DraftOption } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";

const colors = ["red", "green", "blue", "gray", "pink", "gold"];

/** A put, or without a value a deletion. */
interface Write {
  readonly revision: number;
  readonly key: string;
  readonly value?: string;
}

/** The key's value at a revision, "missing" or "compacted". */
function read(store: Store, key: string, revision: number): string {
  try {
    return store.range({ key, revision }).kvs[0]?.value ?? "missing";
  } catch (error) {
    if (error instanceof Error && error.name === "ErrCompacted") return "compacted";
    throw error;
  }
}

export default generator({
  title: { en: "Reading a key at a revision", zh: "读取 key 的历史版本" },
  section: "two-structures",
  variants: ["replaced", "replaced", "older-than-compaction", "missing", "compacted"],
  draw(random, variant) {
    const store = new Store({ clock: new ManualClock() });
    const writes = shuffled(random, colors).map((value): Write => {
      const key = random.pick(["a", "b"]);
      if (read(store, key, 0) !== "missing" && random.int(0, 2) === 0)
        return { key, revision: store.deleteRange({ key }).header.revision };
      return { key, value, revision: store.put({ key, value }).header.revision };
    });
    const key = random.pick(["a", "b"]);
    const revision = random.int(3, 6);
    const compacted = random.int(3, 6);
    const own = writes.filter((write) => write.key === key);
    const last = own.findLast((write) => write.revision <= revision);
    const values = own.filter(({ value }) => value !== undefined);
    const then = read(store, key, revision);
    const now = read(store, key, 0);
    // A student should have to look back from the revision, and gain nothing from the newest value.
    if (!last || last.revision === revision || then === now) return undefined;
    if (values.length < 2 || values.length > 3) return undefined;

    store.compact(compacted);
    const answer = read(store, key, revision);
    const survived = last.revision < compacted;
    const kind = colors.includes(answer)
      ? survived
        ? "older-than-compaction"
        : "replaced"
      : answer;
    if (kind !== variant) return undefined;

    const untilCompaction: Text = {
      en: `That was the answer until the compaction. Now nobody may read revision ${revision}.`,
      zh: `压缩之前确实是这个结果，但现在 revision ${revision} 已经不能读了。`,
    };

    const reasonFor = (write: Write): Text => {
      if (write.revision > revision) {
        return {
          en: `It was written at revision ${write.revision}, which a read at ${revision} does not see.`,
          zh: `它是在 revision ${write.revision} 写入的，在 ${revision} 上读不到。`,
        };
      }
      if (write !== last) {
        return {
          en: `By revision ${last.revision}, it had been replaced or deleted.`,
          zh: `到 revision ${last.revision} 时，它已经被覆盖或删除了。`,
        };
      }
      if (answer === "compacted") return untilCompaction;
      return sentences(
        {
          en: `Up to revision ${revision}, the last change of \`${key}\` is the put at ${write.revision}.`,
          zh: `截至 revision ${revision}，\`${key}\` 的最后一次改动是 ${write.revision} 的写入。`,
        },
        survived && {
          en: `The compaction kept that record, because it was still current at ${compacted}.`,
          zh: `这条记录在 revision ${compacted} 时仍然有效，所以压缩保留了它。`,
        },
      );
    };

    const options: DraftOption[] = [
      ...values.map((write) => ({
        value: write.value ?? "",
        text: `\`${write.value}\``,
        reason: reasonFor(write),
      })),
      {
        value: "missing",
        text: { en: "No such key", zh: "key 不存在" },
        reason:
          then !== "missing"
            ? {
                en: `\`${key}\` was put at revision ${last.revision}, and still existed at ${revision}.`,
                zh: `\`${key}\` 在 revision ${last.revision} 写入，到 ${revision} 时还在。`,
              }
            : answer === "compacted"
              ? untilCompaction
              : {
                  en: `Up to revision ${revision}, the last change of \`${key}\` is its deletion at ${last.revision}.`,
                  zh: `截至 revision ${revision}，\`${key}\` 的最后一次改动是 ${last.revision} 的删除。`,
                },
      },
      {
        value: "compacted",
        text: { en: "An error: the revision has been compacted", zh: "报错：该 revision 已被压缩" },
        reason:
          answer === "compacted"
            ? {
                en: `Revision ${revision} is before the compaction at ${compacted}, so it can no longer be read.`,
                zh: `压缩到了 ${compacted}，revision ${revision} 在它之前，不能再读。`,
              }
            : {
                en: `Only reads before revision ${compacted} fail, and this one is at ${revision}.`,
                zh: `只有早于 revision ${compacted} 的读取才会失败，而这次读的是 ${revision}。`,
              },
      },
    ];

    return {
      given: [
        {
          caption: { en: "All writes to an etcd store", zh: "etcd 中的全部写操作" },
          columns: [
            { en: "Revision", zh: "revision" },
            { en: "Request", zh: "请求" },
          ],
          rows: writes.map((write) => [
            `${write.revision}`,
            write.value ? `\`put ${write.key}=${write.value}\`` : `\`delete ${write.key}\``,
          ]),
        },
        {
          en: `The store is then compacted at revision ${compacted}.`,
          zh: `随后执行压缩，压缩到 revision ${compacted}。`,
        },
      ],
      prompt: {
        en: `What does a read of the key \`${key}\` at revision ${revision} return?`,
        zh: `在 revision ${revision} 上读 \`${key}\`，会得到什么？`,
      },
      answer,
      options,
    };
  },
});
