import { compaction } from "@/labs/mvcc-store/public/predictions";
import { TxnStore } from "@/labs/mvcc-store/solution/txn";
import { ManualClock } from "@/lib/sim/manual-clock";

/** Bob compares the key's version, after the key has been deleted and created again. */
export function compareVersion(): string[] {
  const store = new TxnStore({ clock: new ManualClock() });
  const key = "web";
  const version = () => store.range({ key }).kvs[0]?.version ?? 0;
  store.put({ key, value: "old" });
  const read = version();
  const lines = [`Bob    get web     version ${read}`];
  store.deleteRange({ key });
  lines.push("Alice  delete web");
  store.put({ key, value: "new" });
  lines.push(`Alice  put web     version ${version()}`);
  const { succeeded } = store.txn({
    compare: [{ key, target: "version", result: "=", version: read }],
    success: [{ requestPut: { key, value: "old, edited" } }],
  });
  return [...lines, `Bob    put web if version = ${read}: ${succeeded ? "written" : "refused"}`];
}

export async function compactAtFive(): Promise<string[]> {
  const { revision, before, after } = await compaction.outcome({ revision: 5 });
  return [
    before.join(" | "),
    `compact(${revision})`,
    after.join(" | "),
    `records: ${after.length}`,
  ];
}
