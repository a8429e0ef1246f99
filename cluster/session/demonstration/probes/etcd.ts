import type * as SortedMap from "@/labs/mvcc-store/solution/sorted_map";
import type * as KeyIndex from "@/labs/mvcc-store/solution/key_index";
import type * as Store from "@/labs/mvcc-store/solution/store";
import type * as WriteTxn from "@/labs/mvcc-store/solution/write_txn";
import { configMaps, leases } from "../objects";
import { code, type Probes } from "../probe";
import { watchInstances, watchResults } from "../watch";

const isConfigMap = (key: string): boolean => key.includes("/configmaps/default/");

const nameKey = (key: string): string => code(key.split("/").at(-1));

export const etcd: Probes = {
  "zk-recipes": { objects: [leases] },
  "mvcc-store/write_txn.ts": {
    objects: [configMaps],
    attach(file: typeof WriteTxn, { report }) {
      watchInstances(file, "WriteTxn", (txn) =>
        watchResults(txn, "put", (_, [{ key }]) => {
          if (!isConfigMap(key)) return;
          const { version, createRevision, modRevision } = txn.events.at(-1)!.kv;
          report({
            call: "put",
            en: `Wrote version ${version} of ${nameKey(key)}, with \`createRevision\` ${createRevision} and \`modRevision\` ${modRevision}.`,
            zh: `写入了 ${nameKey(key)} 的第 ${version} 个版本，\`createRevision\` 是 ${createRevision}，\`modRevision\` 是 ${modRevision}。`,
          });
        }),
      );
    },
  },
  "mvcc-store/store.ts": {
    objects: [configMaps],
    attach(file: typeof Store, { report }) {
      watchInstances(file, "Store", (store) => {
        watchResults(store, "range", ({ header }, [{ key, revision }]) => {
          if (!revision || !isConfigMap(key)) return;
          report({
            call: "range",
            en: `Read the ConfigMaps as of revision ${revision}, while the store was at ${header.revision}.`,
            zh: `读取了 revision ${revision} 时的 ConfigMap，此时 store 已经到了 ${header.revision}。`,
          });
        });
        watchResults(store, "compact", (_, [revision]) =>
          report({
            call: "compact",
            en: `Compacted the history before revision ${revision}.`,
            zh: `压缩了 revision ${revision} 之前的历史。`,
          }),
        );
      });
    },
  },
  "mvcc-store/key_index.ts": {
    objects: [configMaps],
    attach(file: typeof KeyIndex, { report, loadFile }) {
      // An index doesn't know its key, but the store's map does.
      watchInstances(loadFile("sorted_map") as typeof SortedMap, "SortedMap", (map) =>
        watchResults(map, "set", (_, [key, index]) => {
          if (!(index instanceof file.KeyIndex) || !isConfigMap(key)) return;
          const name = nameKey(key);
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
