import { scene } from "@/lib/contract/scene";
import { configMap } from "../play/objects";
import { sync } from "../solution/sync";
import type { Api } from "../starter/gitops";
import { referenceStore } from "./shared/server";

const nameIn = (id: string): string => id.split("/").at(-1)!;
const itemsOf = (place: string, names: readonly string[]) =>
  names.map((label) => ({ id: `${place} ${label}`, label }));

export default scene({
  layout: ["repository controller cluster", ". inventory ."],
  phone: ["repository .", "controller inventory", "cluster ."],
  places: {
    repository: { kind: "store", label: { en: "Repository", zh: "仓库" } },
    controller: { kind: "process", label: { en: "Controller", zh: "控制器" } },
    cluster: { kind: "store", label: { en: "Cluster", zh: "集群" } },
    inventory: { kind: "set", label: { en: "Inventory", zh: "对象名录" } },
  },
  links: ["repository > controller", "controller > cluster", "controller - inventory"],
  controls: {
    recordsFirst: {
      label: { en: "Record an object", zh: "何时记入名录" },
      options: [
        { value: false, label: { en: "After its apply", zh: "apply 之后" } },
        { value: true, label: { en: "Before its apply", zh: "apply 之前" } },
      ],
    },
  },
  async run({ show }, { recordsFirst }) {
    const store = referenceStore();
    let inventory: readonly string[] = [];

    /** Syncs these names. With `crashes`, no request after the first apply arrives. */
    async function commit(names: readonly string[], crashes = false) {
      let hasApplied = false;
      const api: Api = {
        async apply(config, { fieldManager, force }) {
          store.apply(fieldManager, config, force);
          hasApplied = true;
        },
        get: async (id) => store.get(id),
        delete: async (id, options) => store.delete(id, options),
        readInventory: async () => [...inventory],
        async writeInventory(ids) {
          if (hasApplied ? !crashes : recordsFirst) inventory = ids;
        },
      };
      await sync({ name: "shop", manifests: names.map((name) => configMap(name)) }, api);
      return {
        repository: itemsOf("repository", names),
        cluster: itemsOf("cluster", store.ids().map(nameIn)),
        inventory: itemsOf("inventory", inventory.map(nameIn)),
      };
    }

    const send = [{ from: "controller", to: "cluster", label: "apply" }];
    show(
      {
        en: "The repository, the cluster and the inventory agree.",
        zh: "仓库、集群和名录三者一致。",
      },
      await commit(["web"]),
    );

    show(
      {
        en: "A commit adds `cache`. The controller applies it, and crashes before the sync ends.",
        zh: "一次提交加入了 `cache`。控制器 apply 了它，却在同步结束前崩溃。",
      },
      {
        ...(await commit(["web", "cache"], true)),
        controller: { note: { en: "crashed", zh: "已崩溃" }, tone: "fail" },
      },
      { send },
    );

    show(
      {
        en: "The commit is reverted while the controller is down.",
        zh: "控制器停机期间，这次提交被回滚了。",
      },
      { repository: itemsOf("repository", ["web"]) },
    );

    const last = await commit(["web"]);
    const leaks = store.ids().length > 1;
    show(
      leaks
        ? {
            en: "Neither the repository nor the inventory mentions `cache`, so it stays forever.",
            zh: "仓库和名录里都没有 `cache`，它会永远留在集群里。",
          }
        : {
            en: "`cache` was in the inventory but not in the repository, so the next sync has pruned it.",
            zh: "`cache` 原本在名录里而不在仓库里，于是下一次同步清理了它。",
          },
      { ...last, controller: [], cluster: { items: last.cluster, tone: leaks ? "fail" : "ok" } },
      { send },
    );
    return { leaks };
  },
});
