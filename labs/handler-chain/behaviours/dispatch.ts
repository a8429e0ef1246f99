import {
  newConflict,
  type HttpRequest,
  type RESTStorage,
  type ServedResource,
  type StorageContext,
} from "@reconcile/api";
import { alice, contextOf, ok } from "./direct";
import { answerOf, request, told, type Answer } from "./scene";
import type { Builder, Context } from "./student";

const pods = "/api/v1/namespaces/shop/pods";
const body = { metadata: { name: "web", labels: { app: "web" } } };
const stored = { metadata: { name: "stored" } };
const merge = "application/merge-patch+json";
const where = { namespace: "shop", user: alice };
const [reading, readOptions] = ["?resourceVersion=7", { resourceVersion: "7" }];
const [query, options] = ["?dryRun=All", { dryRun: ["All"] }];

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
        if (method === "watch") return { next: async () => undefined, stop() {} };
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
      en: "Each verb passes the user, the body and the options to the storage, and answers with its result",
      zh: "每个动词都把用户、请求体和选项传给存储，并以存储的结果作为响应",
    },
    async (t) => {
      for (const [method, sent, args] of verbs) {
        const storage = recording();
        const { object } = await route(t, storage, sent);
        t.expect(storage.calls, {
          en: `The method and arguments of the calls to the storage for ${line(sent)}`,
          zh: `${line(sent)} 调用存储时的方法和参数`,
        }).toEqual([[method, ...args]]);
        if (method !== "watch")
          t.expect(object, {
            en: `The answer to ${line(sent)}. It must be the object that the storage returned`,
            zh: `${line(sent)} 的响应，应当是存储返回的对象`,
          }).toEqual(stored);
      }
      const storage = recording();
      await route(t, storage, request("POST", `${pods}/db/binding`, { body }));
      t.expect(storage.calls[0]?.[2], {
        en: "The object that is created by a POST of pods/db/binding whose body has the name web",
        zh: "POST pods/db/binding，请求体里的名字是 web。实际创建的对象",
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
      ])
        t.expect(told(await route(t, recording({ without: method }), sent)), {
          en: `The answer to ${line(sent)}, if the storage has all methods but ${method}`,
          zh: `存储有除 ${method} 之外的所有方法，${line(sent)} 的响应`,
        }).toBe("405 MethodNotAllowed");
    },
  );

  lab.test(
    "route.scope",
    {
      en: "Group and scope must fit; only list and watch reach across all namespaces",
      zh: "组和作用域必须相符；只有 list 和 watch 可以跨越所有命名空间",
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
            en: `${method} ${url}: the storage's method and the namespace that it got, or else the answer. The core group has pods, nodes and namespaces/finalize; otherwise answers 204`,
            zh: `${method} ${url}：被调用的存储方法及其收到的命名空间；没有调用时则是响应。核心组有 pods、nodes 和 namespaces/finalize，otherwise 返回 204`,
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
      en: "Every verb with a body checks it, and each of the four patch types is accepted",
      zh: "每个带请求体的动词都要检查请求体，四种 patch 类型都要接受",
    },
    async (t) => {
      const [bad, unsupported] = ["400 BadRequest", "415 UnsupportedMediaType"];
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
        t.expect([told(await route(t, storage, sent)), storage.calls.map((call) => call[3])], {
          en: `A ${method} with the content type "${type}" and the body ${text}. The answer, and the patch type in each call to the storage`,
          zh: `${method} 请求，内容类型为 "${type}"，请求体为 ${text}。响应，以及每次调用存储时的 patch 类型`,
        }).toEqual([expected, expected === "200" ? [type.split(";")[0]] : []]);
      }
    },
  );

  lab.test(
    "route.any-error",
    {
      en: "Errors of the storage are handled in the same way for every verb",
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
            en: `The storage's ${method} throws ${String(error)}`,
            zh: `存储的 ${method} 抛出 ${String(error)}`,
          }).toBe(expected);
        }
      }
    },
  );
}
