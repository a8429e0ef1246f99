import type { EndpointInfo } from "../starter/service_info";
import { backend, node, Scene } from "./scene";
import type { Builder, Context } from "./student";

export function endpointTests(lab: Builder): void {
  const usable = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.usableEndpoints(endpoints));
  const cluster = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.clusterEndpoints(endpoints, node));
  const local = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.localEndpoints(endpoints));

  lab.test(
    "endpoints.ready",
    { en: "Only ready endpoints get traffic", zh: "只有就绪的端点接收流量" },
    (t) => {
      t.expect(
        usable(t, ["web-1", "node-1"], ["web-2", "node-2", "not ready"], ["web-3", "node-3"]),
        {
          en: "usableEndpoints of web-1 (ready), web-2 (not ready), web-3 (ready)",
          zh: "web-1（就绪）、web-2（未就绪）、web-3（就绪）经过 usableEndpoints",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "endpoints.terminating",
    {
      en: "If no endpoint is ready, those that still serve while they terminate are used",
      zh: "没有就绪的端点时，使用正在终止但仍能服务的端点",
    },
    (t) => {
      t.expect(
        usable(
          t,
          ["web-1", "node-1", "ending"],
          ["web-2", "node-2", "ended"],
          ["web-3", "node-3", "not ready"],
        ),
        {
          en: "usableEndpoints of web-1 (terminating, still serving), web-2 (terminating, no longer serving), web-3 (not ready). During a rolling update this can be all there is for a moment",
          zh: "web-1（正在终止，仍能服务）、web-2（正在终止，已不能服务）、web-3（未就绪）经过 usableEndpoints。滚动更新时，可能有片刻只剩下这些",
        },
      ).toEqual(["web-1"]);
      t.expect(usable(t, ["web-1", "node-1", "ending"], ["web-2", "node-2"]), {
        en: "usableEndpoints of web-1 (terminating, still serving) and web-2 (ready). A pod that is about to go should get no new connections",
        zh: "web-1（正在终止，仍能服务）、web-2（就绪）经过 usableEndpoints。即将消失的 Pod 不应再接收新连接",
      }).toEqual(["web-2"]);
      t.expect(
        usable(
          t,
          ["web-1", "node-1", "not ready", { serving: true }],
          ["web-2", "node-2", "ending"],
          ["web-3", "node-3", "ending"],
        ),
        {
          en: "usableEndpoints of web-1 (serving, but neither ready nor terminating), web-2 and web-3 (both terminating, still serving). The fallback needs both serving and terminating",
          zh: "web-1（serving，但既未就绪也没有在终止）、web-2 和 web-3（正在终止，仍能服务）经过 usableEndpoints。备用的端点必须同时满足 serving 和 terminating",
        },
      ).toEqual(["web-2", "web-3"]);
    },
  );

  lab.test(
    "endpoints.local",
    {
      en: "Local traffic uses the endpoints on this node",
      zh: "只在本节点内转发的流量，使用本节点上的端点",
    },
    (t) => {
      t.expect(local(t, ["web-1", "node-1"], ["web-2", "node-2"], ["web-3", "node-1"]), {
        en: "localEndpoints of web-1 and web-3 on this node, and web-2 on another one",
        zh: "web-1、web-3 在本节点，web-2 在另一个节点，经过 localEndpoints",
      }).toEqual(["web-1", "web-3"]);
      t.expect(local(t, ["web-1", "node-1", "ending"], ["web-2", "node-2"]), {
        en: "localEndpoints of web-1 on this node (terminating, still serving) and web-2 on another one (ready). A ready endpoint elsewhere is no help to local traffic",
        zh: "web-1 在本节点（正在终止，仍能服务），web-2 在另一个节点（就绪），经过 localEndpoints。别的节点上有就绪的端点，对本地流量没有帮助",
      }).toEqual(["web-1"]);
      t.expect(
        local(
          t,
          ["web-1", "node-1", "ending"],
          ["web-2", "node-1"],
          ["web-3", "node-1", "not ready"],
        ),
        {
          en: "localEndpoints of web-1 (terminating, still serving), web-2 (ready) and web-3 (not ready), all on this node",
          zh: "web-1（正在终止，仍能服务）、web-2（就绪）、web-3（未就绪）都在本节点，经过 localEndpoints",
        },
      ).toEqual(["web-2"]);
      t.expect(local(t, ["web-1", "node-1", "ended"], ["web-2", "node-2", "ending"]), {
        en: "localEndpoints of web-1 on this node (no longer serving) and web-2 on another one (terminating, still serving)",
        zh: "web-1 在本节点（已不能服务），web-2 在另一个节点（正在终止，仍能服务），经过 localEndpoints",
      }).toEqual([]);
    },
  );

  const zone = (...zoneHints: string[]) => ({ zoneHints });

  lab.test(
    "endpoints.zone",
    { en: "Traffic stays in the zone if hints say so", zh: "有拓扑提示时，流量留在本可用区" },
    (t) => {
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", zone("zone-a")],
          ["web-2", "node-2", "ready", zone("zone-b")],
          ["web-3", "node-3", "ready", zone("zone-a", "zone-b")],
        ),
        {
          en: "clusterEndpoints on a node in zone-a. Zone hints: web-1 for zone-a, web-2 for zone-b, web-3 for both",
          zh: "节点在 zone-a 时的 clusterEndpoints。可用区提示：web-1 给 zone-a，web-2 给 zone-b，web-3 给两者",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "endpoints.no-hints",
    {
      en: "Hints are ignored if they would leave traffic without an endpoint, or if one is missing",
      zh: "照提示做会没有端点可用，或者有端点缺少提示时，忽略全部提示",
    },
    (t) => {
      t.expect(cluster(t, ["web-1", "node-1", "ready", zone("zone-a")], ["web-2", "node-2"]), {
        en: "clusterEndpoints in zone-a. web-1 has a hint for zone-a, web-2 has none. Hints that are not complete are still being written",
        zh: "节点在 zone-a 时的 clusterEndpoints。web-1 的提示是 zone-a，web-2 没有提示。提示不完整，说明还没有写完",
      }).toEqual(["web-1", "web-2"]);
      t.expect(
        cluster(
          t,
          ["web-1", "node-2", "ready", zone("zone-b")],
          ["web-2", "node-3", "ready", zone("zone-c")],
        ),
        {
          en: "clusterEndpoints in zone-a. The hints name only zone-b and zone-c",
          zh: "节点在 zone-a 时的 clusterEndpoints。提示里只有 zone-b 和 zone-c",
        },
      ).toEqual(["web-1", "web-2"]);
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "not ready", zone("zone-a")],
          ["web-2", "node-2", "ready", zone("zone-b")],
          ["web-3", "node-3", "ending"],
        ),
        {
          en: "clusterEndpoints in zone-a. web-1 (hint zone-a) is not ready, web-2 (hint zone-b) is ready, web-3 (no hint) is terminating. Only the hints of ready endpoints count",
          zh: "节点在 zone-a 时的 clusterEndpoints。web-1（提示 zone-a）未就绪，web-2（提示 zone-b）就绪，web-3（没有提示）正在终止。只看就绪端点的提示",
        },
      ).toEqual(["web-2"]);
    },
  );

  lab.test(
    "endpoints.node",
    {
      en: "A hint for this node counts more than one for its zone",
      zh: "节点提示优先于可用区提示",
    },
    (t) => {
      const both = (name: string, ...zoneHints: string[]) => ({ nodeHints: [name], zoneHints });
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", both("node-1", "zone-a")],
          ["web-2", "node-2", "ready", both("node-2", "zone-a")],
          ["web-3", "node-3", "ready", both("node-3", "zone-b")],
        ),
        {
          en: "clusterEndpoints on node-1 in zone-a. web-1 is hinted to node-1 and zone-a, web-2 to node-2 and zone-a, web-3 to node-3 and zone-b",
          zh: "zone-a 中 node-1 的 clusterEndpoints。web-1 的提示是 node-1 和 zone-a，web-2 是 node-2 和 zone-a，web-3 是 node-3 和 zone-b",
        },
      ).toEqual(["web-1"]);
      t.expect(
        cluster(
          t,
          ["web-2", "node-2", "ready", both("node-2", "zone-a")],
          ["web-3", "node-3", "ready", both("node-3", "zone-b")],
        ),
        {
          en: "The same without web-1: no endpoint is hinted to node-1, so the zone decides",
          zh: "同上，但没有 web-1：没有端点的提示是 node-1，于是由可用区决定",
        },
      ).toEqual(["web-2"]);
    },
  );

  lab.test(
    "endpoints.hint-kinds",
    { en: "Node hints and zone hints are checked separately", zh: "节点提示和可用区提示分别判断" },
    (t) => {
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", { nodeHints: ["node-2"] }],
          ["web-2", "node-2", "ready", { nodeHints: ["node-3", "node-1"] }],
          ["web-3", "node-3", "ready", { nodeHints: ["node-1"] }],
        ),
        {
          en: "clusterEndpoints on node-1, without zone hints. web-1 is hinted to node-2, web-2 to node-3 and node-1, web-3 to node-1. The hints decide, not where a pod runs",
          zh: "node-1 的 clusterEndpoints，没有可用区提示。web-1 的提示是 node-2，web-2 是 node-3 和 node-1，web-3 是 node-1。起作用的是提示，与 Pod 在哪个节点无关",
        },
      ).toEqual(["web-2", "web-3"]);
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", { nodeHints: ["node-1"], ...zone("zone-a") }],
          ["web-2", "node-2", "ready", zone("zone-b", "zone-a")],
          ["web-3", "node-3", "ready", zone("zone-b")],
        ),
        {
          en: "clusterEndpoints on node-1 in zone-a. Only web-1 has a node hint (node-1), so the zone hints decide: web-1 for zone-a, web-2 for zone-b and zone-a, web-3 for zone-b",
          zh: "zone-a 中 node-1 的 clusterEndpoints。只有 web-1 有节点提示（node-1），所以由可用区提示决定：web-1 给 zone-a，web-2 给 zone-b 和 zone-a，web-3 给 zone-b",
        },
      ).toEqual(["web-1", "web-2"]);
    },
  );

  lab.test(
    "endpoints.hint-names",
    { en: "A hint must match the whole name", zh: "提示必须与名称完全一致" },
    (t) => {
      for (const [field, name] of [
        ["nodeHints", node.name],
        ["zoneHints", node.zone],
      ] as const) {
        const [longer, shorter] = [`${name}0`, name.slice(0, -2)];
        t.expect(
          cluster(
            t,
            ["web-1", "node-2", "ready", { [field]: [longer] }],
            ["web-2", "node-2", "ready", { [field]: [name] }],
            ["web-3", "node-2", "ready", { [field]: [shorter] }],
          ),
          {
            en: `clusterEndpoints for ${name}. ${field}: web-1 for ${longer}, web-2 for ${name}, web-3 for ${shorter}`,
            zh: `${name} 的 clusterEndpoints。${field}：web-1 给 ${longer}，web-2 给 ${name}，web-3 给 ${shorter}`,
          },
        ).toEqual(["web-2"]);
      }
    },
  );

  lab.test(
    "endpoints.hints-ready",
    {
      en: "Hints apply only to ready endpoints in the whole cluster",
      zh: "提示只作用于集群范围的就绪端点",
    },
    (t) => {
      const near = { nodeHints: ["node-1"], ...zone("zone-a") };
      const far = { nodeHints: ["node-2"], ...zone("zone-b") };
      t.expect(
        cluster(t, ["web-1", "node-1", "ending", near], ["web-2", "node-2", "ending", far]),
        {
          en: "clusterEndpoints when no endpoint is ready. web-1 (hinted to this node and zone) and web-2 (hinted elsewhere) are terminating and still serving. Hints do not narrow this fallback",
          zh: "没有就绪端点时的 clusterEndpoints。web-1（提示为本节点和本可用区）和 web-2（提示为别处）正在终止，仍能服务。提示不会缩小备用端点的范围",
        },
      ).toEqual(["web-1", "web-2"]);
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", near],
          ["web-2", "node-2", "ready", far],
          ["web-3", "node-3", "ending", near],
          ["web-4", "node-3", "not ready"],
        ),
        {
          en: "clusterEndpoints of web-1 (ready, hinted here), web-2 (ready, hinted elsewhere), web-3 (terminating, hinted here) and web-4 (not ready, no hints)",
          zh: "web-1（就绪，提示为本节点）、web-2（就绪，提示为别处）、web-3（正在终止，提示为本节点）、web-4（未就绪，没有提示）经过 clusterEndpoints",
        },
      ).toEqual(["web-1"]);
      t.expect(local(t, ["web-1", "node-1", "ready", near], ["web-2", "node-1", "ready", far]), {
        en: "localEndpoints of web-1 (hinted here) and web-2 (hinted elsewhere), both on this node. Local traffic ignores hints",
        zh: "web-1（提示为本节点）和 web-2（提示为别处）都在本节点，经过 localEndpoints。本地流量不看提示",
      }).toEqual(["web-1", "web-2"]);
    },
  );
}

/** Names of the endpoints that the student's function leaves. */
function chosen(
  t: Context,
  backends: readonly Parameters<typeof backend>[],
  choose: (endpoints: readonly EndpointInfo[]) => readonly EndpointInfo[],
): string[] {
  const scene = new Scene(
    t,
    backends.map((form) => backend(...form)),
  );
  const endpoints = choose(scene.endpoints);
  scene.show(endpoints);
  return scene.names(endpoints);
}
