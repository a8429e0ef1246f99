import { metaNamespaceKeyFunc, type IndexFunc, type Pod } from "@reconcile/api";
import { formatCode } from "@/labs/world/testing/sequence-message";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { checkArrays } from "../checked-store";
import { thrownBy } from "../indexer";
import type { Context } from "../student";

const rules = {
  latest: {
    en: "The store keeps the latest object for each key, which comes from keyFunc.",
    zh: "本地缓存为每个 key 保留最新的对象，key 由 keyFunc 给出。",
  },
  indexed: {
    en: "The indexes always reflect exactly the stored objects.",
    zh: "索引必须始终与本地缓存中的对象完全一致。",
  },
  sorted: { en: "indexKeys returns its keys sorted.", zh: "indexKeys 返回的 key 要排好序。" },
  values: {
    en: "An index has exactly the values of the stored objects. A value with no objects left is removed.",
    zh: "索引里恰好是已存对象的索引值。某个值下不再有对象时，要把它移除。",
  },
  unknown: {
    en: "A lookup throws if the index does not exist.",
    zh: "索引不存在时，查询应抛出异常。",
  },
  taken: {
    en: "addIndexers throws if, and only if, an index name is already taken.",
    zh: "当且仅当索引名已被占用时，addIndexers 才抛出异常。",
  },
};

const keys = ["web", "web-10", "web-2", "a/web", "a-b/web", "db-10", "db-9", "cache"];
const tags = ["", "x", "1x", "x,1x", "red", "blue"];
/** Index names come from code, not from users, so a solution may look them up in a plain object. */
const indexNames = ["tag", "tag1", "ta", "node"];

const tagsOf = (obj: Pod | undefined) => obj?.metadata!.finalizers ?? [];

/** The expected state consists of copies, because a solution could change the objects that it is given. */
const copyOf = (obj: Pod): Pod => ({ metadata: { ...obj.metadata, finalizers: [...tagsOf(obj)] } });

/** The first index has all of an object's tags as its values, and the others have one. */
const indexFunc =
  (name: string): IndexFunc<Pod> =>
  (obj) =>
    tagsOf(obj).slice(name === "tag" ? 0 : -1);

