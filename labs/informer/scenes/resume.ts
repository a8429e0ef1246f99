import { scene, type Item } from "@/lib/contract/scene";
import type { Pod } from "@reconcile/api";
import { Informer } from "../solution/informer";
import { serve, stored } from "./shared/server";

export default scene({
  layout: ["history client"],
  phone: ["history", "client"],
  places: {
    history: { kind: "queue", label: { en: "The server’s history", zh: "服务端的历史记录" } },
    client: { kind: "store", label: { en: "Your store", zh: "你的本地缓存" } },
  },
  links: ["history > client"],
  controls: {
    history: {
      label: { en: "The history is", zh: "历史记录" },
      options: [
        { value: "kept", label: { en: "kept", zh: "还在" } },
        { value: "compacted", label: { en: "compacted", zh: "已被压缩" } },
      ],
    },
  },
  async run({ show }, choices) {
    const world = serve(["a", "b"], (options) => new Informer<Pod>(options));
    const { sim, storage } = world;
    const seen = () => Number(world.subject.lastSyncResourceVersion());
    const first = storage.version - 1;
    const state = () => ({
      history: Array.from({ length: storage.version - first + 1 }, (_, index): Item => {
        const version = first + index;
        const tone = version === seen() ? "new" : undefined;
        return { label: String(version), tone: version <= storage.compacted ? "faded" : tone };
      }),
      client: {
        items: stored(world.subject),
        note: { en: `last saw ${seen()}`, zh: `最后见到 ${seen()}` },
      },
    });
    const cut = { cut: ["history - client"] };
    const send = (from: string, label: string, tone?: "fail" | "warn") => ({
      send: [{ from, to: from === "client" ? "history" : "client", label, tone }],
    });

    await sim.advance(2000);
    storage.create("c");
    await sim.advance(100);
    show(
      {
        en: `Every event carries a version. The last one that you saw is ${seen()}.`,
        zh: `每个事件都带着版本号。你最后见到的是 ${seen()}。`,
      },
      state(),
    );

    const last = seen();
    world.takeRequests();
    world.server.disconnect();
    storage.create("d");
    storage.create("e");
    show(
      {
        en: "The connection breaks, and two more pods are created.",
        zh: "连接断了，这期间又创建了两个 Pod。",
      },
      state(),
      cut,
    );

    if (choices.history === "compacted") {
      storage.compact();
      show(
        {
          en: "The server cannot keep its history forever, and drops it.",
          zh: "服务端不可能永远保留历史，于是把它丢弃了。",
        },
        state(),
        cut,
      );
    }

    show(
      {
        en: `You reconnect, and ask for everything after ${last}.`,
        zh: `你重新连接，请求 ${last} 之后的所有变化。`,
      },
      {},
      send("client", `watch @${last}`),
    );

    await sim.advance(5000);
    const lists = world.takeRequests().filter((request) => request.startsWith("list")).length;

    if (lists === 0) {
      show(
        {
          en: `You resume from version ${last}, and the server sends only the ${seen() - last} events that you missed.`,
          zh: `你从版本 ${last} 接着 watch，服务端只补发错过的 ${seen() - last} 个事件。`,
        },
        state(),
        send("history", `${last + 1}, ${seen()}`),
      );
    } else {
      show(
        {
          en: `The server no longer knows what happened after ${last}.`,
          zh: `${last} 之后发生了什么，服务端已经不知道了。`,
        },
        {},
        send("history", "410 Expired", "fail"),
      );
      const count = stored(world.subject).length;
      show(
        {
          en: `The history is gone, so you list again, and download all ${count} pods to learn about two.`,
          zh: `历史没了，你只好重新 list：为了两个新 Pod，把 ${count} 个全部下载一遍。`,
        },
        state(),
        send("history", `list ×${count}`, "warn"),
      );
    }

    return { lists };
  },
});
