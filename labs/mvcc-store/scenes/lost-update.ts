import { scene, type Tone } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { TxnStore } from "../solution/txn";

const key = "web";

/** A client's copy of the Deployment, and the mod revision that it was read at. */
interface Copy {
  readonly spec: { readonly replicas: number; readonly image: string };
  readonly modRevision: number;
}

export default scene({
  layout: ["alice store bob"],
  places: {
    alice: { kind: "process", label: "Alice" },
    store: { kind: "store", label: "web" },
    bob: { kind: "process", label: "Bob" },
  },
  links: ["alice - store", "bob - store"],
  controls: {
    write: {
      label: { en: "Write", zh: "写入方式" },
      options: [
        { value: "plain", label: { en: "always", zh: "直接写" } },
        { value: "compare", label: { en: "if unchanged", zh: "没变才写" } },
      ],
    },
  },
  run({ show }, { write }) {
    const compares = write === "compare";
    const store = new TxnStore({ clock: new ManualClock() });
    store.put({ key, value: JSON.stringify({ replicas: 3, image: "v1" }) });

    const read = (): Copy => {
      const { value, modRevision } = store.range({ key }).kvs[0]!;
      return { spec: JSON.parse(value) as Copy["spec"], modRevision };
    };

    const save = ({ spec, modRevision }: Copy): boolean =>
      store.txn({
        compare: compares ? [{ key, target: "mod", result: "=", modRevision }] : [],
        success: [{ requestPut: { key, value: JSON.stringify(spec) } }],
      }).succeeded;
    const shown = ({ spec, modRevision }: Copy, tone?: Tone) => ({
      items: [`replicas: ${spec.replicas}`, `image: ${spec.image}`],
      note: compares ? `revision ${modRevision}` : undefined,
      tone,
    });
    const edit = (copy: Copy, change: Partial<Copy["spec"]>): Copy => ({
      ...copy,
      spec: { ...copy.spec, ...change },
    });
    const put = (from: string, copy: Copy) => ({
      from,
      to: "store",
      label: compares ? `put if ${copy.modRevision}` : "put",
    });
    const get = (to: string) => ({ from: "store", to, label: "get" });

    const first = read();
    show(
      { en: "The store holds the Deployment `web`.", zh: "存储里有一个 Deployment：`web`。" },
      { store: shown(first) },
    );
    show(
      { en: "Alice and Bob both read it.", zh: "Alice 和 Bob 都读取了它。" },
      { alice: shown(first), bob: shown(first) },
      { send: [get("alice"), get("bob")] },
    );

    const alice = edit(first, { replicas: 10 });
    const bob = edit(first, { image: "v2" });
    show(
      {
        en: "Alice changes the replicas in her copy, and Bob the image in his.",
        zh: "Alice 在自己手里的那份上改副本数，Bob 改镜像。",
      },
      { alice: shown(alice), bob: shown(bob) },
    );

    save(alice);
    show(
      { en: "Alice writes her copy back.", zh: "Alice 把她的那份写了回去。" },
      { store: shown(read()) },
      { send: [put("alice", alice)] },
    );

    if (save(bob)) {
      show(
        {
          en: `Bob writes his copy back. It still says ${bob.spec.replicas} replicas, so Alice's change is gone.`,
          zh: `Bob 也写了回去。他那份的副本数还是 ${bob.spec.replicas}，Alice 的修改就这样丢了。`,
        },
        { store: shown(read(), "fail") },
        { send: [put("bob", bob)] },
      );
      return;
    }

    const latest = read();
    show(
      {
        en: `Bob read revision ${bob.modRevision}, but the key is now at ${latest.modRevision}. His write is refused.`,
        zh: `Bob 读到的是 revision ${bob.modRevision}，而 key 已经到了 ${latest.modRevision}，写入被拒绝。`,
      },
      { bob: shown(bob, "warn") },
      { send: [{ ...put("bob", bob), tone: "fail" }] },
    );

    const retry = edit(latest, { image: bob.spec.image });
    show(
      {
        en: "He reads again, and repeats his change on the new copy.",
        zh: "他重新读取，在新的内容上再改一遍。",
      },
      { bob: shown(retry) },
      { send: [get("bob")] },
    );

    save(retry);
    show(
      {
        en: "Bob's second attempt succeeds, and the store has both changes.",
        zh: "Bob 第二次写入成功，两个人的修改都在。",
      },
      { store: shown(read(), "ok") },
      { send: [put("bob", retry)] },
    );
  },
});