/** Makes random calls, after each of which the store is compared with a plain map. */
export function storeSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const prefix = run.pick("", "pods:");
    const keyFunc = (obj: Pod) => prefix + metaNamespaceKeyFunc(obj);
    const store = checkArrays(
      t,
      new t.student.indexer.Cache<Pod>(keyFunc, { tag: indexFunc("tag") }),
    );

    run.note({
      en: 'A new store has the index "tag", whose values are all of an object\'s tags (kept in `metadata.finalizers`).',
      zh: "新建的本地缓存带有索引 tag，它的索引值是对象的全部 tags（保存在 `metadata.finalizers` 里）。",
    });
    if (prefix) run.note(`keyFunc = (obj) => "${prefix}" + name`);

    const stored = new Map<string, Pod>();
    const indexes = ["tag"];
    const used = run.list(4, 5, () => run.random.pick(keys));
    let version = 97;

    while (run.next()) {
      version += run.pick(0, 1);
      const chosen = run.random.pick(used);
      const key = prefix + chosen;
      const oldTags = tagsOf(stored.get(key));
      const obj = tagged(run, chosen, version, oldTags);

      const call = run.pick("add", "add", "update", "update", "update", "delete", "other", "other");
      const other = call === "other" && run.pick("tombstone", "replace", "addIndexers");
      if (other === "tombstone") {
        const last = run.pick(obj, undefined);
        run.note(`delete({ key: "${key}", obj: ${last && formatPod(last)} })`);
        store.delete({ key, obj: last });
        stored.delete(key);
      } else if (other === "replace") {
        const list = run.list(0, 4, () =>
          tagged(run, run.pick(chosen, run.random.pick(used)), version),
        );
        run.note(`replace([${list.map(formatPod).join(", ")}], "${version}")`);
        stored.clear();
        for (const one of list) stored.set(keyFunc(one), copyOf(one));
        store.replace(list, String(version));
      } else if (call === "other") {
        const name = run.random.pick(indexNames);
        const isTaken = indexes.includes(name);
        // A conflict must also be found behind a new name.
        const added = isTaken && run.chance(0.5) ? [`new-${run.taken.length}`, name] : [name];
        const what = `addIndexers({ ${added.join(", ")} })`;
        run.note({
          en: `\`${what}\`, which indexes each object by its last tag`,
          zh: `\`${what}\`，按每个对象的最后一个 tag 建索引`,
        });
        const indexers = Object.fromEntries(added.map((one) => [one, indexFunc(one)]));
        run.check(
          rules.taken,
          what,
          thrownBy(() => store.addIndexers(indexers)),
          isTaken ? "an error" : "nothing",
        );
        if (!isTaken) indexes.push(name);
      } else {
        run.note(`${call}(${formatPod(obj)})`);
        if (call === "delete") stored.delete(key);
        else stored.set(key, copyOf(obj));
        store[call](obj);
      }

      const all = [...stored.values()];
      run.check(rules.latest, "list()", showAll(store.list()), showAll(all));
      run.check(
        rules.latest,
        "listKeys()",
        [...store.listKeys()].sort(),
        [...stored.keys()].sort(),
      );
      run.check(rules.latest, ["getByKey", key], show(store.getByKey(key)), show(stored.get(key)));
      run.check(
        rules.latest,
        `get(${formatPod(obj)})`,
        show(store.get(obj)),
        show(stored.get(key)),
      );

      const name = run.chance(0.5) ? "tag" : run.random.pick(indexes);
      const valuesOf = indexFunc(name);
      const values = [...new Set(all.flatMap((one) => valuesOf(one)))].sort();
      run.check(
        rules.values,
        ["listIndexFuncValues", name],
        [...store.listIndexFuncValues(name)].sort(),
        values,
      );

      const value = oldTags.find((tag) => !tagsOf(obj).includes(tag)) ?? run.random.pick(tags);
      const found = all.filter((one) => valuesOf(one).includes(value));
      run.check(
        rules.indexed,
        ["byIndex", name, value],
        showAll(store.byIndex(name, value)),
        showAll(found),
      );

      const foundKeys = found.map(keyFunc).sort();
      const returned = store.indexKeys(name, value);
      run.check(rules.indexed, ["indexKeys", name, value], [...returned].sort(), foundKeys);
      run.check(rules.sorted, ["indexKeys", name, value], returned, foundKeys);

      const own = valuesOf(obj);
      const alike = all.filter((one) => valuesOf(one).some((shared) => own.includes(shared)));
      run.check(
        rules.indexed,
        `index("${name}", ${formatPod(obj)})`,
        showAll(store.index(name, obj)),
        showAll(alike),
      );

      const missing = run.random.pick(indexNames);
      if (indexes.includes(missing)) continue;
      const lookup = run.pick("byIndex", "indexKeys", "index");
      const find = () =>
        lookup === "index" ? store.index(missing, obj) : store[lookup](missing, value);
      run.check(rules.unknown, `${lookup}("${missing}", …)`, thrownBy(find), "an error");
    }
  });
}

/** New tags often resemble the old ones: they are as many, or have the same text when joined. */
function someTags(run: Sequence, old: readonly string[]): string[] {
  if (new Set(old).size < 2 || run.chance(0.25))
    return Array.from({ length: run.pick(0, 1, 2, 2, 3) }, () => run.random.pick(tags));
  return run.chance(0.25)
    ? [old.join()]
    : old.map(() => run.random.pick(run.chance(0.85) ? old : tags));
}

/** An object whose tags are in `finalizers`. Its `uid` holds the text that messages show for it. */
function tagged(run: Sequence, key: string, version: number, oldTags: readonly string[] = []): Pod {
  const [name, namespace] = key.split("/").reverse();
  const finalizers = someTags(run, oldTags);
  const quoted = finalizers.map((tag) => `'${tag}'`);
  const uid = `${key} at version ${version} with tags [${quoted.join(", ")}]`;
  return { metadata: { name, namespace, resourceVersion: String(version), finalizers, uid } };
}

/** Formats an object as an argument of a listed call. */
function formatPod(obj: Pod): string {
  const version = obj.metadata!.resourceVersion;
  return formatCode({ name: metaNamespaceKeyFunc(obj), version, tags: tagsOf(obj) });
}

const show = (obj: Pod | undefined) => obj?.metadata?.uid ?? String(obj);
const showAll = (objects: readonly Pod[]) => objects.map(show).sort();
