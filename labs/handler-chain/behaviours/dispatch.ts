import {
  newConflict,
  type HttpRequest,
  type RESTStorage,
  type ServedResource,
  type StorageContext,
} from "@reconcile/api";
import { finiteWatch } from "@/labs/world/testing/fakes";
import { alice, contextOf, ok } from "./direct";
import { answerOf, request, told, type Answer } from "./scene";
import type { Builder, Context } from "./student";

const pods = "/api/v1/namespaces/shop/pods";
const body = { metadata: { name: "web", labels: { app: "web" } } };
const stored = { metadata: { name: "stored" } };
const merge = "application/merge-patch+json";
const where = { namespace: "shop", user: alice };
const reading = "?resourceVersion=7";
const readOptions = { resourceVersion: "7" };
const query = "?dryRun=All";
const options = { dryRun: ["All"] };

/** For each method of a storage: a request for it, and the arguments that it must get. */
const verbs: readonly [keyof RESTStorage, HttpRequest, unknown[]][] = [
  ["get", request("GET", `${pods}/web${reading}`), [where, "web", readOptions]],
  ["list", request("GET", pods + reading), [where, readOptions]],
  ["watch", request("GET", `${pods}${reading}&watch=1`), [where, readOptions]],
  ["create", request("POST", pods + query, { body }), [where, body, options]],
  ["update", request("PUT", `${pods}/web${query}`, { body }), [where, "web", body, options]],
  [
    "patch",
    request("PATCH", `${pods}/web${query}`, { body, "content-type": merge }),
    [where, "web", merge, body, options],
  ],
  ["delete", request("DELETE", `${pods}/web${query}`), [where, "web", options]],
  [
    "deleteCollection",
    request("DELETE", pods + query, { body: { gracePeriodSeconds: 0 } }),
    [where, { ...options, gracePeriodSeconds: 0 }, options],
  ],
];

/** A storage with all methods but `without`. They use `this`, like the methods of a class. */
function recording({ without, error }: { without?: string; error?: Error } = {}): RESTStorage & {
  calls: unknown[][];
} {
  const storage = { calls: [] as unknown[][] };
  for (const [method] of verbs) {
    if (method === without) continue;
    Object.assign(storage, {
      async [method](
        this: typeof storage,
        context: Partial<StorageContext> | undefined,
        ...args: unknown[]
      ) {
        // A router may also offer `warnings`.
        this.calls.push([method, { namespace: context?.namespace, user: context?.user }, ...args]);
        if (error) throw error;
        if (method === "watch") return finiteWatch([]);
        return method === "update" ? { object: stored, created: false } : stored;
      },
    });
  }
  return storage;
}

/** Routes one request to resources of the core group that all have this storage. */
async function route(t: Context, storage: RESTStorage, sent: HttpRequest): Promise<Answer> {
  const resources = ["pods/binding", "pods", "nodes", "namespaces/finalize"].map(
    (resource): ServedResource => ({
      group: "",
      version: "v1",
      resource,
      kind: "Any",
      namespaced: resource.startsWith("pods"),
      storage,
    }),
  );
  const response = await t.student.router.routeTo(resources, async () => ({ ...ok, status: 204 }))(
    sent,
    contextOf(t, sent),
  );
  return answerOf(response ?? "no response: is a return missing?");
}

const line = ({ method, url }: HttpRequest): string => `${method} ${url}`;

