import { scene } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { Store } from "../solution/store";
import { backendPlace, changeOf, recordsOf } from "./shared/records";

/** `a` is written once and `b` three times. `c` comes last. */
function storeWithHistory(): Store {
  const store = new Store({ clock: new ManualClock() });
  store.put({ key: "a", value: "x" });
  for (const value of ["1", "2", "3"]) store.put({ key: "b", value });
  store.put({ key: "c", value: "y" });
  return store;
}

const changesOf = (store: Store): string[] => store.backend.since(0).map(({ kv }) => changeOf(kv));

export default scene({
  layout: ["backend", "state"],
  places: {
    backend: backendPlace,
    state: { kind: "set", label: { en: "What a read returns", zh: "读到的内容" } },
  },
  controls: {
    revision: { label: { en: "Compact at revision", zh: "压缩到 revision" }, options: [5, 4, 3] },
  },
  run({ show }, { revision }) {
    const store = storeWithHistory();
    const before = changesOf(store);
    const read = () => ({
      items: store.range({ key: "a", rangeEnd: "\0", revision }).kvs.map(changeOf),
      note: `revision ${revision}`,
    });
    show(
      { en: `The store has ${before.length} records.`, zh: `存储里有 ${before.length} 条记录。` },
      { backend: recordsOf(store) },
    );
    show(
      {
        en: `A read at revision ${revision} uses each key's last change up to there.`,
        zh: `读 revision ${revision}，用到的是每个 key 截至那时的最后一次改动。`,
      },
      { state: read() },
    );

    store.compact(revision);
    const after = changesOf(store);
    const removed = before.length - after.length;
    show(
      removed === 0
        ? {
            en: "No record had been replaced by then, so all are still needed.",
            zh: "到那时还没有记录被取代，所以每一条都还有用。",
          }
        : {
            en: `Only a read before ${revision} could need the dashed records.`,
            zh: `虚线的记录，只有读 ${revision} 之前的状态才用得到。`,
          },
      {
        backend: before.map((label) => ({
          label,
          tone: after.includes(label) ? undefined : "faded",
        })),
      },
    );
    show(
      {
        en: `Compaction removes ${removed} of the ${before.length} records. A read at revision ${revision} returns the same as before.`,
        zh: `压缩删掉了 ${before.length} 条记录中的 ${removed} 条，读 revision ${revision} 的结果和之前一样。`,
      },
      { backend: recordsOf(store), state: { ...read(), tone: "ok" } },
    );
    return { revision, before, after };
  },
});
