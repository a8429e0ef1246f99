import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { unlimited } from "./behaviours/requests";
import { json, Scene, shown } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. hidden.ts covers the remaining stages. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "address",
    {
      en: "Other calls build the right path, or are rejected with the right message",
      zh: "其他调用同样能拼出正确的路径，或以正确的消息被拒绝",
    },
    async ({ rest_client }, t) => {
      const scene = new Scene(t, () => json({}), unlimited);
      const client = new rest_client.RESTClient(scene.config, "batch", "v2");
      const errors: unknown[] = [];
      for (const request of [
        client.get().namespace("lab").namespace("ci"),
        client.put().resource("jobs").name("nightly").name("weekly"),
        client.get().resource("jobs").name("50%"),
        client.delete().namespace("team/lab"),
        client.put().namespace("").resource("jobs").name("nightly"),
      ])
        errors.push(shown(await scene.call("do()", () => request.do())));
      return [errors, scene.lines, client.get().absPath("/logs/", "kubelet").url()];
    },
  );

  hiddenCase(
    lab,
    "limiter",
    {
      en: "A bucket with another rate and size spaces out requests",
      zh: "换用其他速率和容量，令牌桶同样能控制请求间隔",
    },
    async (t, same) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiter.TokenBucketRateLimiter(sim.clock, 4, 3);
      const times: number[] = [];
      for (let i = 0; i < 5; i++) void limiter.wait().then(() => times.push(Math.round(sim.now)));
      await sim.advance(1_100);
      same([limiter.qps(), times], [4, [0, 0, 0, 250, 500]]);
      same([limiter.tryAccept(), limiter.tryAccept(), limiter.tryAccept()], [true, true, false]);
    },
  );

  compared(
    "clients",
    {
      en: "The clients send the right requests for another resource",
      zh: "换一种资源，客户端发出的请求同样正确",
    },
    async ({ dynamic }, t) => {
      const scene = new Scene(t, (_, n) => json({ metadata: { name: `reply-${n}` } }), unlimited);
      const tasks = new dynamic.DynamicClient(scene.config)
        .resource({ group: "ci.example", version: "v3", resource: "tasks" })
        .namespace("lab");
      const task = { metadata: { name: "nightly" } };
      const results = await scene.call("each method", async () => [
        await tasks.create(task, { fieldManager: "cron" }),
        await tasks.update(task),
        await tasks.updateStatus(task),
        await tasks.get("weekly"),
        await tasks.list({ limit: 17 }),
        await tasks.patch("weekly", "application/merge-patch+json", { spec: 5 }, {}, "scale"),
        void (await tasks.delete("weekly", { gracePeriodSeconds: 45 })),
        void (await tasks.deleteCollection({ gracePeriodSeconds: 9 }, { labelSelector: "old" })),
      ]);
      await scene.call("watch", () => tasks.watch({ resourceVersion: "815" }));
      return [shown(results), scene.lines, scene.requests.map(({ body }) => body)];
    },
  );

  hiddenCase(
    lab,
    "discovery",
    { en: "Discovery finds other groups and kinds", zh: "发现客户端能找到其他 API 组和类型" },
    async (t, same) => {
      const resource = (name: string, kind: string) => ({
        name,
        singularName: "",
        kind,
        namespaced: false,
        verbs: [],
      });
      const served: Record<string, object> = {
        "/api": { versions: ["v4"] },
        "/apis": { groups: ["ci.example", "batch"].map((name) => ({ name, versions: [] })) },
        "/apis/ci.example/v3": {
          resources: [
            resource("tasks", "Task"),
            resource("runners/logs", "Runner"),
            resource("runners", "Runner"),
          ],
        },
      };

      const scene = new Scene(t, ({ url }) => json(served[url] ?? {}), unlimited);
      const client = new t.student.discovery.DiscoveryClient(scene.config);
      const found = await scene.call("discovery", async () => {
        const { groups } = await client.serverGroups();
        const mapping = await client.restMapping({
          group: "ci.example",
          version: "v3",
          kind: "Runner",
        });
        return [
          groups.map(({ name }) => name),
          groups[0]?.versions[0]?.groupVersion,
          mapping.resource,
          mapping.namespaced,
        ];
      });

      same(shown(found), [
        ["", "ci.example", "batch"],
        "v4",
        { group: "ci.example", version: "v3", resource: "runners" },
        false,
      ]);
    },
  );
}
