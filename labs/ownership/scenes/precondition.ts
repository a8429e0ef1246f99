import { isConflict } from "@reconcile/api";
import { scene } from "@/lib/contract/scene";
import { referenceTo, Store } from "../play/store";
import { collect } from "../solution/collect";
import { OwnerGraph } from "../solution/graph";
import { versionOf, type Api } from "../starter/objects";
import { directApi } from "./shared/direct-api";
import { collector, itemsOf, server } from "./shared/places";

export default scene({
  layout: ["collector server installer"],
  places: {
    collector,
    server,
    installer: { kind: "process", label: { en: "Installer", zh: "安装器" } },
  },
  links: ["collector - server", "installer - server"],
  controls: {
    checks: {
      label: { en: "Precondition", zh: "前置条件" },
      options: [
        { value: "uid", label: "UID" },
        { value: "version", label: { en: "UID and version", zh: "UID 和版本" } },
      ],
    },
  },
  async run({ show }, { checks }) {
    const store = new Store();
    const at = "ConfigMap/config";
    const config = store.create(at, [store.create("Deployment/v1")]);
    const next = store.create("Deployment/v2");
    store.delete("Deployment/v1");
    const stored = () => ({ items: itemsOf("server", store.all()) });
    show(
      {
        en: "`config` belongs to `v1`, which has just been deleted.",
        zh: "`config` 属于 `v1`，而 `v1` 刚被删除。",
      },
      { server: stored() },
    );

    const api = directApi(store);

    const slowDelete: Api["delete"] = (object, options) => {
      const version = versionOf(object);
      show(
        {
          en: `The collector reads version ${version} of \`config\`, and confirms that \`v1\` is gone.`,
          zh: `回收器读到 \`config\` 的版本 ${version}，并确认 \`v1\` 已经不存在。`,
        },
        { collector: { note: { en: `read version ${version}`, zh: `读到版本 ${version}` } } },
        { send: [{ from: "collector", to: "server", label: "GET" }] },
      );
      const newer = versionOf(store.patch(at, { ownerReferences: [referenceTo(next)] }));
      show(
        {
          en: `An installer hands \`config\` to \`v2\`. That is version ${newer}, with the same UID.`,
          zh: `安装器把 \`config\` 转给了 \`v2\`。版本变成 ${newer}，UID 不变。`,
        },
        { server: stored() },
        { send: [{ from: "installer", to: "server", label: "PATCH" }] },
      );
      const { uid } = options.preconditions ?? {};
      return api.delete(object, checks === "uid" ? { preconditions: { uid } } : options);
    };

    const isRefused = await collect(config, new OwnerGraph(), { ...api, delete: slowDelete }).then(
      () => false,
      isConflict,
    );
    const tone = isRefused ? "ok" : "fail";
    show(
      isRefused
        ? {
            en: "The new owner changed the version, so the server refuses to delete `config`. The collector will start over, and find a live owner.",
            zh: "换属主改变了版本，服务端拒绝删除 `config`。回收器会从头再来，届时就能看到存在的属主。",
          }
        : {
            en: "The UID still matches, so the server deletes `config`, although it has a new owner.",
            zh: "UID 仍然一致，于是服务端删除了 `config`，尽管它已经有了新属主。",
          },
      { server: { ...stored(), tone }, collector: { note: isRefused ? "409 Conflict" : "200 OK" } },
      { send: [{ from: "collector", to: "server", label: "DELETE" }] },
    );
    return { survives: store.find(at) !== undefined };
  },
});
