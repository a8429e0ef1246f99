import { scene } from "@/lib/contract/scene";
import type { Pod } from "@reconcile/api";
import { Informer } from "../solution/informer";
import { delay, serve, served, stored } from "./shared/server";

export default scene({
  layout: ["server store"],
  phone: ["server", "store"],
  places: {
    server: { kind: "process", label: { en: "API server", zh: "API Server" } },
    store: { kind: "store", label: { en: "Your store", zh: "你的本地缓存" } },
  },
  links: ["server - store"],
  controls: {
    from: {
      label: { en: "Watch", zh: "watch 的起点" },
      options: [
        { value: "now", label: { en: "from now", zh: "现在" } },
        { value: "list", label: { en: "from the list’s version", zh: "列表的版本" } },
      ],
    },
  },
  async run({ show }, { from }) {
    const world = serve(["web", "db"], ({ listerWatcher: pods, ...rest }) => {
      const watch: typeof pods.watch = (options) =>
        pods.watch(
          from === "now" ? { ...options, resourceVersion: String(world.storage.version) } : options,
        );
      const list: typeof pods.list = async (options) => {
        const response = await pods.list(options);
        // This leaves time for a deletion between the two requests.
        await rest.clock.sleep(delay);
        return response;
      };
      return new Informer<Pod>({ ...rest, listerWatcher: { list, watch } });
    });
    const { sim, storage } = world;
    const server = () => ({
      items: served(world),
      note: { en: `version ${storage.version}`, zh: `版本 ${storage.version}` },
    });

    show(
      { en: "You ask for a list of all pods.", zh: "你请求全部 Pod 的列表。" },
      { server: server() },
      { send: [{ from: "store", to: "server", label: "list" }] },
    );

    await sim.advance(2.5 * delay);
    const listed = storage.version;
    storage.delete("db");
    const afterDeletion = server();
    await sim.advance(delay);
    show(
      {
        en: `The list has \`web\` and \`db\`. It reflects version ${listed}.`,
        zh: `列表里有 \`web\` 和 \`db\`，对应的版本是 ${listed}。`,
      },
      { store: stored(world.subject) },
      { send: [{ from: "server", to: "store", label: `list @${listed}` }] },
    );

    show(
      {
        en: `Before your next request arrives, someone deletes \`db\`. That is write ${storage.version}.`,
        zh: `你的下一个请求还没到，有人删除了 \`db\`。这次写入的版本是 ${storage.version}。`,
      },
      { server: afterDeletion },
    );

    const version = world.asked.at(-1)?.resourceVersion;
    show(
      from === "now"
        ? { en: "You watch for changes from now on.", zh: "你从现在开始 watch。" }
        : {
            en: `You watch for all changes after version ${version}.`,
            zh: `你 watch 版本 ${version} 之后的所有变化。`,
          },
      {},
      {
        send: [
          { from: "store", to: "server", label: from === "now" ? "watch" : `watch @${version}` },
        ],
      },
    );

    await sim.advance(10_000);
    const pods = stored(world.subject);
    const ghosts = pods.filter((name) => !storage.has(name));
    if (ghosts.length > 0) {
      show(
        {
          en: "The deletion came too late for the list and too early for the watch. `db` stays in your store forever.",
          zh: "这次删除对 list 来说太晚，对 watch 来说太早。`db` 会永远留在你的本地缓存里。",
        },
        {
          store: pods.map((label) => ({
            label,
            tone: ghosts.includes(label) ? "fail" : undefined,
          })),
        },
      );
    } else {
      show(
        {
          en: "The watch starts at the list’s version, so the server first sends the deletion of `db`. Your store is correct.",
          zh: "watch 从列表的版本开始，服务端先补发 `db` 的删除事件，本地缓存就正确了。",
        },
        { store: { items: pods, tone: "ok" } },
        { send: [{ from: "server", to: "store", label: "DELETED db" }] },
      );
    }
    return { pods };
  },
});
