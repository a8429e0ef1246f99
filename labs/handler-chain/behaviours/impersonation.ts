import type { AuthorizerAttributes, UserInfo } from "@reconcile/api";
import { alice, contextOf, through } from "./direct";
import { behind, pods } from "./filter-scene";
import { request, told } from "./scene";
import type { Builder, Context } from "./student";

export function impersonationTests(lab: Builder): void {
  /** @param allow is asked of "users/bob", "groups/devs", "serviceaccounts/shop/web" */
  const scene = (t: Context, allow: (name: string) => boolean = () => true) =>
    behind(t, ({ authorizer }) => t.student.impersonation.withImpersonation(authorizer), {
      authorize: ({ verb, resource, namespace, name }) => ({
        decision:
          verb === "impersonate" && allow(`${resource}/${namespace && `${namespace}/`}${name}`)
            ? "Allow"
            : "NoOpinion",
      }),
    });
  /** The groups are a set: their order is up to the student. */
  const userIn = (object: unknown) => {
    const user = (object as { user?: UserInfo } | undefined)?.user;
    return user && { ...user, ...(user.groups ? { groups: [...user.groups].sort() } : {}) };
  };

  lab.test(
    "impersonation.acts",
    {
      en: "A user who may impersonate another one acts as that user",
      zh: "有权伪装成某个用户，就以那个用户的身份行事",
    },
    async (t) => {
      const server = scene(t);
      const { object } = await server.send(
        request("GET", pods, {
          as: "root",
          "impersonate-user": "bob",
          "impersonate-group": "devs, ops",
        }),
      );
      t.expect(
        [userIn(object), server.road.filter((step) => step.startsWith("authorizer")).sort()],
        {
          en: "root impersonates bob, with the groups devs and ops: the user that the next handler sees, and the permissions that were checked",
          zh: "root 伪装成属于 devs 和 ops 组的 bob：后面的处理器看到的用户，以及为此向授权器询问了什么",
        },
      ).toEqual([
        { username: "bob", groups: ["devs", "ops", "system:authenticated"] },
        [
          "authorizer: root impersonate groups/devs",
          "authorizer: root impersonate groups/ops",
          "authorizer: root impersonate users/bob",
        ],
      ]);
    },
  );

  lab.test(
    "impersonation.accounts",
    {
      en: "A service account gets its usual groups, and the anonymous user does not count as authenticated",
      zh: "伪装成 ServiceAccount，按 serviceaccounts 询问，并属于它们共有的组；匿名用户不算已认证",
    },
    async (t) => {
      const asked: string[] = [];
      const server = scene(t, (what) => {
        asked.push(what);
        return true;
      });
      const web = "system:serviceaccount:shop:web";
      const account = await server.send(
        request("GET", pods, { as: "root", "impersonate-user": web }),
      );
      t.expect([asked, userIn(account.object)], {
        en: "root impersonates the service account web in the namespace shop, and names no groups: the permissions that were checked (resource/namespace/name), and the user",
        zh: "伪装成 shop 命名空间里的 ServiceAccount web，不指明组：为此向授权器询问了什么（资源/命名空间/名称），以及得到的用户",
      }).toEqual([
        [`serviceaccounts/shop/web`],
        {
          username: web,
          groups: ["system:authenticated", "system:serviceaccounts", "system:serviceaccounts:shop"],
        },
      ]);
      const named = await server.send(
        request("GET", pods, { as: "root", "impersonate-user": web, "impersonate-group": "devs" }),
      );
      t.expect(userIn(named.object), {
        en: "The same service account with the group devs, which replaces the usual groups of service accounts",
        zh: "同一个 ServiceAccount，并指定 devs 组：指定的组取代它原有的组",
      }).toEqual({ username: web, groups: ["devs", "system:authenticated"] });
      const anonymous = await server.send(
        request("GET", pods, { as: "root", "impersonate-user": "system:anonymous" }),
      );
      t.expect(userIn(anonymous.object), {
        en: "root impersonates the anonymous user",
        zh: "伪装成匿名用户",
      }).toEqual({
        username: "system:anonymous",
        groups: ["system:unauthenticated"],
      });
    },
  );

  lab.test(
    "impersonation.forbidden",
    {
      en: "The user and each of the groups need permission; without it the answer is a 403",
      zh: "用户和每个组都要有权伪装，缺一就拒绝",
    },
    async (t) => {
      const server = scene(t, (what) => what === "users/bob");
      t.expect(
        told(await server.send(request("GET", pods, { as: "alice", "impersonate-user": "carol" }))),
        {
          en: "alice may only impersonate bob, and tries carol",
          zh: "alice 只能伪装成 bob，却要伪装成 carol",
        },
      ).toBe("403 Forbidden");
      t.expect(
        told(
          await server.send(
            request("GET", pods, {
              as: "alice",
              "impersonate-user": "bob",
              "impersonate-group": "system:masters",
            }),
          ),
        ),
        {
          en: "alice may impersonate bob, but not the group system:masters",
          zh: "alice 能伪装成 bob，但不能伪装成 system:masters 组的成员",
        },
      ).toBe("403 Forbidden");
      t.expect(
        told(await server.send(request("GET", pods, { as: "alice", "impersonate-group": "devs" }))),
        { en: "A request with a group to impersonate, but no user", zh: "只给了组，没给用户" },
      ).toBe("500 InternalError");
    },
  );

  lab.test(
    "impersonation.headers",
    {
      en: "The impersonation headers are removed, and without them nothing happens",
      zh: "用完就移除伪装请求头；没有这些请求头就什么都不做",
    },
    async (t) => {
      const server = scene(t);
      const acting = await server.send(
        request("GET", pods, {
          as: "root",
          "impersonate-user": "bob",
          "impersonate-group": "devs",
        }),
      );
      const left = Object.keys(
        (acting.object as { headers?: object } | undefined)?.headers ?? {},
      ).filter((name) => name.startsWith("impersonate"));
      const plain = await server.send(request("GET", pods, { as: "alice" }));
      t.expect([left, userIn(plain.object)], {
        en: "Impersonation headers that the next handler still sees, and the user of a request without any",
        zh: "后面的处理器还能看到的伪装请求头，以及没有这些头的请求的用户",
      }).toEqual([[], { username: "alice", groups: ["system:authenticated"] }]);
    },
  );

  lab.test(
    "impersonation.context",
    {
      en: "The context names the sender as impersonator, and the new user inherits nothing from them",
      zh: "context 把发送者记为 impersonator，新用户不继承发送者的任何信息",
    },
    async (t) => {
      const filter = t.student.impersonation.withImpersonation({
        authorize: async () => ({ decision: "Allow" }),
      });
      const rest = { as: "", body: {}, "x-impersonate-note": "kept" };
      for (const [headers, user] of [
        [{ "impersonate-user": "bob" }, { username: "bob", groups: ["system:authenticated"] }],
        [
          { "impersonate-user": "system:anonymous", "impersonate-group": "ops,qa" },
          { username: "system:anonymous", groups: ["ops", "qa", "system:unauthenticated"] },
        ],
        [{}, undefined],
      ] satisfies [object, UserInfo | undefined][]) {
        const sent = request("POST", pods, { ...rest, ...headers });
        const context = contextOf(t, sent);
        const { passed } = await through(filter, sent, context);
        t.expect([userIn(context), context.impersonator, passed], {
          en: `alice sends a request with the headers ${JSON.stringify(headers)}. The context's user and impersonator, and the requests that reach the next handler`,
          zh: `alice 发送的请求带有请求头 ${JSON.stringify(headers)}。context 里的 user 和 impersonator，以及到达下一个 handler 的请求`,
        }).toEqual([user ?? alice, user && alice, [request("POST", pods, rest)]]);
      }
    },
  );

  lab.test(
    "impersonation.each-check",
    {
      en: "Every check is about the sender and the core group, and any one that fails stops the request",
      zh: "每次检查都针对发送者和核心组，任何一次不通过都会终止请求",
    },
    async (t) => {
      const sent = request("PUT", "/apis/apps/v1/namespaces/bank/deployments/web/scale", {
        "impersonate-user": "system:serviceaccount:shop:robot",
        "impersonate-group": "ops,qa",
      });
      const asked: Partial<AuthorizerAttributes>[] = [];
      const recording = t.student.impersonation.withImpersonation({
        authorize: async ({
          user,
          resourceRequest,
          apiGroup,
          namespace,
          resource,
          subresource,
          name,
        }) => {
          asked.push({ user, resourceRequest, apiGroup, namespace, resource, subresource, name });
          return { decision: "Allow" };
        },
      });
      await through(recording, sent, contextOf(t, sent));
      for (const [resource, namespace, name] of [
        ["serviceaccounts", "shop", "robot"],
        ["groups", "", "ops"],
        ["groups", "", "qa"],
      ] as const) {
        t.expect(
          asked.find((one) => one.name === name),
          {
            en: `alice scales a Deployment in bank as the service account shop/robot, with the groups ops and qa. The attributes of the check for ${name}`,
            zh: `alice 以 ServiceAccount shop/robot 的身份（组为 ops 和 qa）扩缩 bank 中的 Deployment。针对 ${name} 的那次检查的属性`,
          },
        ).toEqual({
          user: alice,
          resourceRequest: true,
          apiGroup: "",
          namespace,
          resource,
          subresource: "",
          name,
        });
        for (const failure of ["Deny", "an error"]) {
          const context = contextOf(t, sent);
          const filter = t.student.impersonation.withImpersonation({
            authorize: async (attributes) => {
              if (attributes.name !== name) return { decision: "Allow" };
              if (failure === "Deny") return { decision: "Deny" };
              throw new Error("the authorizer fails");
            },
          });
          const result = await through(filter, sent, context).catch(() => undefined);
          t.expect([result?.passed.length ?? 0, context.user?.username, context.impersonator], {
            en: `The check for ${name} ends with ${failure}, and the others are allowed. How often the next handler was called, and the context's user and impersonator`,
            zh: `针对 ${name} 的检查${failure === "Deny" ? "返回 Deny" : "出错"}，其余都被允许。下一个 handler 被调用的次数，以及 context 里的 user 和 impersonator`,
          }).toEqual([0, "alice", undefined]);
        }
      }
    },
  );
}
