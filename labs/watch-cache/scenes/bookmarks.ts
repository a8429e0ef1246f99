import { scene, type Tone } from "@/lib/contract/scene";
import { keyOf, nameOf, pod, versionOf } from "../behaviours/pods";
import { CacheWatcher } from "../solution/cache_watcher";
import { etcdPlace, SmallCache, windowPlace } from "./shared/cache";

export default scene({
  layout: ["etcd window window client"],
  phone: ["etcd", "window", "client"],
  places: { etcd: etcdPlace, window: windowPlace, client: { kind: "node", label: "kubelet" } },
  links: ["etcd > window", "window > client"],
  controls: {
    bookmarks: {
      label: { en: "Bookmarks", zh: "bookmark" },
      options: [
        { value: false, label: { en: "off", zh: "关" } },
        { value: true, label: { en: "on", zh: "开" } },
      ],
    },
  },
  async run({ show }, { bookmarks }) {
    const cache = new SmallCache(["web", "db"]);
    let version = cache.resourceVersion;
    const watcher = new CacheWatcher({
      initial: [],
      resourceVersion: version,
      chanSize: 10,
      key: keyOf(""),
      selected: (object) => nameOf(object) === "web",
      forget: () => {},
    });
    const client = (tone?: Tone) => ({
      items: ["web"],
      note: { en: `at version ${version}`, zh: `已到版本 ${version}` },
      tone,
    });

    show(
      {
        en: "The kubelet watches only its own pod, `web`, which never changes.",
        zh: "kubelet 只 watch 自己的 Pod `web`，而它一直没有变化。",
      },
      { client: client() },
    );

    for (let minute = 1; minute <= 2; minute++) {
      for (let count = 0; count < 3; count++) watcher.add(cache.change("MODIFIED", "db"));
      show(
        {
          en: "Pods on other nodes change three times. None of these events is for this kubelet.",
          zh: "其他节点上的 Pod 变了三次，这些事件都与这个 kubelet 无关。",
        },
        { window: cache.windowItems() },
      );
      if (!bookmarks) continue;
      watcher.addBookmark(pod("", cache.resourceVersion), cache.resourceVersion);
      const event = await watcher.next();
      if (event?.type === "BOOKMARK") version = versionOf(event.object);
      show(
        {
          en: `A bookmark tells it that it has missed nothing up to version ${version}.`,
          zh: `bookmark 告诉它：到版本 ${version} 为止，你什么也没有错过。`,
        },
        { client: client() },
        { send: [{ from: "window", to: "client", label: `BOOKMARK ${version}` }] },
      );
    }

    show(
      { en: "The connection breaks for a moment.", zh: "连接断了一下。" },
      {},
      { cut: ["window - client"] },
    );
    show(
      {
        en: `The kubelet watches again from version ${version}.`,
        zh: `kubelet 从版本 ${version} 重新 watch。`,
      },
      {},
      { send: [{ from: "client", to: "window", label: `watch ${version}` }] },
    );

    const resumed = cache.resume(version) !== undefined;
    show(
      resumed
        ? {
            en: "The window covers the version of the last bookmark, so the watch continues.",
            zh: "最后一个 bookmark 的版本还在窗口里，watch 直接继续。",
          }
        : {
            en: "The kubelet's version has left the window. It must list again, although it missed nothing.",
            zh: "kubelet 的版本已经滑出窗口。它明明什么也没错过，却只能重新 list。",
          },
      { client: client(resumed ? "ok" : "fail") },
      { send: [{ from: "window", to: "client", label: resumed ? "200" : "410" }] },
    );
    return { resumed };
  },
});
