import type { Compare, RequestOp, TxnRequest } from "@reconcile/api";
import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { del, put, range } from "./behaviours/operations";
import { Reader } from "./behaviours/reader";
import { all, Scene, storeScene, txnScene, watchScene } from "./behaviours/scene";
import type { Builder, Modules } from "./behaviours/student";
import { kvText, refused } from "./behaviours/words";
import * as reference from "./solution";

/** Puts and deletes one key at the given revisions, and then reads it at each revision. */
function readHistory({ key_index }: Modules, puts: number[], deletions: number[]): unknown[] {
  const index = new key_index.KeyIndex();
  const revisions = Array.from({ length: 16 }, (_, i) => i + 1);
  const deleted: boolean[] = [];
  for (const main of revisions) {
    if (puts.includes(main)) index.put({ main, sub: main % 3 });
    if (deletions.includes(main)) deleted.push(index.tombstone({ main, sub: 0 }));
  }
  const states = revisions.map((atRev) => {
    const state = index.get(atRev);
    return state && [state.modified.main, state.modified.sub, state.created.main, state.version];
  });
  return [deleted, states];
}

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "put",
    { en: "Puts of other keys get the right numbers", zh: "写入其他 key 时，各个编号同样正确" },
    (student, t) => {
      const scene = storeScene({ ...t, student });
      scene.puts("pod=7 node=8 pod=9 pod=10 svc=11");
      const { header, prevKv } = scene.store.put({
        key: "node",
        value: "",
        lease: 31,
        prevKv: true,
      });
      const states = ["pod", "node", "svc", "job"].map((key) => scene.kvs({ key }));
      return [header.revision, kvText(prevKv), states];
    },
  );

  compared(
    "past",
    { en: "The index finds the past states of another key", zh: "索引能查到另一个 key 过去的状态" },
    (student) => readHistory(student, [3, 6, 7, 11, 14], []),
  );

  compared(
    "generations",
    { en: "The index tells several generations apart", zh: "索引能区分多个 generation" },
    (student) => readHistory(student, [2, 5, 6, 10, 11, 15], [3, 8, 9, 13]),
  );

  compared(
    { stage: "ranges", name: "index" },
    { en: "contains handles other keys and ranges", zh: "contains 能处理其他 key 和范围" },
    ({ key_range }) =>
      [
        { key: "pod" },
        { key: "pod/", rangeEnd: "pod0" },
        { key: "node", rangeEnd: "pod/x" },
        { key: "pod/y", rangeEnd: "\0" },
      ].map((keys) =>
        ["job", "node", "pod", "pod/x", "pod/y", "svc"].filter((key) =>
          key_range.contains(keys, key),
        ),
      ),
  );

  compared(
    "store",
    { en: "The store keeps the history of other keys", zh: "store 能保存其他 key 的历史" },
    (student, t) => {
      const scene = storeScene({ ...t, student });
      scene.puts("pod/y=7 node=8 pod/x=9 pod/y=10 svc=11");
      const { deleted, header } = scene.del("pod/", "pod0");
      scene.put("pod/y", "12", 31);
      const { prevKv } = scene.store.put({ key: "node", value: "13", prevKv: true });
      const { kvs, more, count } = scene.store.range({ ...all, revision: 6, limit: 3 });
      return [
        [deleted, header.revision, kvText(prevKv), kvs.map(kvText), more, count],
        [0, 4, 7, 10].map((revision) => scene.kvs({ ...all, revision })),
      ];
    },
  );

  compared(
    "compaction",
    {
      en: "Compaction frees the right revisions of another history",
      zh: "换一段历史，压缩同样只清除不再需要的 revision",
    },
    (student, t) => {
      const scene = storeScene({ ...t, student });
      scene.puts("job=5 pod=6 svc=7 pod=8");
      scene.del("job");
      scene.puts("svc=9 pod=10 node=11");
      scene.compact(7);
      const { backend, index } = scene.store;
      return [
        backend.since(0).map(({ revision, kv }) => `${revision.main}: ${kv.key}`),
        [...index.ascend()].map(([key]) => key),
        [6, 7, 0].map((revision) => scene.kvs({ ...all, revision })),
        [7, 10, 9].map((revision) => refused(() => scene.compact(revision))),
      ];
    },
  );

  compared(
    { stage: "swap", name: "txn" },
    { en: "Transactions compare and change other keys", zh: "事务能比较和修改其他 key" },
    (student, t) => {
      const scene = txnScene({ ...t, student });
      scene.puts("job=p pod=q svc=r pod=s");
      const comparisons: Compare[] = [
        { key: "pod", target: "mod", result: "=", modRevision: 5 },
        { key: "pod", target: "create", result: ">", createRevision: 3 },
        { key: "job", rangeEnd: "svc", target: "value", result: "<", value: "t" },
        { key: "node", target: "version", result: "=", version: 0 },
        { key: "node", target: "value", result: "!=", value: "p" },
      ];
      const results = comparisons.map((comparison, i) => {
        const { succeeded, header, responses } = scene.store.txn({
          compare: [comparison],
          success: [put(`won/${i}`, "u"), del("svc")],
          failure: [range("pod")],
        });
        return [succeeded, header.revision, responses.flatMap((one) => Object.keys(one))];
      });
      return [results, scene.kvs(all)];
    },
  );

  compared(
    { stage: "txn", name: "atomic" },
    { en: "Other transactions that throw change nothing", zh: "其他抛出错误的事务同样不留下改动" },
    (student, t) => {
      const scene = txnScene({ ...t, student });
      scene.puts("job=p pod=q svc=r pod=s job=t");
      scene.compact(5);
      const errors = [4, 7, 5].map((revision) => {
        const read = { requestRange: { key: "pod", revision } };
        const success = [del("svc"), put(`at/${revision}`, "u"), read];
        return refused(() => scene.store.txn({ success }));
      });
      return [errors, scene.revision(), scene.kvs(all)];
    },
  );

  hiddenCase(
    lab,
    "limits",
    { en: "Other invalid transactions are rejected", zh: "其他不合法的事务同样被拒绝" },
    (t, same) => {
      const { store } = txnScene(t);
      const deletes = (length: number): RequestOp[] => Array.from({ length }, () => del("job"));
      const cases: [TxnRequest, string][] = [
        [{ success: deletes(131) }, "ErrTooManyOps"],
        [{ success: deletes(2), failure: deletes(127) }, "no error"],
        [{ failure: [put("pod", "5"), put("svc", "6"), del("")] }, "ErrEmptyKey"],
        [{ failure: [put("svc", "5"), put("pod", "6"), put("svc", "7")] }, "ErrDuplicateKey"],
        [{ success: [put("node", "5"), del("job", "pod")] }, "ErrDuplicateKey"],
        [{ success: [put("pod", "5"), del("job", "pod")] }, "no error"],
      ];
      for (const [request, error] of cases) {
        same(
          refused(() => store.txn(request)),
          error,
        );
      }
    },
  );

  hiddenCase(
    lab,
    "live",
    {
      en: "A watch on other keys gets their new events",
      zh: "watch 其他 key 时，能收到它们的新事件",
    },
    async (t, same) => {
      const scene = watchScene(t);
      scene.puts("pod/x=5 pod/y=6");
      const pods = { key: "pod/", rangeEnd: "pod0" };
      const reader = new Reader(scene, { ...pods, startRevision: 5, prevKv: true });
      scene.puts("pod/x=7 svc=8 pod/y=9");
      scene.del("pod/", "pod0");
      await scene.sim.advance(0);
      same(reader.texts, ["6: PUT pod/y=9", "7: DELETE pod/x, 7: DELETE pod/y"]);
      same(reader.eventsWithBefore[0], "6: PUT pod/y=9 (was 6)");
    },
  );

  hiddenCase(
    lab,
    "watch",
    {
      en: "A watch on other keys gets its past and new events",
      zh: "watch 其他 key 时，历史事件和新事件都能收到",
    },
    async (t, same) => {
      const scene = watchScene(t);
      scene.puts("pod/x=5 svc=6 pod/y=7 pod/x=8");
      const reader = new Reader(scene, {
        key: "pod/",
        rangeEnd: "pod0",
        startRevision: 4,
        prevKv: true,
      });
      await reader.settle();
      scene.put("svc", "9");
      scene.del("pod/y");
      await reader.settle();
      same(reader.eventsWithBefore, [
        "4: PUT pod/y=7",
        "5: PUT pod/x=8 (was 5)",
        "7: DELETE pod/y (was 7)",
      ]);
    },
  );

  hiddenCase(
    lab,
    "slow",
    {
      en: "Other watches catch up, or end at another compaction",
      zh: "其他 watch 同样能追上进度，或因压缩而结束",
    },
    async (t, same) => {
      const scene = watchScene(t);
      const slow = new Reader(scene, { key: "pod" }, { name: "slow", paused: true });
      await scene.sim.advance(0);
      const revisions = Array.from({ length: 133 }, (_, i) => i + 2);
      for (const revision of revisions) scene.store.put({ key: "pod", value: `v${revision}` });
      slow.resume();
      await slow.settle();
      slow.cancel();
      scene.compact(97);
      const late = new Reader(scene, { key: "pod", startRevision: 96 }, { name: "late" });
      await late.settle();
      scene.put("pod", "unseen");
      same(
        slow.events,
        revisions.map((revision) => `${revision}: PUT pod=v${revision}`),
      );
      same(
        [late.texts, late.ended, late.tooLate, slow.tooLate],
        [["canceled, compacted at 97"], true, [], []],
      );
    },
  );

  hiddenCase(
    lab,
    "lease",
    { en: "Leases with other lifetimes expire on time", zh: "其他时长的租约同样按时到期" },
    async (t, same) => {
      const scene = new Scene(t, (config) => new t.student.lease.LeaseStore(config));
      scene.put("job", "5", scene.store.grant(2_300, 41));
      scene.put("pod", "6", scene.store.grant(3_700, 17));
      await scene.sim.advance(2_200);
      same(scene.store.leases(), [17, 41]);
      scene.store.keepAliveOnce(17);
      await scene.sim.advance(3_600);
      same(scene.values(all), ["pod=6"]);
      await scene.sim.advance(700);
      same([scene.values(all), scene.store.leases()], [[], []]);
    },
  );
}
