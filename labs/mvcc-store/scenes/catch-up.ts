import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import type { WatchChan } from "@reconcile/api";
import { resyncPeriod, WatchableStore } from "../solution/watch";
import { backendPlace, changeOf, recordsOf } from "./shared/records";

const allKeys = { key: "a", rangeEnd: "\0" };

export default scene({
  layout: ["backend", "client"],
  places: {
    backend: backendPlace,
    client: {
      kind: "queue",
      label: { en: "Events that the client has received", zh: "客户端收到的事件" },
      slots: 5,
    },
  },
  links: ["backend > client"],
  controls: {
    history: {
      label: { en: "History", zh: "历史" },
      options: [
        { value: "kept", label: { en: "kept", zh: "还在" } },
        { value: "compacted", label: { en: "compacted", zh: "已压缩" } },
      ],
    },
  },
  async run({ show }, { history }) {
    const clock = new ManualClock();
    const store = new WatchableStore({ clock });
    const received: Item[] = [];

    const receive = async (watch: WatchChan) => {
      const response = (await watch.next())!;
      received.push(...response.events.map(({ kv }) => changeOf(kv)));
      return response;
    };

    const state = () => ({ backend: recordsOf(store), client: [...received] });
    const cut = { cut: ["backend - client"] };

    const first = store.watch(allKeys);
    show({ en: "A client watches all keys.", zh: "客户端 watch 了所有 key。" }, state());

    store.put({ key: "a", value: "x" });
    const seen = (await receive(first)).header.revision;
    show(
      {
        en: `\`a\` is written, and the client gets revision ${seen} at once.`,
        zh: `写入 \`a\`，客户端立刻收到 revision ${seen}。`,
      },
      state(),
    );

    first.cancel();
    store.put({ key: "b", value: "y" });
    store.deleteRange({ key: "b" });
    store.put({ key: "a", value: "z" });
    show(
      {
        en: "The connection breaks, and the client misses three changes.",
        zh: "连接断了，客户端错过了三次改动。",
      },
      state(),
      cut,
    );

    if (history === "compacted") {
      store.compact(store.currentRevision);
      show(
        {
          en: `The store is compacted at ${store.compactRevision}. No trace of \`b\` is left.`,
          zh: `存储压缩到了 ${store.compactRevision}，\`b\` 没有留下任何痕迹。`,
        },
        state(),
        cut,
      );
    }

    const second = store.watch({ ...allKeys, startRevision: seen + 1 });
    show(
      {
        en: `The client has seen revision ${seen}, so it asks for everything from ${seen + 1} on.`,
        zh: `客户端已经收到 revision ${seen}，于是请求从 ${seen + 1} 开始的全部改动。`,
      },
      {},
      {
        send: [
          {
            from: "client",
            to: "backend",
            label: { en: `watch from ${seen + 1}`, zh: `从 ${seen + 1} 起 watch` },
          },
        ],
      },
    );

    clock.advanceTo(resyncPeriod);
    if ((await receive(second)).canceled) {
      show(
        {
          en: "The store cannot continue without a gap, so it cancels the watch.",
          zh: "再发下去就会漏事件，所以存储取消了这个 watch。",
        },
        { client: { items: received, tone: "fail" } },
        {
          send: [
            {
              from: "backend",
              to: "client",
              label: { en: "compacted", zh: "已压缩" },
              tone: "fail",
            },
          ],
        },
      );
      return;
    }

    show(
      {
        en: "The store reads its records from there, and sends them in order.",
        zh: "存储从那里开始读取记录，按顺序发给它。",
      },
      state(),
    );

    store.put({ key: "c", value: "w" });
    await receive(second);
    show(
      {
        en: "The client has caught up, and gets the next change as it happens.",
        zh: "客户端追上了进度，之后的改动又能实时收到。",
      },
      state(),
    );
  },
});
