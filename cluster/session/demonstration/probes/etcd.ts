import type * as SortedMap from "@/labs/mvcc-store/solution/sorted_map";
import type * as KeyIndex from "@/labs/mvcc-store/solution/key_index";
import { configMaps, leases } from "../objects";
import { code, type Probes } from "../probe";
import { watchInstances, watchResults } from "../watch";

export const etcd: Probes = {
  "zk-recipes": { objects: [leases] },
  "mvcc-store/key_index.ts": {
    objects: [configMaps],
    attach(file: typeof KeyIndex, { report, loadFile }) {
      // An index doesn't know its key, but the store's map does.
      watchInstances(loadFile("sorted_map") as typeof SortedMap, "SortedMap", (map) =>
        watchResults(map, "set", (_, [key, index]) => {
          if (!(index instanceof file.KeyIndex) || !key.includes("/configmaps/default/")) return;
          const name = code(key.split("/").at(-1));
          watchResults(index, "get", (found) =>
            report({
              call: "get",
              subject: key,
              isYes: Boolean(found),
              en: found
                ? `Found ${name} in version ${found.version}, written at revision ${found.modified.main}.`
                : `Found no ${name}.`,
              zh: found
                ? `查到 ${name} 的第 ${found.version} 个版本，写入于 revision ${found.modified.main}。`
                : `没有查到 ${name}。`,
            }),
          );
          watchResults(index, "tombstone", (isDeleted, [{ main }]) => {
            if (!isDeleted) return;
            report({
              call: "tombstone",
              en: `Marked ${name} as deleted at revision ${main}.`,
              zh: `在 revision ${main} 把 ${name} 标记为已删除。`,
            });
          });
        }),
      );
    },
  },
};
