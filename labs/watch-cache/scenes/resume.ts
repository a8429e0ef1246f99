import { scene, type Tone } from "@/lib/contract/scene";
import { nameOf, prefix } from "../behaviours/pods";
import { etcdPlace, SmallCache, windowPlace } from "./shared/cache";

export default scene({
  layout: ["etcd window window client"],
  phone: ["etcd", "window", "client"],
  places: { etcd: etcdPlace, window: windowPlace, client: { kind: "node", label: "kubelet" } },
  links: ["etcd > window", "window > client"],
  controls: {
    missed: { label: { en: "Changes missed", zh: "错过的变化数" }, options: [3, 6] },
    gap: {
      label: { en: "If events are gone", zh: "事件不全时" },
      options: [
        { value: "send", label: { en: "send the rest", zh: "有多少发多少" } },
        { value: "refuse", label: { en: "refuse", zh: "拒绝" } },
      ],
    },
  },
  run({ show }, { missed, gap }) {
    const cache = new SmallCache(["web", "db"]);
    const listed = () => cache.list(prefix).map(nameOf);
    let known = new Set(listed());
    let version = cache.resourceVersion;
    const client = (tone?: Tone) => ({
      items: [...known],
      note: { en: `at version ${version}`, zh: `已到版本 ${version}` },
      tone,
    });
    const server = () => ({ etcd: listed(), window: cache.windowItems() });
    const away = { cut: ["window - client"] };

    show(
      {
        en: `The kubelet knows two pods, and has seen everything up to version ${version}.`,
        zh: `kubelet 知道两个 Pod，版本 ${version} 及之前的变化它都见过。`,
      },
      { ...server(), client: client() },
    );

    const deletion = cache.change("DELETED", "web").resourceVersion;
    show(
      {
        en: `Its connection breaks. Then \`web\` is deleted, which is change ${deletion}.`,
        zh: `连接断了。随后 \`web\` 被删除，这次变化的版本是 ${deletion}。`,
      },
      server(),
      away,
    );

    for (let count = 1; count < missed; count++) {
      const { resourceVersion } = cache.change("MODIFIED", "db");
      if (cache.resume(version) === undefined && count < missed - 1) {
        show(
          {
            en: `Change ${resourceVersion} needs room, and pushes the deletion out of the window.`,
            zh: `窗口满了，版本 ${resourceVersion} 把那次删除挤了出去。`,
          },
          server(),
          away,
        );
      } else {
        show({ en: "`db` changes.", zh: "`db` 发生了变化。" }, server(), away);
      }
    }

    show(
      {
        en: `The kubelet is back, and asks for everything after version ${version}.`,
        zh: `kubelet 重新连上，请求版本 ${version} 之后的所有变化。`,
      },
      {},
      { send: [{ from: "client", to: "window", label: `watch ${version}` }] },
    );

    const events = gap === "refuse" ? cache.resume(version) : cache.remainingSince(version);
    if (events === undefined) {
      show(
        {
          en: `The window no longer has change ${deletion}, so the server refuses.`,
          zh: `窗口里已经没有版本 ${deletion}，服务端拒绝了这个 watch。`,
        },
        { client: client("warn") },
        { send: [{ from: "window", to: "client", label: "410", tone: "fail" }] },
      );
      known = new Set(listed());
      version = cache.resourceVersion;
      show(
        {
          en: "After the 410, the kubelet lists again, and sees that `web` is gone.",
          zh: "收到 410 之后，kubelet 重新 list，发现 `web` 已经不在了。",
        },
        { client: client("ok") },
        { send: [{ from: "window", to: "client", label: "list" }] },
      );
      return { known: [...known] };
    }

    for (const { type, object, resourceVersion } of events) {
      if (type === "DELETED") known.delete(nameOf(object));
      version = resourceVersion;
    }
    const label = `${events[0]?.resourceVersion}–${version}`;
    const stale = known.has("web");

    show(
      stale
        ? {
            en: `The kubelet gets ${label}, and believes that it is up to date. It will keep \`web\` running.`,
            zh: `kubelet 收到 ${label}，以为自己已经追上了，于是 \`web\` 会一直运行下去。`,
          }
        : {
            en: `The kubelet gets ${label} from the window, and stops \`web\`. Nothing is lost.`,
            zh: `kubelet 从窗口里收到 ${label}，停掉了 \`web\`，什么也没有漏。`,
          },
      { client: client(stale ? "fail" : "ok") },
      { send: [{ from: "window", to: "client", label }] },
    );
    return { known: [...known] };
  },
});
