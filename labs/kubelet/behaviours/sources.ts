import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Builder, Modules } from "./student";

type Update = ReturnType<InstanceType<Modules["pod_sources"]["PodConfig"]>["set"]>[number];

const pod = (name: string, more: Partial<Pod> = {}): Pod => ({
  ...more,
  metadata: { name, namespace: "default", uid: `uid-${name}`, ...more.metadata },
  spec: { containers: [{ name: "app", image: "web:1" }], ...more.spec },
});

const inWords = (updates: readonly Update[]) =>
  updates.map(({ op, pod: { metadata } }) => `${op} ${metadata?.name}`).sort();

const fingerprint = ({ metadata, status }: Pod) =>
  JSON.stringify([metadata?.uid, metadata?.labels, status?.phase]);

export function sourceTests(lab: Builder): void {
  lab.test(
    "sources.changes",
    {
      en: "Comparing whole lists shows what is new, gone or different",
      zh: "从完整的列表里看出哪些是新的、没了的、变了的",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      const newer = pod("a", { spec: { containers: [{ name: "app", image: "web:2" }] } });
      t.expect(
        {
          "a and b": inWords(config.set("api", [pod("a"), pod("b")])),
          "the same again": inWords(config.set("api", [pod("a"), pod("b")])),
          "a with another image, and c": inWords(config.set("api", [newer, pod("c")])),
        },
        {
          en: 'What PodConfig.set returns when the API server has first the pods "a" and "b", then the same ones, then a changed "a" and a new "c"',
          zh: "API Server 先有 a、b，接着不变，再变成新的 a 和 c。PodConfig.set 每次的返回值",
        },
      ).toEqual({
        "a and b": ["ADD a", "ADD b"],
        "the same again": [],
        "a with another image, and c": ["ADD c", "REMOVE b", "UPDATE a"],
      });
    },
  );

  lab.test(
    "sources.ends",
    {
      en: "A pod that is being deleted is not gone yet, and a new status is not a new wish",
      zh: "区分“要删除”与“已消失”，区分状态与期望",
    },
    (t) => {
      const config = new t.student.pod_sources.PodConfig("node-1");
      config.set("api", [pod("a"), pod("b")]);
      const deleted = pod("a", { metadata: { deletionTimestamp: timestamp(0) } });
      const reported = pod("b", { status: { phase: "Running" } });
      t.expect(inWords(config.set("api", [deleted, reported])), {
        en: 'The pod "a" now has a deletionTimestamp, "b" only another status. What PodConfig.set returns',
        zh: "a 有了 deletionTimestamp，b 只是状态变了。PodConfig.set 的返回值",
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
          en: 'The API server has the pod "a". A manifest etcd appears in the node\'s folder (files), then the folder is empty again (empty). What PodConfig.set returns each time, and the pods that are left. The name of a static pod ends with that of the node',
          zh: "API Server 有 a。节点的目录里放入清单 etcd（files），随后目录清空（empty）。PodConfig.set 每次的返回值，以及剩下的 Pod（left）。静态 Pod 的名称以节点名结尾",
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
          en: "The API server now has the mirror of the static pod etcd. What PodConfig.set returns, and the uids of the pods to run",
          zh: "API Server 上出现了静态 Pod etcd 的镜像 Pod。PodConfig.set 的返回值，以及要运行的 Pod 的 uid",
        },
      ).toEqual({ updates: [], "to run": [etcd?.metadata?.uid] });
    },
  );

  lab.test(
    "sources.history",
    {
      en: "Each list is compared with the one right before it",
      zh: "每份列表都与紧挨着的上一份比较",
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
        const updates = config.set("api", list);
        t.expect(inWords(updates), {
          en: `In the API server's next list, ${en}. What PodConfig.set returns`,
          zh: `API Server 的下一份列表里，${zh}。PodConfig.set 的返回值`,
        }).toEqual([...expected]);
        const latest = JSON.parse(sent) as Pod[];
        for (const { op, pod: updated } of updates)
          if (op !== "REMOVE")
            t.expect(latest, {
              en: `The pod in a ${op} update should be one from the new list`,
              zh: `${op} 里的 Pod 应当来自新的列表`,
            }).toContain(updated);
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
      en: "Manifests from files and from URLs are static pods, each of its own source",
      zh: "来自文件和 URL 的清单都是静态 Pod，各属各的来源",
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
          en: `What PodConfig.set returns for a new manifest without a uid from the source ${source}`,
          zh: `来源 ${source} 给出一份没有 uid 的新清单时，PodConfig.set 的返回值`,
        }).toEqual([{ op: "ADD", pod: expected }]);
        t.expect(inWords(config.set(source, [manifest(name)])), {
          en: `What PodConfig.set returns when the source ${source} sends the same manifest again`,
          zh: `来源 ${source} 再次给出同一份清单时，PodConfig.set 的返回值`,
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
          en: "With two static pods on the node, the API server sends a mirror pod and the pod a, and then only a. All updates, and the pods to run",
          zh: "节点上已有两个静态 Pod。API Server 先给出一个镜像 Pod 和 a，然后只给出 a。所有的变化，以及要运行的 Pod",
        },
      ).toEqual({ updates: ["ADD a"], pods: ["a", "etcd-node-1", "proxy-node-1"] });
    },
  );
}
