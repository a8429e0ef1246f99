import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { failure } from "./requests";
import { Scene, json, shown } from "./scene";
import type { Builder } from "./student";

const pod: Pod = frozen({ metadata: { name: "web", namespace: "default" } });

export function clientTests(lab: Builder): void {
  lab.test(
    "typed.verbs",
    {
      en: "Each method of a typed client sends one request",
      zh: "类型化客户端的每个方法对应一个请求",
    },
    async (t) => {
      const scene = new Scene(t, () => json({ kind: "Pod", metadata: { name: "web" } }), {
        qps: -1,
      });
      const pods = new t.student.typed.CoreV1Client(scene.config).pods("default");

      const calls: [string, () => Promise<unknown>][] = [
        ["create", () => pods.create(pod, frozen({ dryRun: ["All"] }))],
        ["update", () => pods.update(pod)],
        ["updateStatus", () => pods.updateStatus(pod)],
        ["get", () => pods.get("web")],
        ["list", () => pods.list(frozen({ labelSelector: "app=web" }))],
        ["delete", () => pods.delete("web", frozen({ gracePeriodSeconds: 0 }))],
        ["deleteCollection", () => pods.deleteCollection({}, frozen({ labelSelector: "app=web" }))],
        [
          "patch",
          () =>
            pods.patch(
              "web",
              "application/merge-patch+json",
              frozen({ metadata: { labels: { a: "b" } } }),
              {},
              "status",
            ),
        ],
      ];

      for (const [what, call] of calls) await scene.call(what, call);

      t.expect(scene.lines, {
        en: `The test called ${calls.map(([what]) => what).join(", ")}. Each should send one request with the right method and path`,
        zh: `测试依次调用了 ${calls.map(([what]) => what).join("、")}。每次调用都应发送一个方法和路径正确的请求`,
      }).toEqual([
        "POST /api/v1/namespaces/default/pods?dryRun=All",
        "PUT /api/v1/namespaces/default/pods/web",
        "PUT /api/v1/namespaces/default/pods/web/status",
        "GET /api/v1/namespaces/default/pods/web",
        "GET /api/v1/namespaces/default/pods?labelSelector=app%3Dweb",
        "DELETE /api/v1/namespaces/default/pods/web",
        "DELETE /api/v1/namespaces/default/pods?labelSelector=app%3Dweb",
        "PATCH /api/v1/namespaces/default/pods/web/status",
      ]);
      t.expect(
        {
          deleteBody: scene.requests[5]?.body,
          patchContentType: scene.requests[7]?.headers["content-type"],
        },
        {
          en: "A delete should send its options as the body, and a patch should send its patch type as the Content-Type",
          zh: "delete 应把选项放在请求体里，patch 应把类型写在 Content-Type 里",
        },
      ).toEqual({
        deleteBody: '{"gracePeriodSeconds":0}',
        patchContentType: "application/merge-patch+json",
      });
    },
  );

  lab.test(
    "typed.arguments",
    {
      en: "Each method sends its options and body, and returns the result",
      zh: "每个方法都要发送选项和请求体，并返回结果",
    },
    async (t) => {
      const stored = { metadata: { name: "web", resourceVersion: "7" } };
      let response = json(stored);
      const scene = new Scene(t, () => response, { qps: -1 });
      const pods = new t.student.typed.CoreV1Client(scene.config).pods("default");

      const dryRun = frozen({ dryRun: ["All"] });
      const now = frozen({ gracePeriodSeconds: 0 });
      const patch = frozen([{ op: "remove", path: "/a" }]);
      const jsonPatch = "application/json-patch+json";
      const cases: [method: string, call: () => Promise<unknown>, path: string, body?: unknown][] =
        [
          ["create", () => pods.create(pod, dryRun), "?dryRun=All", pod],
          ["update", () => pods.update(pod, dryRun), "/web?dryRun=All", pod],
          ["updateStatus", () => pods.updateStatus(pod, dryRun), "/web/status?dryRun=All", pod],
          ["patch", () => pods.patch("web", jsonPatch, patch, dryRun), "/web?dryRun=All", patch],
          ["patch", () => pods.patch("web", jsonPatch, patch, {}, "a", "b"), "/web/a/b", patch],
          ["list", () => pods.list(frozen({ limit: 2, continue: "x" })), "?continue=x&limit=2"],
          ["delete", () => pods.delete("web", dryRun), "/web", dryRun],
          [
            "deleteCollection",
            () => pods.deleteCollection(now, frozen({ limit: 2 })),
            "?limit=2",
            now,
          ],
        ];

      for (const [method, call, path, body] of cases) {
        response = json(stored);
        const result = shown(await scene.call(method, call));
        const request = scene.requests.at(-1);

        t.expect(
          { url: request?.url, body: request?.body },
          {
            en: `${method} sent the wrong request. Options go in the query, except for delete options, which go in the body`,
            zh: `${method} 发出的请求不对。选项应放在查询参数里，只有删除选项放在请求体里`,
          },
        ).toEqual({ url: `/api/v1/namespaces/default/pods${path}`, body: JSON.stringify(body) });
        if (method === "patch") {
          t.expect(request?.headers["content-type"], {
            en: "A JSON patch should be sent with its patch type as the Content-Type",
            zh: "JSON patch 的 Content-Type 应是它的 patch 类型",
          }).toBe(jsonPatch);
        }
        if (!method.startsWith("delete")) {
          t.expect(result, {
            en: `${method} should resolve to the server's response`,
            zh: `${method} 应返回服务端的响应`,
          }).toEqual(stored);
        }

        response = failure(404, "NotFound");
        t.expect(shown(await scene.call(`${method}, refused`, call)), {
          en: `${method} should reject with NotFound when the server responds with 404`,
          zh: `服务端返回 404 时，${method} 应抛出 NotFound`,
        }).toBe("NotFound (404)");
      }

      for (const options of [{ limit: 2 }, { limit: 2, watch: false }]) {
        const given = { ...options };
        await scene.call("watch", () => pods.watch(given));
        t.expect(
          { request: scene.lines.at(-1), options: given },
          {
            en: `watch(${JSON.stringify(options)}) should add watch=true to the request without modifying the caller's options`,
            zh: `watch(${JSON.stringify(options)}) 应给请求加上 watch=true，且不修改调用方的选项`,
          },
        ).toEqual({ request: "GET /api/v1/namespaces/default/pods?limit=2&watch=true", options });
      }
    },
  );

  lab.test(
    "typed.no-name",
    {
      en: "An update or delete without a name is not sent",
      zh: "没有名称的更新和删除不会发送",
    },
    async (t) => {
      const scene = new Scene(t, () => json({}));
      const pods = new t.student.typed.CoreV1Client(scene.config).pods("default");
      const ends = [
        await scene.call("update of an object without a name", () => pods.update({ metadata: {} })),
        await scene.call('delete("")', () => pods.delete("")),
      ];
      t.expect(
        { results: ends.map(shown), sent: scene.lines },
        {
          en: 'Updating an object without a name and calling delete("") should both reject without sending a request',
          zh: '更新没有名称的对象和调用 delete("") 都应报错，且不发送请求',
        },
      ).toEqual({
        results: ["resource name may not be empty", "resource name may not be empty"],
        sent: [],
      });
      for (const method of ["update", "updateStatus"] as const) {
        const ending = await scene.call(`${method}({})`, () => pods[method]({}));
        t.expect(
          { rejected: "error" in ending, sent: scene.lines },
          {
            en: `${method} of an object without metadata should reject without sending a request`,
            zh: `对没有 metadata 的对象调用 ${method} 应报错，且不发送请求`,
          },
        ).toEqual({ rejected: true, sent: [] });
      }
    },
  );

  lab.test(
    "dynamic.any",
    {
      en: "The dynamic client can read any resource in any group",
      zh: "动态客户端能访问任意组的任意资源",
    },
    async (t) => {
      const scene = new Scene(t, () => json({ items: [] }), { qps: -1 });
      const client = new t.student.dynamic.DynamicClient(scene.config);
      await scene.call("list of nodes", () =>
        client.resource({ group: "", version: "v1", resource: "nodes" }).list({}),
      );
      await scene.call("get of a Deployment", () =>
        client
          .resource({ group: "apps", version: "v1", resource: "deployments" })
          .namespace("default")
          .get("web"),
      );
      await scene.call("list of a custom resource", () =>
        client
          .resource({ group: "example.com", version: "v1alpha1", resource: "widgets" })
          .namespace("")
          .list({ limit: 2 }),
      );
      t.expect(scene.lines, {
        en: "The test listed nodes, got the Deployment default/web, and listed widgets.example.com in all namespaces with limit 2. The requests are wrong",
        zh: "测试依次列出 Node，获取 Deployment default/web，再以 limit 2 列出所有命名空间的 widgets.example.com。发出的请求不对",
      }).toEqual([
        "GET /api/v1/nodes",
        "GET /apis/apps/v1/namespaces/default/deployments/web",
        "GET /apis/example.com/v1alpha1/widgets?limit=2",
      ]);
      const widgets = (group: string, version: string) =>
        client.resource({ group, version, resource: "widgets" });
      const all = widgets("example.com", "v1");
      const a = all.namespace("a");
      const b = all.namespace("b");
      for (const [what, resource, path] of [
        ['namespace("a")', a, "example.com/v1/namespaces/a"],
        ['namespace("b")', b, "example.com/v1/namespaces/b"],
        ["resource(example.com/v1)", all, "example.com/v1"],
        ["resource(example.org/v1)", widgets("example.org", "v1"), "example.org/v1"],
      ] as const) {
        const before = scene.lines.length;
        await scene.call(`get from ${what}`, () => resource.get("w"));
        t.expect(scene.lines.slice(before), {
          en: `Several clients for the resource widgets, created from one dynamic client, should not affect each other. The one from ${what} sent the wrong request for get("w")`,
          zh: `同一个动态客户端创建的多个 widgets 客户端不应互相影响。来自 ${what} 的那个调用 get("w") 时，请求不对`,
        }).toEqual([`GET /apis/${path}/widgets/w`]);
      }
    },
  );

  lab.test(
    "dynamic.one-limiter",
    {
      en: "All resources of a dynamic client share one rate limiter",
      zh: "一个动态客户端的所有资源共用一个限速器",
    },
    async (t) => {
      const scene = new Scene(t, () => json({ items: [] }), { qps: 1, burst: 1 });
      const client = new t.student.dynamic.DynamicClient(scene.config);
      const lists = ["pods", "services", "nodes"].map((resource) =>
        client.resource({ group: "", version: "v1", resource }).list({}),
      );
      await scene.call("three lists at once", () => Promise.all(lists));
      t.expect(scene.times, {
        en: "The limit is 1 request per second, with a burst of 1. Lists of three different resources should go out one second apart. Arrival times in ms",
        zh: "限速为每秒 1 个、突发 1 个。三种不同资源的 list 应间隔一秒发出。到达时刻（ms）",
      }).toEqual([0, 1000, 2000]);
      const deployments = client.resource({
        group: "apps",
        version: "v1",
        resource: "deployments",
      });
      await scene.call("two lists of another group", () =>
        Promise.all([deployments.list({}), deployments.namespace("default").list({})]),
      );
      t.expect(scene.times.slice(3), {
        en: "Two more lists, in another group and namespace, start at 2000 ms. They should wait for the same limiter. Arrival times in ms",
        zh: "2000 ms 时又发起两次 list，针对其他 API 组和命名空间。它们应等待同一个限速器。到达时刻（ms）",
      }).toEqual([3000, 4000]);
      const rateLimiter = new t.student.rate_limiter.TokenBucketRateLimiter(
        scene.config.clock,
        1,
        1,
      );
      const nodes = new t.student.dynamic.DynamicClient({ ...scene.config, rateLimiter }).resource({
        group: "",
        version: "v1",
        resource: "nodes",
      });
      await scene.call("a list with config.rateLimiter", () => nodes.list({}));
      t.expect(rateLimiter.tryAccept(), {
        en: "A dynamic client was given a one-token bucket as config.rateLimiter. Its request should have used that token, so tryAccept() should return false",
        zh: "动态客户端通过 config.rateLimiter 使用一个仅含一个令牌的令牌桶。它的请求应已用掉该令牌，所以 tryAccept() 应返回 false",
      }).toBe(false);
    },
  );
}
