import { suite } from "@/lib/grader/harness/api";
import { crowd } from "./behaviours/crowd";
import { perform, randomOp, type Op } from "./behaviours/random-ops";
import { all } from "./behaviours/scene";
import type { Context, Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { KeyIndex } from "./solution/key_index";
import { LeaseStore } from "./solution/lease";

/** The hidden tests: further seeds, and comparison with the reference. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group("index", { en: "Stage 9: compacting one key", zh: "阶段 9：压缩单个 key" }, () => {
    lab.test(
      "hidden.index-random",
      {
        en: "The index matches the reference solution on random key histories",
        zh: "对随机生成的 key 历史，索引的结果与参考实现一致",
      },
      (t) => t.seeds(2, (seed) => randomHistory(t, seed)),
    );
  });
  lab.group(
    "watch",
    { en: "Stage 8: a watch from the past", zh: "阶段 8：从过去开始的 watch" },
    () => {
      lab.test(
        "hidden.watch-crowd",
        {
          en: "Many writers, many readers: each reader gets every change once, in order",
          zh: "多个客户端同时写入和 watch：每个 watch 都按顺序收到每次变化，不重不漏",
        },
        (t) => t.seeds(2, (seed) => crowd(t, seed)),
      );
    },
  );
  lab.group("lease", { en: "Stage 14: leases", zh: "阶段 14：租约" }, () => {
    lab.test(
      "hidden.random",
      {
        en: "Leases keep track of their keys under random calls",
        zh: "在随机的调用序列下，租约与 key 的对应关系始终正确",
      },
      (t) => t.seeds(3, (seed) => randomCalls(t, seed)),
    );
  });

  hiddenCases(lab);
});

function randomHistory(t: Context, seed: number): void {
  const { random } = t.sim({ seed });
  let compacted = 0;
  const steps = Array.from({ length: 38 }, (_, i) => {
    const main = i + 2;
    const sub = random.int(0, 2);
    const action = random.pick(["put", "put", "put", "tombstone", "nothing", "compact"]);
    const atRev = random.int(Math.max(2, compacted), main);
    if (action === "compact") compacted = atRev;
    return { main, sub, action, atRev };
  });
  const [expected, said] = [KeyIndex, t.student.key_index.KeyIndex].map((Index) => {
    const index = new Index();
    return steps.flatMap(({ main, sub, action, atRev }) => {
      const answers: unknown[] = [];
      // A revision of its own for each: an index keeps it, and a student's code may change what it is handed.
      if (action === "put") index.put({ main, sub });
      if (action === "tombstone") answers.push(index.tombstone({ main, sub }));
      if (action === "compact" && !index.isEmpty) {
        const available = new Set<{ main: number; sub: number }>();
        index.compact(atRev, available);
        answers.push([...available]);
      }
      return [...answers, index.isEmpty || index.get(atRev), index.since(atRev)];
    });
  });
  t.expect(said, {
    en: "After each change in a random history, the index should return the same results as the reference solution",
    zh: "随机历史中的每次改动之后，索引的返回值都应与参考实现一致",
  }).toEqual(expected);
}

/**
 * Sends the same random calls to the student's store and to the reference, and compares the leases
 * and their keys. No time passes, because the exact moment of a lease's expiry is left open.
 */
function randomCalls(t: Context, seed: number): void {
  const { clock, random } = t.sim({ seed });
  const student = new t.student.lease.LeaseStore({ clock });
  const reference = new LeaseStore({ clock });
  for (let i = 0; i < 60; i++) {
    const op = randomOp(random, reference.currentRevision);
    // Earlier stages test these calls.
    if (op.kind === "range" || op.kind === "compact") continue;
    // The reference is asked first: a student's code may change what it is handed.
    const expected = observeLeasesAfter(op, reference);
    // A transaction with two faults may throw either error. It changes nothing, so it is left out.
    if (op.kind === "txn" && expected.error !== "none") continue;
    t.expect(observeLeasesAfter(op, student), {
      en: `The leases or keys are wrong after ${JSON.stringify(op)}`,
      zh: `执行 ${JSON.stringify(op)} 之后，租约或 key 不对`,
    }).toEqual(expected);
  }
}

function observeLeasesAfter(op: Op, store: LeaseStore): Record<string, unknown> {
  const result = perform(store, op);
  const { header, kvs } = store.range({ ...all });
  return {
    error: typeof result === "string" ? result : "none",
    revision: header.revision,
    keys: kvs.map(({ key, lease }) => [key, lease]),
    leases: store.leases().map((id) => [id, store.timeToLive(id).keys]),
  };
}
