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
      en: "An object in the core group: /api/<version>/namespaces/<namespace>/<resource>/<name>",
      zh: "核心组对象的路径：/api/<版本>/namespaces/<命名空间>/<资源>/<名称>",
    },
    (t) => {
      t.expect(core(t).get().namespace("default").resource("pods").name("web").url(), {
        en: 'url() of get().namespace("default").resource("pods").name("web"), with a client for v1 of the core group',
        zh: '核心组 v1 的客户端：get().namespace("default").resource("pods").name("web") 的 url()',
      }).toBe("/api/v1/namespaces/default/pods/web");
      t.expect(core(t).get().name("web").resource("pods").namespace("default").url(), {
        en: "The same calls in another order",
        zh: "换一种调用顺序，结果应当一样",
      }).toBe("/api/v1/namespaces/default/pods/web");
    },
  );

  lab.test(
    "url.named-group",
    {
      en: "An object in a named group: /apis/<group>/<version>/…",
      zh: "具名组对象的路径：/apis/<组>/<版本>/…",
    },
    (t) => {
      t.expect(apps(t).get().namespace("default").resource("deployments").name("web").url(), {
        en: "The Deployment web in the namespace default, with a client for apps/v1",
        zh: "apps/v1 的客户端：命名空间 default 里的 Deployment web",
      }).toBe("/apis/apps/v1/namespaces/default/deployments/web");
    },
  );

  lab.test(
    "url.no-namespace",
    {
      en: "Without a namespace, or with an empty one, the path contains no namespaces",
      zh: "没有命名空间，或命名空间为空字符串时，路径里就没有这一段",
    },
    (t) => {
      t.expect(core(t).get().resource("nodes").name("n1").url(), {
        en: "A node, which has no namespace",
        zh: "Node 不属于任何命名空间",
      }).toBe("/api/v1/nodes/n1");
      t.expect(core(t).get().namespace("").resource("pods").url(), {
        en: 'The pods of all namespaces, with namespace("")',
        zh: 'namespace("")：所有命名空间的 Pod',
      }).toBe("/api/v1/pods");
    },
  );

  lab.test(
    "url.subresource",
    { en: "Subresource and suffix follow the name", zh: "子资源和后缀跟在名称之后" },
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
          en: 'pods, name web, subResource("proxy"), suffix("healthz")',
          zh: '资源 pods，名称 web，subResource("proxy")，suffix("healthz")',
        },
      ).toBe("/api/v1/namespaces/default/pods/web/proxy/healthz");
      t.expect(core(t).get().absPath("/apis", "apps/v1").url(), {
        en: 'absPath("/apis", "apps/v1"), which replaces the beginning of the path',
        zh: 'absPath("/apis", "apps/v1") 取代路径的开头部分',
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
      ] as const)
        for (const call of [1, 2])
          t.expect(request.url(), {
            en: `Call ${call} of url(), after resource("pods").name("web").${what}`,
            zh: `resource("pods").name("web").${what} 之后，第 ${call} 次调用 url()`,
          }).toBe(expected);
    },
  );

  lab.test(
    "url.lower-case",
    { en: "The resource is written in lower case", zh: "资源在路径里是小写的" },
    (t) => {
      t.expect(core(t).get().namespace("default").resource("Pods").name("Web").url(), {
        en: 'resource("Pods") and name("Web"). Only the resource changes to lower case',
        zh: 'resource("Pods")，name("Web")：资源写成小写，名称保持原样',
      }).toBe("/api/v1/namespaces/default/pods/Web");
      t.expect(
        core(t).get().namespace("Prod").resource("ConfigMaps").name("a").subResource("Log").url(),
        {
          en: 'namespace("Prod"), resource("ConfigMaps"), name("a") and subResource("Log")',
          zh: 'namespace("Prod")、resource("ConfigMaps")、name("a")、subResource("Log")',
        },
      ).toBe("/api/v1/namespaces/Prod/configmaps/a/Log");
    },
  );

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
        en: 'param("labelSelector", "app in (a,b),tier!=db"), then param("fieldSelector", "spec.nodeName=n 1")',
        zh: '先 param("labelSelector", "app in (a,b),tier!=db")，再 param("fieldSelector", "spec.nodeName=n 1")',
      }).toBe(
        "/api/v1/pods?fieldSelector=spec.nodeName%3Dn+1&labelSelector=app+in+%28a%2Cb%29%2Ctier%21%3Ddb",
      );
      t.expect(
        core(t).get().resource("pods").param("z", "2").param("z", "1").param("a", "3").url(),
        {
          en: 'param("z", "2"), param("z", "1"), param("a", "3"). Values with the same name keep their order',
          zh: 'param("z", "2")、param("z", "1")、param("a", "3")：一个名称可以有多个值，它们之间保持原来的顺序',
        },
      ).toBe("/api/v1/pods?a=3&z=2&z=1");
      t.expect(
        core(t).get().param("a1", "x").param("b&c", "").param("a", "y").param("a1", "x").url(),
        {
          en: 'param("a1", "x"), param("b&c", ""), param("a", "y"), param("a1", "x"). Sort by the name alone, escape it too, and keep every parameter',
          zh: 'param("a1", "x")、param("b&c", "")、param("a", "y")、param("a1", "x")：只按名称排序，名称也要转义，每个参数都要保留',
        },
      ).toBe("/api/v1?a=y&a1=x&a1=x&b%26c=");
    },
  );

  lab.test(
    "url.options",
    {
      en: "Options become parameters, except those that are unset, empty, false or 0",
      zh: "选项变成查询参数；未设置、为空、为 false 或 0 的不写",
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
        en: "versionedParams with a label selector, an empty field selector, limit 500, watch false, allowWatchBookmarks true, dryRun [All, None]",
        zh: "versionedParams 的参数：标签选择器、空的字段选择器、limit 500、watch 为 false、allowWatchBookmarks 为 true、dryRun [All, None]",
      }).toBe(
        "/api/v1/pods?allowWatchBookmarks=true&dryRun=All&dryRun=None&labelSelector=app%3Dweb&limit=500",
      );
      const request = core(t)
        .get()
        .param("a", "1")
        .versionedParams({ limit: 0, resourceVersion: "0", dryRun: [] })
        .versionedParams({ a: 2, b: 1 });
      t.expect(request.url(), {
        en: 'param("a", "1"), versionedParams({ limit: 0, resourceVersion: "0", dryRun: [] }), versionedParams({ a: 2, b: 1 })',
        zh: 'param("a", "1")、versionedParams({ limit: 0, resourceVersion: "0", dryRun: [] })、versionedParams({ a: 2, b: 1 })',
      }).toBe("/api/v1?a=1&a=2&b=1&resourceVersion=0");
    },
  );

  lab.test(
    "url.mistakes",
    {
      en: "The first mistake is kept: do() rejects with it, and nothing is sent",
      zh: "保留第一个错误：do() 以它拒绝，不发送任何请求",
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
          en: `What is thrown while you build a request with ${what}. Keep the mistake for do() instead`,
          zh: `拼装带有 ${what} 的请求时抛出的内容：错误要留到 do() 才给出`,
        }).toBe("nothing");
        const request = make();
        let done: Promise<unknown> | undefined;
        t.expect(
          thrownBy(() => {
            (done = request.do()).catch(() => {});
          }),
          {
            en: `What do() throws for a request with ${what}. It must return a promise that rejects instead`,
            zh: `对带有 ${what} 的请求调用 do() 时抛出的内容：应当返回一个会被拒绝的 Promise`,
          },
        ).toBe("nothing");
        const ending = await scene.call(`${what} … do()`, () => done ?? Promise.resolve());
        t.expect(shown(ending), {
          en: `The result of do() for a request with ${what}`,
          zh: `带有 ${what} 的请求，do() 的结果`,
        }).toBe(expected);
      }
      t.expect(scene.lines, { en: "Requests that were sent", zh: "发送出去的请求" }).toEqual([]);
      await scene.call('name("..a.b") … do()', () =>
        client.get().resource("pods").name("..a.b").do(),
      );
      t.expect(scene.lines, {
        en: 'Requests that were sent for name("..a.b"). A name may contain dots',
        zh: 'name("..a.b") 发送出去的请求。名称里可以有点号',
      }).toEqual(["GET /api/v1/pods/..a.b"]);
    },
  );

  lab.test(
    "url.preflight",
    {
      en: "A request for a single object with an empty namespace is refused",
      zh: "针对单个对象时，拒绝空的命名空间",
    },
    async (t) => {
      const scene = new Scene(t, () => json({}));
      const client = new t.student.rest_client.RESTClient(scene.config, "", "v1");
      const named = await scene.call('get().namespace("").resource("pods").name("web").do()', () =>
        client.get().namespace("").resource("pods").name("web").do(),
      );
      t.expect(shown(named), {
        en: 'A GET of the pod web with namespace("")',
        zh: '用 namespace("") 对 Pod web 发起 GET',
      }).toBe("an empty namespace may not be set when a resource name is provided");
      const created = await scene.call('post().namespace("").resource("pods").do()', () =>
        client.post().namespace("").resource("pods").body({}).do(),
      );
      t.expect(shown(created), {
        en: 'A POST of a pod with namespace("")',
        zh: '用 namespace("") 对 Pod 发起 POST',
      }).toBe("an empty namespace may not be set during creation");
      await scene.call("a list of all namespaces", () =>
        client.get().namespace("").resource("pods").do(),
      );
      t.expect(scene.lines, {
        en: "Requests that were sent. Only the list of all namespaces is allowed",
        zh: "只有跨所有命名空间的 list 发送出去",
      }).toEqual(["GET /api/v1/pods"]);
      for (const verb of ["put", "delete"] as const) {
        const what = `${verb}().namespace("").resource("pods").name("web").do()`;
        const ending = await scene.call(what, () =>
          client[verb]().namespace("").resource("pods").name("web").do(),
        );
        t.expect(shown(ending), { en: `The result of ${what}`, zh: `${what} 的结果` }).toBe(
          "an empty namespace may not be set when a resource name is provided",
        );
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
          en: `Requests that were sent for ${what}, which is not one of the two refused kinds`,
          zh: `${what} 不属于要拒绝的两类请求。发送出去的请求`,
        }).toEqual([expected]);
      }
    },
  );
}
