import type {
  ExtenderArgs,
  ExtenderConfig,
  ExtenderFilterResult,
  FrameworkPlugin,
  Pod,
} from "@reconcile/api";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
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
      en: "An extender gets a POST request, and its response says which nodes pass",
      zh: "用 POST 请求调用 Extender，由响应决定哪些节点通过",
    },
    async (t) => {
      const scene = new ExtenderScene(t, ["even"], (_name, _verb, args) => ({
        ...evenOnly(args),
        FailedAndUnresolvableNodes: { n3: "never" },
      }));
      const result = await scene.outcome("filter", () =>
        scene.extender("even").filter(pod("p"), frozen(nodes("n1", "n2", "n3", "n4"))),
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
          en: "filter should send one POST request. Without nodeCacheCapable, it should contain full node objects",
          zh: "filter 应发送一个 POST 请求。没有设置 nodeCacheCapable 时，请求里应是完整的节点对象",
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

      if (typeof result === "string") {
        return t.fail({
          en: `filter should have succeeded, but failed with: ${result}`,
          zh: `filter 应当成功，却报错：${result}`,
        });
      }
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
          en: "The extender accepted the even-numbered nodes. n1 and n3 are in FailedNodes. n3 is also in FailedAndUnresolvableNodes, which should take precedence",
          zh: "Extender 放行了偶数编号的节点。n1、n3 在 FailedNodes 里；n3 同时也在 FailedAndUnresolvableNodes 里，应以后者为准",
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
        scene
          .extender("even", { nodeCacheCapable: true })
          .filter(pod("p"), frozen(nodes("n1", "n2"))),
      );
      t.expect(
        {
          names: scene.requests[0]?.args.NodeNames,
          nodes: scene.requests[0]?.args.Nodes,
          feasible: typeof result === "string" ? result : result.feasible.map(({ name }) => name),
        },
        {
          en: "With nodeCacheCapable, the request should contain NodeNames instead of Nodes, and the result should be read from NodeNames too",
          zh: "设置了 nodeCacheCapable 时，请求里应是 NodeNames 而不是 Nodes，结果也应从 NodeNames 读取",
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
      expectEach(
        t,
        [asking("cpu", "cpu"), asking("gpu", "nvidia.com/gpu")].map((one) =>
          gpu.isInterested(frozen(one)),
        ),
        {
          en: "The extender manages nvidia.com/gpu. isInterested should be false for a pod that requests only CPU, and true for one that requests a GPU",
          zh: "Extender 管理 nvidia.com/gpu。isInterested 对只请求 CPU 的 Pod 应为 false，对请求 GPU 的应为 true",
        },
        [
          { en: "The pod that requests CPU", zh: "请求 CPU 的 Pod" },
          { en: "The pod that requests a GPU", zh: "请求 GPU 的 Pod" },
        ],
      ).toEqual([false, true]);
      t.expect(scene.extender("gpu").isInterested(frozen(asking("cpu", "cpu"))), {
        en: "Without managedResources, isInterested should be true for every pod",
        zh: "没有 managedResources 时，isInterested 对所有 Pod 都应为 true",
      }).toBe(true);

      const mute: ExtenderConfig = { urlPrefix: "http://gpu/scheduler" };
      const silent = new t.student.extender.HTTPExtender(mute, () =>
        Promise.reject(new Error("asked though it has no verbs")),
      );
      const result = await scene.outcome("filter", () => silent.filter(pod("p"), nodes("n1")));
      expectEach(
        t,
        [
          typeof result === "string" ? result : result.feasible.length,
          await scene.outcome(
            "prioritize",
            async () => (await silent.prioritize(pod("p"), frozen(nodes("n1")))).size,
          ),
        ],
        {
          en: "Without filterVerb and prioritizeVerb, the only node should pass and no request should be sent",
          zh: "没有 filterVerb 和 prioritizeVerb 时，唯一的节点应通过，并且不应发送请求",
        },
        [
          { en: "Nodes that passed", zh: "通过的节点数" },
          { en: "Nodes that were scored", zh: "得到分数的节点数" },
        ],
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
          en: "The extender manages amd.com/gpu and nvidia.com/gpu. isInterested should be true if a second container or an init container requests nvidia.com/gpu, but not for nvidia.com/gpu.shared",
          zh: "Extender 管理 amd.com/gpu 和 nvidia.com/gpu。第二个容器或 Init 容器请求 nvidia.com/gpu 时，isInterested 应为 true；请求 nvidia.com/gpu.shared 时应为 false",
        },
      ).toEqual({ second: true, init: true, similarName: false });
    },
  );

  lab.test(
    "extender.fails",
    {
      en: "An extender's failure is an error, unless the extender is ignorable",
      zh: "Extender 失败会报错，除非它设置了 ignorable",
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
      expectEach(
        t,
        [(await filtered("down")).toString().includes("500"), await filtered("broken")],
        {
          en: 'The extender "down" responds with HTTP 500, so the error should contain that status. "broken" returns an Error field, so the error should be that text',
          zh: "名为 down 的 Extender 返回 HTTP 500，错误信息应包含这个状态码；broken 的响应带有 Error 字段，错误信息应是它的内容",
        },
        [
          { en: 'Whether the error of "down" contains 500', zh: "down 的错误信息是否包含 500" },
          { en: 'The error of "broken"', zh: "broken 的错误信息" },
        ],
      ).toEqual([true, "no GPU driver"]);
      const place = (ignorable: boolean) =>
        schedule(scene, t, [scene.extender("down", { ignorable })], ["n1"]);
      expectEach(
        t,
        [(await place(true)).host, (await place(false)).host.includes("500")],
        {
          en: "The only extender is down. If it is ignorable, n1 should be chosen. If not, its error should be thrown",
          zh: "唯一的 Extender 不可用。它设置了 ignorable 时应选中 n1，否则应抛出它的错误",
        },
        [
          { en: "The node, if it is ignorable", zh: "设置了 ignorable 时选中的节点" },
          { en: "Whether its error is thrown otherwise", zh: "未设置时是否抛出了它的错误" },
        ],
      ).toEqual(["n1", true]);
    },
  );

  lab.test(
    "extender.chain",
    {
      en: "Each extender gets only the nodes that the previous one accepted",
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
          en: 'A plugin rejects n4. The extender "even" then rejects odd-numbered nodes, and "none" rejects the rest, so "late" should not be called. Nodes sent to each extender',
          zh: "插件拒绝 n4。随后名为 even 的 Extender 拒绝奇数节点，none 拒绝剩下的，所以不应再调用 late。各 Extender 收到的节点",
        },
      ).toEqual(["even: n1 n2 n3", "none: n2"]);
      t.expect(host, {
        en: "The failure message should include the reasons from both plugins and extenders",
        zh: "失败消息应同时包含插件和 Extender 给出的原因",
      }).toBe("0/4 nodes are available: 1 four, 1 full, 2 odd.");
    },
  );

  lab.test(
    "extender.scores",
    {
      en: "An extender's score of 0 to 10 is scaled to 0 to 100, and then weighted",
      zh: "Extender 的分数先从 0 到 10 换算成 0 到 100，再乘以权重",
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

      expectEach(
        t,
        [
          await host(1, plugin(60, 0, 0)),
          await host(1, plugin(40, 0, 0)),
          await host(2, plugin(99, 0, 0)),
          await host(1, plugin(0, 95, 0)),
        ],
        {
          en: "The extender's scores are n1=4, n2=0 and n3=9",
          zh: "Extender 的分数是 n1=4、n2=0、n3=9",
        },
        [
          ...nameCases([60, 40], {
            en: "The chosen node, if a plugin gives n1 # points",
            zh: "插件给 n1 打 # 分时选中的节点",
          }),
          {
            en: "The chosen node, if a plugin gives n1 99 points, and the extender's weight is 2",
            zh: "插件给 n1 打 99 分、Extender 权重为 2 时选中的节点",
          },
          {
            en: "The chosen node, if a plugin gives n2 95 points",
            zh: "插件给 n2 打 95 分时选中的节点",
          },
        ],
      ).toEqual(["n1", "n3", "n3", "n2"]);

      const other = scene.extender("down", { ignorable: true });
      t.expect(await host(1, plugin(0, 0, 0), other), {
        en: "A second extender failed to return scores. That failure should be ignored, so n3 should still win",
        zh: "另一个 Extender 打分失败。这个错误应被忽略，仍应选中 n3",
      }).toBe("n3");
    },
  );

  lab.test(
    "extender.cost",
    {
      en: "A plugin and an extender with the same policy choose the same node, but the extender is slower",
      zh: "同一条策略写成插件或 Extender，选出的节点相同，但 Extender 更慢",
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
        const requests = scene.requests.length;
        const since = scene.sim.now;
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
      expectEach(
        t,
        [said(plugin), said(whole), said(names)],
        {
          en: "The test scheduled 4 pods on 50 nodes, with 5 ms of latency each way. It ran the same policy as a plugin, as an extender, and as a nodeCacheCapable extender",
          zh: "测试在 50 个节点上调度 4 个 Pod，单程延迟 5 ms。同一条策略依次写成插件、Extender、设置了 nodeCacheCapable 的 Extender",
        },
        [
          { en: "As a plugin", zh: "写成插件时" },
          { en: "As an extender", zh: "写成 Extender 时" },
          { en: "As a nodeCacheCapable extender", zh: "设置了 nodeCacheCapable 时" },
        ],
      ).toEqual(["n24: 0 requests, 0 ms", "n24: 8 requests, 80 ms", "n24: 8 requests, 80 ms"]);
      t.expect(whole.bytes > 10 * names.bytes, {
        en: `Sending only node names should take less than a tenth of the bytes. Full nodes took ${whole.bytes} bytes, and names took ${names.bytes}`,
        zh: `只发节点名的数据量应不到十分之一。实际上完整节点用了 ${whole.bytes} 字节，只发名称用了 ${names.bytes} 字节`,
      }).toBe(true);
    },
  );
}
