import { frozen } from "@/labs/world/testing/given";
import type { EndpointInfo } from "../starter/service_info";
import { backend, node, Scene } from "./scene";
import type { Builder, Context } from "./student";

export function endpointTests(lab: Builder): void {
  const usable = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.usableEndpoints(frozen(endpoints)));
  const cluster = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.clusterEndpoints(endpoints, node));
  const local = (t: Context, ...backends: Parameters<typeof backend>[]) =>
    chosen(t, backends, (endpoints) => t.student.endpoints.localEndpoints(frozen(endpoints)));

  lab.test(
    "endpoints.ready",
    { en: "Only ready endpoints get traffic", zh: "只有就绪的端点接收流量" },
    (t) => {
      t.expect(
        usable(t, ["web-1", "node-1"], ["web-2", "node-2", "not ready"], ["web-3", "node-3"]),
        {
          en: "The endpoints web-1 and web-3 are ready, and web-2 is not. usableEndpoints should return only the ready ones",
          zh: "端点 web-1 和 web-3 已就绪，web-2 未就绪。usableEndpoints 应只返回就绪的端点",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "endpoints.terminating",
    {
      en: "If no endpoint is ready, terminating endpoints that are still serving are used",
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
          en: "web-1 is terminating but still serving, web-2 is terminating and no longer serving, and web-3 is not ready. usableEndpoints should fall back to web-1. This can happen during a rolling update",
          zh: "web-1 正在终止但仍能服务，web-2 正在终止且已不能服务，web-3 未就绪。usableEndpoints 应退而使用 web-1。滚动更新时可能出现这种情况",
        },
      ).toEqual(["web-1"]);
      t.expect(usable(t, ["web-1", "node-1", "ending"], ["web-2", "node-2"]), {
        en: "web-1 is terminating but still serving, and web-2 is ready. usableEndpoints should return only the ready endpoint",
        zh: "web-1 正在终止但仍能服务，web-2 已就绪。usableEndpoints 应只返回就绪的端点",
      }).toEqual(["web-2"]);
      t.expect(
        usable(
          t,
          ["web-1", "node-1", "not ready", { serving: true }],
          ["web-2", "node-2", "ending"],
          ["web-3", "node-3", "ending"],
        ),
        {
          en: "web-1 is serving, but neither ready nor terminating. web-2 and web-3 are terminating and serving. usableEndpoints should fall back only to endpoints that are both serving and terminating",
          zh: "web-1 能提供服务（serving），但既未就绪也不在终止中；web-2 和 web-3 正在终止且仍能服务。usableEndpoints 应只退而使用同时满足 serving 和 terminating 的端点",
        },
      ).toEqual(["web-2", "web-3"]);
    },
  );

  lab.test(
    "endpoints.local",
    {
      en: "Local traffic uses the endpoints on this node",
      zh: "本地流量只使用本节点上的端点",
    },
    (t) => {
      t.expect(local(t, ["web-1", "node-1"], ["web-2", "node-2"], ["web-3", "node-1"]), {
        en: "web-1 and web-3 are on this node, and web-2 is on another. localEndpoints should leave out web-2",
        zh: "web-1 和 web-3 在本节点，web-2 在其他节点。localEndpoints 应排除 web-2",
      }).toEqual(["web-1", "web-3"]);
      t.expect(local(t, ["web-1", "node-1", "ending"], ["web-2", "node-2"]), {
        en: "web-1 is on this node, terminating but still serving. web-2 is ready, but on another node. localEndpoints should return web-1, because local traffic cannot use web-2",
        zh: "本节点的 web-1 正在终止但仍能服务；web-2 已就绪，但在其他节点。本地流量不能使用 web-2，所以 localEndpoints 应返回 web-1",
      }).toEqual(["web-1"]);
      t.expect(
        local(
          t,
          ["web-1", "node-1", "ending"],
          ["web-2", "node-1"],
          ["web-3", "node-1", "not ready"],
        ),
        {
          en: "This node has web-1 (terminating but still serving), web-2 (ready) and web-3 (not ready). localEndpoints should return only the ready one",
          zh: "本节点上有 web-1（正在终止但仍能服务）、web-2（就绪）和 web-3（未就绪）。localEndpoints 应只返回就绪的端点",
        },
      ).toEqual(["web-2"]);
      t.expect(local(t, ["web-1", "node-1", "ended"], ["web-2", "node-2", "ending"]), {
        en: "web-1 is on this node but no longer serving, and web-2 is on another node. localEndpoints should return nothing",
        zh: "本节点的 web-1 已不能服务，web-2 在其他节点。localEndpoints 应返回空列表",
      }).toEqual([]);
    },
  );

  const zone = (...zoneHints: string[]) => ({ zoneHints });

  lab.test(
    "endpoints.zone",
    { en: "Zone hints keep traffic in the node's zone", zh: "有拓扑提示时，流量留在本可用区" },
    (t) => {
      t.expect(
        cluster(
          t,
          ["web-1", "node-1", "ready", zone("zone-a")],
          ["web-2", "node-2", "ready", zone("zone-b")],
          ["web-3", "node-3", "ready", zone("zone-a", "zone-b")],
        ),
        {
          en: "This node is in zone-a. web-1 has a hint for zone-a, web-2 for zone-b, and web-3 for both. clusterEndpoints should return those with a hint for zone-a",
          zh: "本节点在 zone-a。web-1 的提示是 zone-a，web-2 是 zone-b，web-3 两者都有。clusterEndpoints 应返回提示中含 zone-a 的端点",
        },
      ).toEqual(["web-1", "web-3"]);
    },
  );

  lab.test(
    "endpoints.no-hints",
    {
      en: "Hints are ignored if an endpoint has none, or if no hint matches this node",
      zh: "有端点缺少提示，或没有提示指向本节点时，忽略全部提示",
    },
    (t) => {
      t.expect(cluster(t, ["web-1", "node-1", "ready", zone("zone-a")], ["web-2", "node-2"]), {
        en: "This node is in zone-a. web-1 has a hint for zone-a, but web-2 has no hints. clusterEndpoints should ignore incomplete hints",
        zh: "本节点在 zone-a。web-1 的提示是 zone-a，但 web-2 没有提示。提示不完整时，clusterEndpoints 应忽略它们",
      }).toEqual(["web-1", "web-2"]);
      t.expect(
        cluster(
          t,
          ["web-1", "node-2", "ready", zone("zone-b")],
          ["web-2", "node-3", "ready", zone("zone-c")],
        ),
        {
          en: "This node is in zone-a, but the hints name only zone-b and zone-c. clusterEndpoints should ignore them",
          zh: "本节点在 zone-a，但提示里只有 zone-b 和 zone-c。clusterEndpoints 应忽略这些提示",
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
          en: "This node is in zone-a. web-1 (hint for zone-a) is not ready, web-2 (hint for zone-b) is ready, and web-3 (no hints) is terminating. clusterEndpoints should consider only the ready endpoint",
          zh: "本节点在 zone-a。web-1（提示为 zone-a）未就绪，web-2（提示为 zone-b）已就绪，web-3（没有提示）正在终止。clusterEndpoints 应只考虑就绪的端点",
        },
      ).toEqual(["web-2"]);
    },
  );

  lab.test(
    "endpoints.node",
    {
      en: "Node hints take precedence over zone hints",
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
          en: "This node is node-1 in zone-a. web-1 has hints for node-1 and zone-a, web-2 for node-2 and zone-a, and web-3 for node-3 and zone-b. clusterEndpoints should follow the node hints",
          zh: "本节点是 zone-a 中的 node-1。web-1 的提示是 node-1 和 zone-a，web-2 是 node-2 和 zone-a，web-3 是 node-3 和 zone-b。clusterEndpoints 应采用节点提示",
        },
      ).toEqual(["web-1"]);
      t.expect(
        cluster(
          t,
          ["web-2", "node-2", "ready", both("node-2", "zone-a")],
          ["web-3", "node-3", "ready", both("node-3", "zone-b")],
        ),
        {
          en: "This node is node-1 in zone-a. web-2 has hints for node-2 and zone-a, and web-3 for node-3 and zone-b. No node hint matches, so clusterEndpoints should follow the zone hints",
          zh: "本节点是 zone-a 中的 node-1。web-2 的提示是 node-2 和 zone-a，web-3 是 node-3 和 zone-b。没有节点提示指向本节点，clusterEndpoints 应改用可用区提示",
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
          en: "This node is node-1. web-1 has a hint for node-2, web-2 for node-3 and node-1, and web-3 for node-1. clusterEndpoints should follow the hints, regardless of where each pod runs",
          zh: "本节点是 node-1。web-1 的提示是 node-2，web-2 是 node-3 和 node-1，web-3 是 node-1。clusterEndpoints 应以提示为准，与 Pod 实际所在的节点无关",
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
          en: "This node is node-1 in zone-a. Only web-1 has a node hint, so clusterEndpoints should follow the zone hints. web-1 has a hint for zone-a, web-2 for both zones, and web-3 for zone-b",
          zh: "本节点是 zone-a 中的 node-1。只有 web-1 有节点提示，所以 clusterEndpoints 应改用可用区提示。web-1 的提示是 zone-a，web-2 两个可用区都有，web-3 是 zone-b",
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
        const longer = `${name}0`;
        const shorter = name.slice(0, -2);
        t.expect(
          cluster(
            t,
            ["web-1", "node-2", "ready", { [field]: [longer] }],
            ["web-2", "node-2", "ready", { [field]: [name] }],
            ["web-3", "node-2", "ready", { [field]: [shorter] }],
          ),
          {
            en: `In the hint field ${field}, web-1 has ${longer}, web-2 has ${name}, and web-3 has ${shorter}. clusterEndpoints should return only the exact match for ${name}`,
            zh: `在提示字段 ${field} 中，web-1 是 ${longer}，web-2 是 ${name}，web-3 是 ${shorter}。clusterEndpoints 应只返回与 ${name} 完全一致的端点`,
          },
        ).toEqual(["web-2"]);
      }
    },
  );

  lab.test(
    "endpoints.hints-ready",
    {
      en: "Hints apply only to ready endpoints, and not to local traffic",
      zh: "提示只作用于就绪的端点，且不影响本地流量",
    },
    (t) => {
      const near = { nodeHints: ["node-1"], ...zone("zone-a") };
      const far = { nodeHints: ["node-2"], ...zone("zone-b") };
      t.expect(
        cluster(t, ["web-1", "node-1", "ending", near], ["web-2", "node-2", "ending", far]),
        {
          en: "No endpoint is ready. web-1 and web-2 are terminating but still serving, and only web-1 has hints for this node. clusterEndpoints should ignore the hints and return both",
          zh: "没有就绪的端点。web-1 和 web-2 正在终止但仍能服务，只有 web-1 的提示指向本节点。clusterEndpoints 应忽略提示，返回两者",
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
          en: "web-1 and web-2 are ready, web-3 is terminating, and web-4 is not ready and has no hints. web-1 and web-3 have hints for this node. clusterEndpoints should apply the hints to the ready endpoints only",
          zh: "web-1 和 web-2 已就绪，web-3 正在终止，web-4 未就绪且没有提示。web-1 和 web-3 的提示指向本节点。clusterEndpoints 应只对就绪的端点应用提示",
        },
      ).toEqual(["web-1"]);
      t.expect(local(t, ["web-1", "node-1", "ready", near], ["web-2", "node-1", "ready", far]), {
        en: "web-1 and web-2 are both on this node, but the hints of web-2 name another node. localEndpoints should ignore hints",
        zh: "web-1 和 web-2 都在本节点，但 web-2 的提示指向其他节点。localEndpoints 应忽略提示",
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
