import type {
  ExtenderArgs,
  ExtenderConfig,
  ExtenderFilterResult,
  FrameworkPlugin,
  Pod,
} from "@reconcile/api";
import { ExtenderScene, namesOf, schedule } from "./extender-scene";
import { nodes, pod } from "./scene";
import type { Builder } from "./student";

/** Only nodes whose number is even pass. */
const evenOnly = (args: ExtenderArgs): ExtenderFilterResult => {
  const passed = namesOf(args).filter((name) => Number(name.slice(1)) % 2 === 0);
  const failed = Object.fromEntries(
    namesOf(args)
      .filter((name) => !passed.includes(name))
      .map((name) => [name, "odd"]),
  );
  return args.NodeNames === undefined
    ? {
        Nodes: {
          items:
            args.Nodes?.items.filter(({ metadata }) => passed.includes(metadata?.name ?? "")) ?? [],
        },
        FailedNodes: failed,
      }
    : { NodeNames: passed, FailedNodes: failed };
};

const asking = (name: string, resource: string): Pod =>
  pod(name, 0, { containers: [{ name: "c", resources: { requests: { [resource]: "1" } } }] });

export function extenderTests(lab: Builder): void {
  lab.test(
    "extender.filter",
    {
      en: "An extender gets a POST request, and its answer says which nodes pass",
      zh: "用 POST 调用 Extender，按它的响应划分节点",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["even"], (_name, _verb, args) => ({
        ...evenOnly(args),
        FailedAndUnresolvableNodes: { n3: "never" },
      }));
      const result = await scene.outcome("filter", () =>
        scene.extender("even").filter(pod("p"), nodes("n1", "n2", "n3", "n4")),
      );
      t.expect(
        scene.requests.map(({ request, args }) => ({
          line: `${request.method} ${request.url}`,
          type: request.headers["content-type"],
          pod: args.Pod.metadata?.name,
          nodes: args.Nodes?.items.map(({ metadata }) => metadata?.name),
          names: args.NodeNames,
        })),
        {
          en: "The request, which must contain whole nodes unless nodeCacheCapable is set",
          zh: "请求：除非 nodeCacheCapable，否则带完整的节点",
        },
      ).toEqual([
        {
          line: "POST http://even/scheduler/filter",
          type: "application/json",
          pod: "p",
          nodes: ["n1", "n2", "n3", "n4"],
          names: undefined,
        },
      ]);
      if (typeof result === "string")
        return t.fail({ en: `The result of filter: ${result}`, zh: `filter 的结果：${result}` });
      t.expect(
        {
          feasible: result.feasible.map(({ name }) => name),
          failed: Object.fromEntries(
            [...result.failed].map(([name, { code, reasons }]) => [
              name,
              `${code}: ${reasons.join()}`,
            ]),
          ),
        },
        {
          en: "Nodes with even numbers pass. n1 and n3 are in FailedNodes, and n3 is also in FailedAndUnresolvableNodes, which counts. The nodes that pass, and the status of the others",
          zh: "偶数节点通过；n1、n3 在 FailedNodes 里，n3 也在 FailedAndUnresolvableNodes 里，后者优先。通过的节点，以及其余节点的状态",
        },
      ).toEqual({
        feasible: ["n2", "n4"],
        failed: { n1: "Unschedulable: odd", n3: "UnschedulableAndUnresolvable: never" },
      });
      return undefined;
    },
  );

  lab.test(
    "extender.names",
    {
      en: "An extender with its own node cache only gets the names of the nodes",
      zh: "对自己缓存了节点的 Extender，只发节点名",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["even"], (_name, _verb, args) => evenOnly(args));
      const result = await scene.outcome("filter", () =>
        scene.extender("even", { nodeCacheCapable: true }).filter(pod("p"), nodes("n1", "n2")),
      );
      t.expect(
        {
          names: scene.requests[0]?.args.NodeNames,
          nodes: scene.requests[0]?.args.Nodes,
          feasible: typeof result === "string" ? result : result.feasible.map(({ name }) => name),
        },
        {
          en: "nodeCacheCapable is set. NodeNames and Nodes in the request, and the nodes that pass",
          zh: "nodeCacheCapable 打开。请求里的 NodeNames 和 Nodes，以及通过的节点",
        },
      ).toEqual({ names: ["n1", "n2"], nodes: undefined, feasible: ["n2"] });
    },
  );

  lab.test(
    "extender.interest",
    {
      en: "An extender is only called for the resources and operations it is configured for",
      zh: "只有涉及它管理的资源、配置了相应的操作，才调用 Extender",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["gpu"], (_name, _verb, args) => evenOnly(args));
      const gpu = scene.extender("gpu", { managedResources: ["nvidia.com/gpu"] });
      t.expect(
        [asking("cpu", "cpu"), asking("gpu", "nvidia.com/gpu")].map((one) => gpu.isInterested(one)),
        {
          en: "managedResources contains nvidia.com/gpu. isInterested for a pod that requests CPU, and for one that requests a GPU",
          zh: "它管理 nvidia.com/gpu：对请求 cpu 的 Pod、请求 GPU 的 Pod 是否感兴趣",
        },
      ).toEqual([false, true]);
      t.expect(scene.extender("gpu").isInterested(asking("cpu", "cpu")), {
        en: "isInterested without managedResources",
        zh: "没有 managedResources 时是否感兴趣",
      }).toBe(true);
      const mute: ExtenderConfig = { urlPrefix: "http://gpu/scheduler" };
      const silent = new t.student.extender.HTTPExtender(mute, () =>
        Promise.reject(new Error("asked though it has no verbs")),
      );
      const result = await scene.outcome("filter", () => silent.filter(pod("p"), nodes("n1")));
      t.expect(
        [
          typeof result === "string" ? result : result.feasible.length,
          await scene.outcome(
            "prioritize",
            async () => (await silent.prioritize(pod("p"), nodes("n1"))).size,
          ),
        ],
        {
          en: "Without filterVerb and prioritizeVerb, all nodes must pass and there must be no scores. The number of nodes, and of requests sent",
          zh: "没有 filterVerb 和 prioritizeVerb 时，应当全部通过、没有分数。节点数，以及发送的请求数",
        },
      ).toEqual([1, 0]);
      const two = scene.extender("gpu", { managedResources: ["amd.com/gpu", "nvidia.com/gpu"] });
      const container = { name: "gpu", resources: { requests: { "nvidia.com/gpu": "1" } } };
      t.expect(
        {
          second: two.isInterested(pod("p", 0, { containers: [{ name: "web" }, container] })),
          init: two.isInterested(pod("p", 0, { initContainers: [container] })),
          similarName: two.isInterested(asking("p", "nvidia.com/gpu.shared")),
        },
        {
          en: "managedResources contains amd.com/gpu and nvidia.com/gpu. isInterested if a second container requests nvidia.com/gpu, if an init container does, and for nvidia.com/gpu.shared",
          zh: "它管理 amd.com/gpu 和 nvidia.com/gpu。第二个容器请求 nvidia.com/gpu、init 容器请求它，以及请求 nvidia.com/gpu.shared 时是否感兴趣",
        },
      ).toEqual({ second: true, init: true, similarName: false });
    },
  );

  lab.test(
    "extender.fails",
    {
      en: "If an extender fails, that is an error, unless it is ignorable",
      zh: "Extender 失败就是错误，除非它 ignorable",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["down", "broken"], (name) =>
        name === "down" ? { status: 500 } : { Error: "no GPU driver" },
      );
      const filtered = (name: string) =>
        scene.outcome(
          "filter",
          async () =>
            (await scene.extender(name).filter(pod("p"), nodes("n1", "n2"))).feasible.length,
        );
      t.expect([(await filtered("down")).toString().includes("500"), await filtered("broken")], {
        en: 'The extender "down" answers 500: whether the error contains that status. The extender "broken" returns an Error: its text',
        zh: "down 返回 500：错误信息里有没有状态码？broken 的响应里有 Error：错误的内容",
      }).toEqual([true, "no GPU driver"]);
      const place = (ignorable: boolean) =>
        schedule(scene, t, [scene.extender("down", { ignorable })], ["n1"]);
      t.expect([(await place(true)).host, (await place(false)).host.includes("500")], {
        en: 'Scheduling on one node, with the extender "down". If it is ignorable: the chosen node. If not: whether the error is passed on',
        zh: "在一个节点上调度，down 可忽略与不可忽略：选中的节点，以及错误是否抛出",
      }).toEqual(["n1", true]);
    },
  );

  lab.test(
    "extender.chain",
    {
      en: "Each extender gets only the nodes that passed the one before",
      zh: "后面的 Extender 只处理前面留下的节点",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["even", "none", "late"], (name, _verb, args) =>
        name === "none"
          ? {
              Nodes: { items: [] },
              FailedNodes: Object.fromEntries(namesOf(args).map((one) => [one, "full"])),
            }
          : evenOnly(args),
      );
      const { host } = await schedule(
        scene,
        t,
        ["even", "none", "late"].map((name) => scene.extender(name)),
        ["n1", "n2", "n3", "n4"],
        {
          name: "NotFour",
          filter: (_s, _p, info) =>
            info.name === "n4" ? { code: "Unschedulable", reasons: ["four"] } : undefined,
        },
      );
      t.expect(
        scene.requests.map(({ to, args }) => `${to}: ${namesOf(args).join(" ")}`),
        {
          en: 'A plugin refuses n4. The extender "even" refuses nodes with odd numbers, "none" refuses everything, and "late" comes after them. Which extenders were called, and with which nodes',
          zh: "插件拒绝 n4，even 拒绝奇数，none 全部拒绝，late 在它之后。各 Extender 收到了哪些节点",
        },
      ).toEqual(["even: n1 n2 n3", "none: n2"]);
      t.expect(host, {
        en: "The message that the pod's owner sees",
        zh: "Pod 的用户看到的消息",
      }).toBe("0/4 nodes are available: 1 four, 1 full, 2 odd.");
    },
  );

  lab.test(
    "extender.scores",
    {
      en: "An extender's score of 0 to 10 counts like a plugin's 0 to 100, times the extender's weight",
      zh: "Extender 的 0 到 10 相当于插件的 0 到 100，再乘权重",
    },
    async (t) => {
      const scores = { n1: 4, n2: 0, n3: 9 } as Record<string, number>;
      const scene = new ExtenderScene(t, ["advice", "down"], (name, verb, args) =>
        name === "down"
          ? { status: 500 }
          : verb === "filter"
            ? { Nodes: args.Nodes ?? { items: [] } }
            : namesOf(args).map((Host) => ({ Host, Score: scores[Host] ?? 0 })),
      );
      const plugin = (n1: number, n2: number, n3: number): FrameworkPlugin => ({
        name: "Plugin",
        score: (_s, _p, info) => (({ n1, n2, n3 }) as Record<string, number>)[info.name] ?? 0,
      });
      const host = async (
        weight: number,
        scoring: FrameworkPlugin,
        ...more: ReturnType<ExtenderScene["extender"]>[]
      ) =>
        (
          await schedule(
            scene,
            t,
            [scene.extender("advice", { weight }), ...more],
            ["n1", "n2", "n3"],
            scoring,
          )
        ).host;
      t.expect(
        [
          await host(1, plugin(60, 0, 0)),
          await host(1, plugin(40, 0, 0)),
          await host(2, plugin(99, 0, 0)),
          await host(1, plugin(0, 95, 0)),
        ],
        {
          en: "The extender gives n1 4, n2 0 and n3 9. The plugin gives, in turn: n1 60; n1 40; n1 99, with weight 2 for the extender; n2 95. The chosen node each time",
          zh: "Extender 给 n1 4 分、n2 0 分、n3 9 分。插件依次给 n1 60；n1 40；n1 99 而 Extender 权重为 2；n2 95。每次谁胜出",
        },
      ).toEqual(["n1", "n3", "n3", "n2"]);
      const other = scene.extender("down", { ignorable: true });
      t.expect(await host(1, plugin(0, 0, 0), other), {
        en: "The chosen node when another extender fails to return scores, which must be ignored",
        zh: "另一个 Extender 打分时失败：缺少它的分数不算出错",
      }).toBe("n3");
    },
  );

  lab.test(
    "extender.cost",
    {
      en: "As a plugin or as an extender, the same policy chooses the same node, but at a different cost",
      zh: "同一条策略写成插件与 Extender：选同样的节点，代价不同",
    },
    async (t) => {
      const many = Array.from({ length: 50 }, (_, i) => `n${i}`);
      const prefers = (name: string) => (name === "n24" ? 10 : 1);
      const scene = new ExtenderScene(t, ["policy"], (_name, verb, args) =>
        verb === "filter"
          ? evenOnly(args)
          : namesOf(args).map((Host) => ({ Host, Score: prefers(Host) })),
      );
      const asPlugin: FrameworkPlugin = {
        name: "Policy",
        filter: (_s, _p, info) =>
          Number(info.name.slice(1)) % 2 === 0
            ? undefined
            : { code: "Unschedulable", reasons: ["odd"] },
        score: (_s, _p, info) => prefers(info.name) * 10,
      };
      const run = async (
        what: string,
        extenders: Parameters<typeof schedule>[2],
        plugin?: FrameworkPlugin,
      ) => {
        const [requests, since] = [scene.requests.length, scene.sim.now];
        const placed = [];
        for (let i = 0; i < 4; i++)
          placed.push((await schedule(scene, t, extenders, many, plugin)).host);
        const sent = scene.requests.slice(requests);
        scene.sim.note(`${what}: ${sent.length} requests, ${scene.sim.now - since} ms`);
        return {
          hosts: [...new Set(placed)],
          requests: sent.length,
          ms: scene.sim.now - since,
          bytes: sent.reduce((sum, { request }) => sum + (request.body?.length ?? 0), 0),
        };
      };
      const plugin = await run("plugin", [], asPlugin);
      const whole = await run("extender", [scene.extender("policy")]);
      const names = await run("extender, names only", [
        scene.extender("policy", { nodeCacheCapable: true }),
      ]);
      const said = ({ hosts, requests, ms }: typeof plugin) =>
        `${hosts.join(" ")}: ${requests} requests, ${ms} ms`;
      t.expect([said(plugin), said(whole), said(names)], {
        en: "Four pods, 50 nodes, and 5 ms for a message in each direction. The results with a plugin, with an extender, and with an extender that has nodeCacheCapable",
        zh: "4 个 Pod、50 个节点、单程 5 ms。写成插件；写成 Extender；写成 nodeCacheCapable 的 Extender。各自的结果",
      }).toEqual(["n24: 0 requests, 0 ms", "n24: 8 requests, 80 ms", "n24: 8 requests, 80 ms"]);
      t.expect(whole.bytes > 10 * names.bytes, {
        en: `Whether the names take less than a tenth of the bytes. Sent were ${whole.bytes} bytes with whole nodes, and ${names.bytes} with names`,
        zh: `只发名称是否用了不到十分之一的字节：带完整节点 ${whole.bytes}，只带名称 ${names.bytes}`,
      }).toBe(true);
    },
  );
}
