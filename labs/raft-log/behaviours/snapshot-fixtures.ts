import type { Json, KeyValueCommand, Snapshot } from "@reconcile/api";
import { entry, type Lone } from "./lone";
import type { Context } from "./student";

/** A snapshot after entry `index`, with `x` as entry `index` put it: made by the student's own store. */
export function snapshotOf(t: Context, index: number, term = 1): Snapshot {
  const store = new t.student.kv.KeyValue();
  for (let i = 1; i <= index; i++) store.apply(entry(i, term));
  return {
    lastIncludedIndex: index,
    lastIncludedTerm: term,
    data: { applied: index, state: store.snapshot() },
  };
}

/** The value of x on the server; applied past its log, so at the end of a test. */
export function valueOfX(lone: Lone): Json {
  const command: KeyValueCommand = {
    client: "reader",
    sequence: 1,
    operation: { op: "get", key: "x" },
  };
  return lone.server.machine.apply({ index: lone.server.lastApplied + 1, term: 9, command });
}
