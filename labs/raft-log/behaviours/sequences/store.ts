import type { Json, KeyValueOperation } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import type { Context } from "../student";

const rules = {
  values: {
    en: "get returns the key's value, which is an empty string if it was never written. put and append return an empty string.",
    zh: "get 返回 key 的值，从未写过的 key 是空字符串。put 和 append 返回空字符串。",
  },
  once: {
    en: "An operation whose sequence is not greater than the client's last one is skipped. A retry of the last one returns the same result as before.",
    zh: "sequence 不大于该客户端上一个序号的操作应被跳过。重试最近的那个操作，应返回与上次相同的结果。",
  },
  restores: {
    en: "A snapshot is a copy of the whole state, including which operations have been executed, and restore replaces the whole state with it.",
    zh: "快照是完整状态的副本，包括哪些操作已经执行过；restore 用它替换全部状态。",
  },
};

const names = ["", "b", "c", "a", "a1", "a:1", "10"];

interface State {
  readonly values: Map<string, string>;
  readonly clients: Map<
    string,
    { readonly sequence: number; readonly result: string; readonly reread: string }
  >;
}

const copyOf = ({ values, clients }: State): State => ({
  values: new Map(values),
  clients: new Map(clients),
});

/** Runs operations and retries of clients with unusual names, and takes snapshots between them. */
export function storeSequences(
  t: Context,
  plan: SequencePlan,
  withSnapshots: boolean,
): Promise<void> {
  return sequences(t, plan, (run) => {
    let store = new t.student.kv.KeyValue();
    let state: State = { values: new Map(), clients: new Map() };
    let saved: { data: Json; state: State } | undefined;
    let index = 0;
    let isRestored = false;
    const [keys, clients] = [0, 1].map(() => run.list(2, 3, () => run.random.pick(names))) as [
      string[],
      string[],
    ];

    const apply = (client: string, sequence: number, operation: KeyValueOperation) => {
      const call = ["apply", { client, sequence, ...operation }] as const;
      const actual = store.apply({
        index: ++index,
        term: 1,
        command: { client, sequence, operation },
      });

      const last = state.clients.get(client);
      const value = state.values.get(operation.key) ?? "";
      const isSkipped = last !== undefined && sequence <= last.sequence;
      const result = isSkipped ? last.result : operation.op === "get" ? value : "";

      // A repeated get may read the value again. A store that does so needs no saved results, or
      // may save the new one.
      const isReread =
        isSkipped && (actual === (operation.op === "get" ? value : "") || actual === last.reread);
      const isAwaited = last === undefined || sequence >= last.sequence;
      if (isSkipped && operation.op === "get")
        state.clients.set(client, { ...last, reread: value });
      if (isAwaited && !isReread) {
        run.check(
          isRestored ? rules.restores : isSkipped ? rules.once : rules.values,
          call,
          actual,
          result,
        );
      }

      if (!isSkipped) {
        state.clients.set(client, { sequence, result, reread: result });
        if (operation.op !== "get")
          state.values.set(operation.key, (operation.op === "put" ? "" : value) + operation.value);
      }
      return isSkipped;
    };

    if (withSnapshots && run.cycle(true, false, false)) {
      run.note("snapshot()");
      saved = { data: store.snapshot(), state: copyOf(state) };
    }
    while (run.next()) {
      if (withSnapshots && run.chance(0.3)) {
        if (saved === undefined || run.chance(0.4)) {
          run.note("snapshot()");
          saved = { data: store.snapshot(), state: copyOf(state) };
          continue;
        }
        const isNew = run.chance(0.5);
        const isFromDisk = run.chance(0.5);
        run.note(
          `${isNew ? "new KeyValue()." : ""}restore(${isFromDisk ? "JSON.parse(JSON.stringify(snapshot))" : "snapshot"})`,
        );
        if (isNew) store = new t.student.kv.KeyValue();
        store.restore(isFromDisk ? (JSON.parse(JSON.stringify(saved.data)) as Json) : saved.data);
        [state, isRestored] = [copyOf(saved.state), true];
        continue;
      }

      const client = run.random.pick(clients);
      const key = run.random.pick(keys);
      const last = state.clients.get(client)?.sequence;
      const sequence =
        last === undefined
          ? run.pick(0, 1, 8)
          : Math.max(0, last + run.pick(-2, -1, 0, 0, 1, 1, 1, 3));
      const op = run.pick("get", "put", "append", "append");
      const operation: KeyValueOperation =
        op === "get" ? { op, key } : { op, key, value: run.pick("", "0", "1", " x,", "$&") };

      run.note(["apply", { client, sequence, ...operation }]);
      const isSkipped = apply(client, sequence, operation);

      // Another client reads the key, so that a wrong write is reported at its own step.
      const read = store.apply({
        index: ++index,
        term: 1,
        command: { client: "reader", sequence: index, operation: { op: "get", key } },
      });
      run.check(
        isRestored ? rules.restores : isSkipped ? rules.once : rules.values,
        ["get", key],
        read,
        state.values.get(key) ?? "",
      );
    }
  });
}
