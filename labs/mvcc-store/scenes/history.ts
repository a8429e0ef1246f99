import { scene } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { Store } from "../solution/store";
import { backendPlace, recordsOf } from "./shared/records";

export default scene({
  layout: ["client index", "backend backend"],
  places: {
    client: { kind: "process", label: { en: "Client", zh: "客户端" } },
    index: { kind: "set", label: { en: "Key index", zh: "key 索引" } },
    backend: backendPlace,
  },
  links: ["client - index", "index - backend"],
  controls: {
    revision: {
      label: { en: "Read a at revision", zh: "在哪个 revision 读 a" },
      options: [3, 4, 5, 6],
    },
  },
  run({ show }, { revision }) {
    const store = new Store({ clock: new ManualClock() });
    const index = () =>
      [...store.index.ascend()].map(([key, keyIndex]) => {
        const revisions = keyIndex
          .since(0)
          .map((at) => `${at.main}${store.backend.get(at).tombstone ? "†" : ""}`);
        return { id: key, label: `${key}: ${revisions.join(" ")}` };
      });
    const written = () => ({
      index: index(),
      backend: recordsOf(store, (kv) =>
        kv.modRevision === store.currentRevision ? "new" : undefined,
      ),
    });
    const request = (label: string) => ({ send: [{ from: "client", to: "backend", label }] });

    store.put({ key: "a", value: "x" });
    store.put({ key: "b", value: "y" });
    show(
      {
        en: "Two keys have been written. Each write is stored under its revision.",
        zh: "已经写入了两个 key，每次写入都存在自己的 revision 之下。",
      },
      written(),
    );

    store.put({ key: "a", value: "z" });
    show(
      {
        en: "`a` is written again. The new record goes to the end, and the old one stays.",
        zh: "再次写入 `a`。新记录追加在末尾，旧记录原样保留。",
      },
      written(),
      request("put a=z"),
    );

    store.deleteRange({ key: "a" });
    show(
      {
        en: "Even a deletion adds a record: a tombstone, marked †.",
        zh: "连删除也是追加一条记录，这就是墓碑，用 † 表示。",
      },
      written(),
      request("delete a"),
    );

    store.put({ key: "a", value: "w" });
    show(
      {
        en: "`a` is created again. The index lists every revision at which it changed.",
        zh: "重新创建 `a`。索引里记着它每一次改动的 revision。",
      },
      written(),
      request("put a=w"),
    );

    const last = store.index
      .get("a")!
      .since(0)
      .findLast(({ main }) => main <= revision)!.main;
    const backend = recordsOf(store, (kv) => (kv.modRevision === last ? "new" : undefined));
    show(
      {
        en: `What was \`a\` at revision ${revision}? The index finds its last change up to then: ${last}.`,
        zh: `revision ${revision} 时 \`a\` 是什么？先查索引：截至那时，它最后一次改动是 ${last}。`,
      },
      { backend },
      { send: [{ from: "client", to: "index", label: `get a @${revision}` }] },
    );

    const [found] = store.range({ key: "a", revision }).kvs;
    if (found === undefined) {
      show(
        {
          en: "That change is a tombstone, so `a` did not exist at the time.",
          zh: "那次改动是墓碑，所以当时 `a` 不存在。",
        },
        { client: { note: { en: "not found", zh: "不存在" } } },
      );
    } else {
      show(
        {
          en: `The index has led to record ${last}, so at revision ${revision} \`a\` was \`${found.value}\`.`,
          zh: `按索引取出记录 ${last}：revision ${revision} 时，\`a\` 的值是 \`${found.value}\`。`,
        },
        { client: [{ label: `a=${found.value}`, tone: "ok", from: "backend" }] },
      );
    }
  },
});
