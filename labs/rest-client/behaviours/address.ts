import { Scene, json, shown } from "./scene";
import type { Builder, Context } from "./student";

const core = (t: Context) =>
  new t.student.rest_client.RESTClient(new Scene(t, () => json({})).config, "", "v1");
const apps = (t: Context) =>
  new t.student.rest_client.RESTClient(new Scene(t, () => json({})).config, "apps", "v1");

/** What a call throws at once, instead of returning. */
function thrownBy(call: () => unknown): string {
  try {
    call();
    return "nothing";
  } catch (error) {
    return String(error);
  }
}

export function addressTests(lab: Builder): void {
  lab.test(
    "url.core",
    {
      en: "Core group paths have the form /api/<version>/namespaces/<namespace>/<resource>/<name>",
      zh: "核心组对象的路径：/api/<版本>/namespaces/<命名空间>/<资源>/<名称>",
    },
    (t) => {
      t.expect(core(t).get().namespace("default").resource("pods").name("web").url(), {
        en: 'url() returned the wrong path for get().namespace("default").resource("pods").name("web") in the core group\'s v1',
        zh: '核心组 v1 的客户端调用 get().namespace("default").resource("pods").name("web") 后，url() 返回的路径不对',
      }).toBe("/api/v1/namespaces/default/pods/web");
      t.expect(core(t).get().name("web").resource("pods").namespace("default").url(), {
        en: "Calling the same methods in a different order should give the same path",
        zh: "换一种调用顺序，路径应保持不变",
      }).toBe("/api/v1/namespaces/default/pods/web");
    },
  );

  lab.test(
    "url.named-group",
    {
      en: "Named group paths start with /apis/<group>/<version>",
      zh: "具名组的路径以 /apis/<组>/<版本> 开头",
    },
    (t) => {
      t.expect(apps(t).get().namespace("default").resource("deployments").name("web").url(), {
        en: "A request for a Deployment in apps/v1 should start with /apis/apps/v1",
        zh: "apps/v1 的 Deployment，路径应以 /apis/apps/v1 开头",
      }).toBe("/apis/apps/v1/namespaces/default/deployments/web");
    },
  );

  lab.test(
    "url.no-namespace",
    {
      en: "The namespaces segment is omitted if the namespace is unset or empty",
      zh: "没有命名空间，或命名空间为空字符串时，路径里就没有这一段",
    },
    (t) => {
      t.expect(core(t).get().resource("nodes").name("n1").url(), {
        en: "A node has no namespace, so its path should have no namespaces segment",
        zh: "Node 不属于命名空间，路径里不应有 namespaces 这一段",
      }).toBe("/api/v1/nodes/n1");
      t.expect(core(t).get().namespace("").resource("pods").url(), {
        en: 'namespace("") means all namespaces, so the path should have no namespaces segment',
        zh: 'namespace("") 表示所有命名空间，路径里不应有 namespaces 这一段',
      }).toBe("/api/v1/pods");
    },
  );

  lab.test(
    "url.subresource",
    { en: "The subresource and suffix follow the name", zh: "子资源和后缀跟在名称之后" },
    (t) => {
      t.expect(
        core(t)
          .get()
          .namespace("default")
          .resource("pods")
          .subResource("proxy")
          .name("web")
          .suffix("healthz")
          .url(),
        {
          en: 'subResource("proxy") and suffix("healthz") should follow the pod\'s name, in that order',
          zh: 'subResource("proxy") 和 suffix("healthz") 应依次跟在 Pod 名称之后',
        },
      ).toBe("/api/v1/namespaces/default/pods/web/proxy/healthz");
      t.expect(core(t).get().absPath("/apis", "apps/v1").url(), {
        en: 'absPath("/apis", "apps/v1") should replace the path prefix',
        zh: 'absPath("/apis", "apps/v1") 应替换路径的前缀',
      }).toBe("/apis/apps/v1");
      const pod = () => core(t).get().resource("pods").name("web");
      for (const [what, request, expected] of [
        ['subResource("a", "b")', pod().subResource("a", "b"), "/api/v1/pods/web/a/b"],
        [
          'suffix("a", "b").suffix("c").subResource("proxy")',
          pod().suffix("a", "b").suffix("c").subResource("proxy"),
          "/api/v1/pods/web/proxy/a/b/c",
        ],
        ['suffix("/a//b")', pod().suffix("/a//b"), "/api/v1/pods/web/a/b"],
        [
          'namespace("default").absPath("/x/", "//y///z/")',
          pod().namespace("default").absPath("/x/", "//y///z/"),
          "/x/y/z/namespaces/default/pods/web",
        ],
        ['absPath("/x").absPath("y")', pod().absPath("/x").absPath("y"), "/y/pods/web"],
      ] as const) {
        for (const call of [1, 2]) {
          t.expect(request.url(), {
            en: `After resource("pods").name("web").${what}, url() returned the wrong path on call ${call}`,
            zh: `resource("pods").name("web").${what} 之后，第 ${call} 次调用 url() 返回的路径不对`,
          }).toBe(expected);
        }
      }
    },
  );

  lab.test("url.lower-case", { en: "The resource is lowercased", zh: "资源名转成小写" }, (t) => {
    t.expect(core(t).get().namespace("default").resource("Pods").name("Web").url(), {
      en: 'With resource("Pods") and name("Web"), only the resource should be lowercased',
      zh: '调用 resource("Pods") 和 name("Web") 后，只有资源名应转成小写',
    }).toBe("/api/v1/namespaces/default/pods/Web");
    t.expect(
      core(t).get().namespace("Prod").resource("ConfigMaps").name("a").subResource("Log").url(),
      {
        en: 'The namespace "Prod" and the subresource "Log" should keep their case. Only the resource should be lowercased',
        zh: '命名空间 "Prod" 和子资源 "Log" 应保持大小写，只有资源名转成小写',
      },
    ).toBe("/api/v1/namespaces/Prod/configmaps/a/Log");
  });

  lab.test(
    "url.query",
    { en: "Query parameters are sorted by name and escaped", zh: "查询参数按名称排序，并做转义" },
    (t) => {
      const request = core(t)
        .get()
        .resource("pods")
        .param("labelSelector", "app in (a,b),tier!=db")
        .param("fieldSelector", "spec.nodeName=n 1");
      t.expect(request.url(), {
        en: "The parameters labelSelector and fieldSelector should be sorted by name, with their values escaped",
        zh: "参数 labelSelector 和 fieldSelector 应按名称排序，值要转义",
      }).toBe(
        "/api/v1/pods?fieldSelector=spec.nodeName%3Dn+1&labelSelector=app+in+%28a%2Cb%29%2Ctier%21%3Ddb",
      );
      t.expect(
        core(t).get().resource("pods").param("z", "2").param("z", "1").param("a", "3").url(),
        {
          en: 'After param("z", "2"), param("z", "1") and param("a", "3"), the two values of z should keep their order',
          zh: '依次调用 param("z", "2")、param("z", "1")、param("a", "3") 后，z 的两个值应保持原来的顺序',
        },
      ).toBe("/api/v1/pods?a=3&z=2&z=1");
      t.expect(
        core(t).get().param("a1", "x").param("b&c", "").param("a", "y").param("a1", "x").url(),
        {
          en: 'The test added a1=x, a parameter named "b&c" with an empty value, a=y, and a1=x again. All four should be kept, sorted by name only, with names escaped too',
          zh: '测试依次添加了 a1=x、名为 "b&c" 的空值参数、a=y，以及又一个 a1=x。四个参数都应保留，只按名称排序，名称也要转义',
        },
      ).toBe("/api/v1?a=y&a1=x&a1=x&b%26c=");
    },
  );

  lab.test(
    "url.options",
    {
      en: "Options become query parameters, unless they are unset, empty, false or 0",
      zh: "选项转成查询参数，未设置、为空、false 或 0 的除外",
    },
    (t) => {
      const options = {
        labelSelector: "app=web",
        fieldSelector: "",
        limit: 500,
        continue: undefined,
        watch: false,
        allowWatchBookmarks: true,
        dryRun: ["All", "None"],
      };
      t.expect(core(t).get().resource("pods").versionedParams(options).url(), {
        en: "versionedParams should skip the empty field selector and watch: false, and add one parameter for each dryRun item",
        zh: "versionedParams 应跳过空的字段选择器和 watch: false，并为 dryRun 的每一项各加一个参数",
      }).toBe(
        "/api/v1/pods?allowWatchBookmarks=true&dryRun=All&dryRun=None&labelSelector=app%3Dweb&limit=500",
      );
      const request = core(t)
        .get()
        .param("a", "1")
        .versionedParams({ limit: 0, resourceVersion: "0", dryRun: [] })
        .versionedParams({ a: 2, b: 1 });
      t.expect(request.url(), {
        en: 'versionedParams should skip limit: 0 and an empty list, keep the string "0", and add to the parameters that are already set',
        zh: 'versionedParams 应跳过 limit: 0 和空列表，保留字符串 "0"，且不覆盖已有的参数',
      }).toBe("/api/v1?a=1&a=2&b=1&resourceVersion=0");
    },
  );

  lab.test(
    "url.mistakes",
    {
      en: "do() rejects with the first builder error, without sending anything",
      zh: "do() 抛出构造请求时的第一个错误，且不发送请求",
    },
    async (t) => {
      const scene = new Scene(t, () => json({}));
      const client = new t.student.rest_client.RESTClient(scene.config, "", "v1");

      const cases = [
        [
          'name("")',
          () => client.get().resource("pods").name("").namespace("a/b"),
          "resource name may not be empty",
        ],
        [
          'name("../nodes")',
          () => client.get().resource("pods").name("../nodes"),
          `invalid resource name "../nodes": [may not contain '/']`,
        ],
        [
          'name("..")',
          () => client.get().resource("pods").name(".."),
          `invalid resource name "..": [may not be '..']`,
        ],
        [
          'namespace("a").namespace("b")',
          () => client.get().namespace("a").namespace("b").resource("pods"),
          `namespace already set to "a", cannot change to "b"`,
        ],
        [
          'resource("pods").resource("nodes")',
          () => client.get().resource("pods").resource("nodes"),
          `resource already set to "pods", cannot change to "nodes"`,
        ],
        [
          'namespace("").namespace("b")',
          () => client.get().namespace("").namespace("b"),
          `namespace already set to "", cannot change to "b"`,
        ],
        [
          'name("a").name("b")',
          () => client.get().name("a").name("b"),
          `resource name already set to "a", cannot change to "b"`,
        ],
        [
          'subResource("a").subResource("b")',
          () => client.get().subResource("a").subResource("b"),
          `subresource already set to "a", cannot change to "b"`,
        ],
        ['name(".")', () => client.get().name("."), `invalid resource name ".": [may not be '.']`],
        [
          'name("a%2Fb")',
          () => client.get().name("a%2Fb"),
          `invalid resource name "a%2Fb": [may not contain '%']`,
        ],
        [
          'namespace("..").name("")',
          () => client.get().namespace("..").name(""),
          `invalid namespace "..": [may not be '..']`,
        ],
        [
          'resource("a/b")',
          () => client.get().resource("a/b"),
          `invalid resource "a/b": [may not contain '/']`,
        ],
        [
          'subResource("a", "..")',
          () => client.get().subResource("a", ".."),
          `invalid subresource "..": [may not be '..']`,
        ],
        [
          'post().namespace("").resource(".")',
          () => client.post().namespace("").resource("."),
          `invalid resource ".": [may not be '.']`,
        ],
      ] as const;

      for (const [what, make, expected] of cases) {
        t.expect(thrownBy(make), {
          en: `Building a request with ${what} should not throw. Save the error for do() instead`,
          zh: `构造带有 ${what} 的请求时不应抛出异常，错误要留给 do()`,
        }).toBe("nothing");

        const request = make();
        let done: Promise<unknown> | undefined;
        t.expect(
          thrownBy(() => {
            (done = request.do()).catch(() => {});
          }),
          {
            en: `For a request with ${what}, do() should return a rejected promise instead of throwing`,
            zh: `对带有 ${what} 的请求，do() 应返回 rejected 状态的 Promise，而不是同步抛出异常`,
          },
        ).toBe("nothing");

        const ending = await scene.call(`${what} … do()`, () => done ?? Promise.resolve());
        t.expect(shown(ending), {
          en: `For a request with ${what}, do() should reject with the specified message`,
          zh: `对带有 ${what} 的请求，do() 应以规定的消息报错`,
        }).toBe(expected);
      }
      t.expect(scene.lines, {
        en: "None of the invalid requests should be sent",
        zh: "无效的请求都不应发送出去",
      }).toEqual([]);

      await scene.call('name("..a.b") … do()', () =>
        client.get().resource("pods").name("..a.b").do(),
      );
      t.expect(scene.lines, {
        en: 'A name may contain dots, so a request with name("..a.b") should be sent',
        zh: '名称里可以有点号，所以 name("..a.b") 的请求应正常发送',
      }).toEqual(["GET /api/v1/pods/..a.b"]);
    },
  );

  lab.test(
    "url.preflight",
    {
      en: "A request for a single object with an empty namespace is rejected",
      zh: "针对单个对象时，拒绝空的命名空间",
    },
    async (t) => {
      const scene = new Scene(t, () => json({}));
      const client = new t.student.rest_client.RESTClient(scene.config, "", "v1");

      const named = await scene.call('get().namespace("").resource("pods").name("web").do()', () =>
        client.get().namespace("").resource("pods").name("web").do(),
      );
      t.expect(shown(named), {
        en: 'A GET of the pod web with namespace("") should be rejected',
        zh: '用 namespace("") 对 Pod web 发起 GET，应被拒绝',
      }).toBe("an empty namespace may not be set when a resource name is provided");

      const created = await scene.call('post().namespace("").resource("pods").do()', () =>
        client.post().namespace("").resource("pods").body({}).do(),
      );
      t.expect(shown(created), {
        en: 'A POST of a pod with namespace("") should be rejected',
        zh: '用 namespace("") 发起 POST，应被拒绝',
      }).toBe("an empty namespace may not be set during creation");

      await scene.call("a list of all namespaces", () =>
        client.get().namespace("").resource("pods").do(),
      );
      t.expect(scene.lines, {
        en: "Only the list across all namespaces should be sent",
        zh: "只有跨所有命名空间的 list 应发送出去",
      }).toEqual(["GET /api/v1/pods"]);

      for (const verb of ["put", "delete"] as const) {
        const what = `${verb}().namespace("").resource("pods").name("web").do()`;
        const ending = await scene.call(what, () =>
          client[verb]().namespace("").resource("pods").name("web").do(),
        );
        t.expect(shown(ending), {
          en: `${what} should be rejected because of its empty namespace`,
          zh: `${what} 应因命名空间为空而被拒绝`,
        }).toBe("an empty namespace may not be set when a resource name is provided");
      }

      for (const [what, request, expected] of [
        ['post().resource("nodes")', client.post().resource("nodes"), "POST /api/v1/nodes"],
        [
          'get().resource("nodes").name("n1")',
          client.get().resource("nodes").name("n1"),
          "GET /api/v1/nodes/n1",
        ],
        [
          'delete().namespace("").resource("pods")',
          client.delete().namespace("").resource("pods"),
          "DELETE /api/v1/pods",
        ],
        [
          'patch(…).namespace("").resource("nodes").name("n1")',
          client.patch("application/merge-patch+json").namespace("").resource("nodes").name("n1"),
          "PATCH /api/v1/nodes/n1",
        ],
      ] as const) {
        const before = scene.lines.length;
        await scene.call(what, () => request.do());
        t.expect(scene.lines.slice(before), {
          en: `The empty namespace check does not apply to ${what}, so it should be sent`,
          zh: `空命名空间的检查不适用于 ${what}，它应正常发送`,
        }).toEqual([expected]);
      }
    },
  );
}
