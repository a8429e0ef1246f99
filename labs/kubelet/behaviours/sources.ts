import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { frozen } from "@/labs/world/testing/given";
import type { Builder, Modules } from "./student";

type Update = ReturnType<InstanceType<Modules["pod_sources"]["PodConfig"]>["set"]>[number];

const pod = (name: string, more: Partial<Pod> = {}): Pod => ({
  ...more,
  metadata: { name, namespace: "default", uid: `uid-${name}`, ...more.metadata },
  spec: { containers: [{ name: "app", image: "web:1" }], ...more.spec },
});

export const inWords = (updates: readonly Update[]) =>
  updates.map(({ op, pod: { metadata } }) => `${op} ${metadata?.name}`).sort();

const fingerprint = ({ metadata, status }: Pod) =>
  JSON.stringify([metadata?.uid, metadata?.labels, status?.phase]);

export function sourceTests(lab: Builder): void {
  lab.test(
    "sources.changes",
    {
      en: "PodConfig.set detects added, removed and changed pods",
      zh: "PodConfig.set 能识别新增、移除和变更的 Pod",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      const newer = pod("a", { spec: { containers: [{ name: "app", image: "web:2" }] } });
      t.expect(
        {
          "a and b": inWords(config.set("api", frozen([pod("a"), pod("b")]))),
          "the same list again": inWords(config.set("api", [pod("a"), pod("b")])),
          "a has a new image, b is gone, c is new": inWords(config.set("api", [newer, pod("c")])),
        },
        {
          en: "The API server sends three lists in a row. PodConfig.set should return only the differences from the previous list",
          zh: "API Server 连续发来三份列表。PodConfig.set 应只返回与上一份列表的差异",
        },
      ).toEqual({
        "a and b": ["ADD a", "ADD b"],
        "the same list again": [],
        "a has a new image, b is gone, c is new": ["ADD c", "REMOVE b", "UPDATE a"],
      });
    },
  );

  lab.test(
    "sources.ends",
    {
      en: "A graceful deletion produces DELETE, and a status change produces RECONCILE",
      zh: "优雅删除产生 DELETE，status 变化产生 RECONCILE",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      config.set("api", [pod("a"), pod("b")]);
      const deleted = pod("a", { metadata: { deletionTimestamp: timestamp(0) } });
      const reported = pod("b", { status: { phase: "Running" } });
      t.expect(inWords(config.set("api", [deleted, reported])), {
        en: 'The pod "a" now has a deletionTimestamp, and only the status of "b" has changed. PodConfig.set returned the wrong updates',
        zh: "Pod a 新增了 deletionTimestamp，Pod b 只有 status 变了。PodConfig.set 返回的变更不正确",
      }).toEqual(["DELETE a", "RECONCILE b"]);
    },
  );

  lab.test(
    "sources.apart",
    {
      en: "An empty list from one source does not affect the pods of another",
      zh: "一个来源清空，不影响另一个来源的 Pod",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      config.set("api", [pod("a")]);
      const files = inWords(config.set("file", [pod("etcd")]));
      const empty = inWords(config.set("file", []));
      t.expect(
        { files, empty, left: config.pods().map(({ metadata }) => metadata?.name) },
        {
          en: 'The API server has the pod "a". The file source sends the manifest "etcd" (shown as "files"), and then an empty list ("empty"). Only the static pod should be added and removed, so "a" should remain ("left"). A static pod\'s name ends with the node\'s name',
          zh: "API Server 上有 Pod a。文件来源先发来清单 etcd（files），再发来空列表（empty）。应只增删这个静态 Pod，a 保持不变（left）。静态 Pod 的名称以节点名结尾",
        },
      ).toEqual({ files: ["ADD etcd-node-1"], empty: ["REMOVE etcd-node-1"], left: ["a"] });
    },
  );

  lab.test(
    "sources.mirror",
    {
      en: "A mirror pod is not run",
      zh: "镜像 Pod（mirror pod）只供查看，不运行",
    },
    (t) => {
      const { PodConfig } = t.student.pod_sources;
      const config = new PodConfig("node-1");
      config.set("file", [pod("etcd")]);
      const [etcd] = config.pods();
      const mirror = t.student.static_pods.mirrorOf(etcd!);
      const updates = config.set("api", [
        { ...mirror, metadata: { ...mirror.metadata, uid: "m" } },
      ]);
      t.expect(
        { updates: inWords(updates), "to run": config.pods().map(({ metadata }) => metadata?.uid) },
        {
          en: 'The API server sends the mirror pod of the static pod "etcd". PodConfig.set should ignore it, and only the static pod should run',
          zh: "API Server 发来静态 Pod etcd 的镜像 Pod。PodConfig.set 应忽略它，只运行静态 Pod 本身",
        },
      ).toEqual({ updates: [], "to run": [etcd?.metadata?.uid] });
    },
  );

  lab.test(
    "sources.history",
    {
      en: "Each list is compared with the previous one",
      zh: "每份列表都与上一份比较",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      const labeled = { labels: { tier: "web" } };
      const deleted = { ...labeled, deletionTimestamp: timestamp(0) };
      const a = (metadata: Pod["metadata"], phase?: "Pending" | "Running") => [
        pod("a", { metadata, ...(phase && { status: { phase } }) }),
      ];

      for (const [en, zh, list, expected] of [
        ["a is new", "新增 a", a({}), ["ADD a"]],
        ["a gets a label and a status", "a 有了标签和状态", a(labeled, "Pending"), ["UPDATE a"]],
        [
          "a changes only its resourceVersion",
          "a 只有 resourceVersion 变了",
          a({ ...labeled, resourceVersion: "2" }, "Pending"),
          [],
        ],
        [
          "a gets a deletionTimestamp",
          "a 有了 deletionTimestamp",
          a(deleted, "Pending"),
          ["DELETE a"],
        ],
        [
          "a, which is being deleted, changes its status",
          "正在删除的 a 状态变了",
          a(deleted, "Running"),
          ["RECONCILE a"],
        ],
        [
          "a, which is being deleted, is unchanged",
          "正在删除的 a 没有变化",
          a(deleted, "Running"),
          [],
        ],
        [
          "a, which is being deleted, gets a shorter grace period",
          "正在删除的 a 宽限期缩短了",
          a({ ...deleted, deletionGracePeriodSeconds: 1 }, "Running"),
          ["DELETE a"],
        ],
        [
          "a is replaced by a pod with the same name and another uid, and b is new",
          "a 被同名但 uid 不同的 Pod 取代，并新增 b",
          [...a({ uid: "2" }), pod("b")],
          ["ADD a", "ADD b", "REMOVE a"],
        ],
        ["both pods are gone", "两个 Pod 都没了", [], ["REMOVE a", "REMOVE b"]],
        ["the list is empty again", "列表仍然为空", [], []],
        ["b is back", "b 又出现了", [pod("b")], ["ADD b"]],
      ] as const) {
        const sent = JSON.stringify(list);
        const updates = config.set("api", frozen(list));
        t.expect(inWords(updates), {
          en: `In the API server's next list, ${en}. PodConfig.set returned the wrong updates`,
          zh: `API Server 的下一份列表里，${zh}。PodConfig.set 返回的变更不正确`,
        }).toEqual([...expected]);
        const latest = JSON.parse(sent) as Pod[];
        for (const { op, pod: updated } of updates) {
          if (op !== "REMOVE") {
            t.expect(latest, {
              en: `Each ${op} update should carry the pod from the new list`,
              zh: `${op} 变更中的 Pod 应来自新列表`,
            }).toContain(updated);
          }
        }
        t.expect(config.pods().map(fingerprint).sort(), {
          en: `In the API server's next list, ${en}. pods() should have the uids, labels and phases of that list`,
          zh: `API Server 的下一份列表里，${zh}。pods() 里的 uid、标签和 phase 应当与这份列表一致`,
        }).toEqual(latest.map(fingerprint).sort());
      }
    },
  );

  lab.test(
    "sources.static",
    {
      en: "Manifests from files and URLs become static pods, tracked separately for each source",
      zh: "来自文件和 URL 的清单会成为静态 Pod，并按来源分别记录",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      const manifest = (name: string): Pod => ({ metadata: { name }, spec: { containers: [] } });
      for (const [source, name] of [
        ["file", "etcd"],
        ["http", "proxy"],
      ] as const) {
        const expected = t.student.static_pods.asStaticPod(manifest(name), source, "node-1");
        t.expect(config.set(source, [manifest(name)]), {
          en: `The source ${source} sends a new manifest without a uid. PodConfig.set should return an ADD with the pod from asStaticPod`,
          zh: `来源 ${source} 发来一份没有 uid 的新清单。PodConfig.set 应返回 ADD，其中的 Pod 由 asStaticPod 生成`,
        }).toEqual([{ op: "ADD", pod: expected }]);
        t.expect(inWords(config.set(source, [manifest(name)])), {
          en: `The source ${source} sends the same manifest again. PodConfig.set should return no updates`,
          zh: `来源 ${source} 再次发来同一份清单，PodConfig.set 不应返回任何变更`,
        }).toEqual([]);
        t.expect(config.get(expected.metadata?.uid ?? ""), {
          en: `PodConfig.get should find the static pod from the source ${source} by its uid`,
          zh: `PodConfig.get 应当能按 uid 找到来源 ${source} 的静态 Pod`,
        }).toEqual(expected);
      }
      const mirror = pod("etcd-node-1", {
        metadata: { annotations: { "kubernetes.io/config.mirror": "1" } },
      });
      const updates = [...config.set("api", [mirror, pod("a")]), ...config.set("api", [pod("a")])];
      t.expect(
        {
          updates: inWords(updates),
          pods: config
            .pods()
            .map(({ metadata }) => metadata?.name)
            .sort(),
        },
        {
          en: 'The node has two static pods. The API server sends a mirror pod and the pod "a", and then only "a". The mirror pod should cause no update, and both static pods should remain',
          zh: "节点上有两个静态 Pod。API Server 先发来一个镜像 Pod 和 Pod a，再只发来 a。镜像 Pod 不应产生任何变更，两个静态 Pod 都应保留",
        },
      ).toEqual({ updates: ["ADD a"], pods: ["a", "etcd-node-1", "proxy-node-1"] });
    },
  );
}