export function dispatchTests(lab: Builder): void {
  lab.test(
    "route.arguments",
    {
      en: "Each verb passes the user, body and options to the storage and returns its result",
      zh: "每个动词都把用户、请求体和选项传给存储，并以存储的结果作为响应",
    },
    async (t) => {
      for (const [method, sent, args] of verbs) {
        const storage = recording();
        const { object } = await route(t, storage, sent);
        t.expect(storage.calls, {
          en: `${line(sent)} should make one storage call, with the right method and arguments`,
          zh: `${line(sent)} 应调用一次存储，且方法和参数正确`,
        }).toEqual([[method, ...args]]);
        if (method !== "watch") {
          t.expect(object, {
            en: `The response to ${line(sent)} should contain the object that the storage returned`,
            zh: `${line(sent)} 的响应应是存储返回的对象`,
          }).toEqual(stored);
        }
      }
      const storage = recording();
      await route(t, storage, request("POST", `${pods}/db/binding`, { body }));
      t.expect(storage.calls[0]?.[2], {
        en: "A POST to pods/db/binding has the name web in its body. The created object should take the name db from the path",
        zh: "POST pods/db/binding 的请求体里名称是 web。创建的对象应使用路径中的名称 db",
      }).toEqual({ metadata: { ...body.metadata, name: "db" } });
    },
  );

  lab.test(
    "route.missing-method",
    {
      en: "Each verb gets a 405 if the storage lacks its method",
      zh: "存储缺少对应的方法时，每个动词都得到 405",
    },
    async (t) => {
      for (const [method, sent] of [
        ...verbs,
        ["options", request("OPTIONS", `${pods}/web`)] as const,
      ]) {
        t.expect(told(await route(t, recording({ without: method }), sent)), {
          en: `The storage has no ${method} method, so ${line(sent)} should get a 405`,
          zh: `存储没有 ${method} 方法，${line(sent)} 应得到 405`,
        }).toBe("405 MethodNotAllowed");
      }
    },
  );

  lab.test(
    "route.scope",
    {
      en: "The API group and scope must match, and only list and watch can span all namespaces",
      zh: "API 组和作用域必须匹配，只有 list 和 watch 可以跨命名空间",
    },
    async (t) => {
      const missing = "404 NotFound";
      for (const [method, url, expected] of [
        ["GET", "/apis/apps/v1/namespaces/shop/pods", missing],
        ["GET", "/api/v1/namespaces/shop/pod", missing],
        ["GET", "/api/v1/widgets", missing],
        ["GET", "/api/v1/pods?watch=true", 'watch in ""'],
        ["POST", "/api/v1/pods", missing],
        ["DELETE", "/api/v1/pods", missing],
        ["GET", "/api/v1/namespaces/shop/nodes", missing],
        ["POST", "/api/v1/nodes", 'create in ""'],
        ["PUT", "/api/v1/namespaces/shop/finalize", 'update in ""'],
        ["GET", "/apis/apps/v1", "204"],
      ] as const) {
        const storage = recording();
        const answer = await route(
          t,
          storage,
          request(method, url, method === "GET" ? {} : { body: { metadata: { name: "shop" } } }),
        );
        const [called, first] = storage.calls[0] ?? [];
        t.expect(
          called === undefined
            ? told(answer)
            : `${String(called)} in "${(first as typeof where).namespace}"`,
          {
            en: `${method} ${url} was routed incorrectly. The core group serves pods, nodes and namespaces/finalize, and the fallback handler returns 204. The values below show the storage method that was called and its namespace, or the response if the storage was not called`,
            zh: `${method} ${url} 的路由结果不对。核心组提供 pods、nodes 和 namespaces/finalize，兜底处理器 otherwise 返回 204。下面是调用的存储方法和命名空间，未调用存储时则是响应`,
          },
        ).toBe(expected);
      }
    },
  );
}

export function dispatchErrorTests(lab: Builder): void {
  lab.test(
    "route.formats",
    {
      en: "Every request body is validated, and all four patch types are accepted",
      zh: "每个带请求体的动词都要检查请求体，四种 patch 类型都要接受",
    },
    async (t) => {
      const bad = "400 BadRequest";
      const unsupported = "415 UnsupportedMediaType";
      for (const [method, type, text, expected] of [
        ["PUT", "application/json", "[]", bad],
        ["PUT", merge, "{}", unsupported],
        ["POST", merge, "{}", unsupported],
        ["POST", "text/plain", "{}", unsupported],
        ["POST", "application/json", '"web"', bad],
        ["DELETE", "application/json", "{", bad],
        ["PATCH", "", "{}", unsupported],
        ["PATCH", merge, "[]", bad],
        ["PATCH", merge, "null", bad],
        ["PATCH", "application/json-patch+json; charset=utf-8", "[]", "200"],
        ["PATCH", "application/strategic-merge-patch+json", "{}", "200"],
        ["PATCH", "application/apply-patch+yaml", "{}", "200"],
      ] as const) {
        const storage = recording();
        const sent = request(method, method === "POST" ? pods : `${pods}/web`, {
          body: text,
          ...(type && { "content-type": type }),
        });
        t.expect(
          {
            response: told(await route(t, storage, sent)),
            patchTypes: storage.calls.map((call) => call[3]),
          },
          {
            en: `A ${method} with the content type "${type}" and the body ${text} was handled incorrectly`,
            zh: `${method} 请求的内容类型为 "${type}"，请求体为 ${text}，处理结果与预期不符`,
          },
        ).toEqual({
          response: expected,
          patchTypes: expected === "200" ? [type.split(";")[0]] : [],
        });
      }
    },
  );

  lab.test(
    "route.any-error",
    {
      en: "Storage errors are handled the same way for every verb",
      zh: "无论哪个动词，存储的错误都以同样的方式处理",
    },
    async (t) => {
      for (const [method, sent] of verbs) {
        for (const [error, expected] of [
          [newConflict({ group: "", resource: "pods" }, "web"), "409 Conflict"],
          [new SyntaxError("a bug in the storage"), "rethrown"],
        ] as const) {
          const ended = await route(t, recording({ error }), sent).then(told, (thrown: unknown) =>
            thrown === error ? "rethrown" : String(thrown),
          );
          t.expect(ended, {
            en: `The storage's ${method} throws ${String(error)}. A StatusError should become the response, and any other error should be rethrown`,
            zh: `存储的 ${method} 抛出 ${String(error)}。StatusError 应转换成响应，其他异常应继续抛出`,
          }).toBe(expected);
        }
      }
    },
  );
}
