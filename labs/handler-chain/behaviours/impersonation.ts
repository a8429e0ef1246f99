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
      en: "A user with permission can impersonate another user",
      zh: "有权限的用户可以伪装成其他用户",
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
        {
          user: userIn(object),
          checks: server.road.filter((step) => step.startsWith("authorizer")).sort(),
        },
        {
          en: "root impersonates bob with the groups devs and ops. The filter should check permission for the user and each group, and the next handler should see bob",
          zh: "root 伪装成属于 devs 和 ops 组的 bob。应分别检查伪装该用户和每个组的权限，下一个处理器应看到 bob",
        },
      ).toEqual({
        user: { username: "bob", groups: ["devs", "ops", "system:authenticated"] },
        checks: [
          "authorizer: root impersonate groups/devs",
          "authorizer: root impersonate groups/ops",
          "authorizer: root impersonate users/bob",
        ],
      });
    },
  );

  lab.test(
    "impersonation.accounts",
    {
      en: "Impersonated service accounts get their default groups, and the anonymous user gets system:unauthenticated",
      zh: "被伪装的 ServiceAccount 获得默认的组，匿名用户属于 system:unauthenticated",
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
      t.expect(
        { checks: asked, user: userIn(account.object) },
        {
          en: "root impersonates the service account web in the namespace shop, with no groups. The filter should check that service account (shown as resource/namespace/name) and give it the default groups",
          zh: "root 伪装成 shop 命名空间的 ServiceAccount web，未指定组。应针对该 ServiceAccount 检查权限（显示为 资源/命名空间/名称），并给它加上默认的组",
        },
      ).toEqual({
        checks: [`serviceaccounts/shop/web`],
        user: {
          username: web,
          groups: ["system:authenticated", "system:serviceaccounts", "system:serviceaccounts:shop"],
        },
      });
      const named = await server.send(
        request("GET", pods, { as: "root", "impersonate-user": web, "impersonate-group": "devs" }),
      );
      t.expect(userIn(named.object), {
        en: "When root impersonates the service account with the group devs, that group should replace the default service account groups",
        zh: "伪装成该 ServiceAccount 并指定 devs 组时，devs 应取代默认的 ServiceAccount 组",
      }).toEqual({ username: web, groups: ["devs", "system:authenticated"] });
      const anonymous = await server.send(
        request("GET", pods, { as: "root", "impersonate-user": "system:anonymous" }),
      );
      t.expect(userIn(anonymous.object), {
        en: "When root impersonates the anonymous user, the group should be system:unauthenticated",
        zh: "root 伪装成匿名用户时，所属的组应是 system:unauthenticated",
      }).toEqual({
        username: "system:anonymous",
        groups: ["system:unauthenticated"],
      });
    },
  );

  lab.test(
    "impersonation.forbidden",
    {
      en: "Impersonation gets a 403 unless the user and every group are allowed",
      zh: "用户和每个组都要获准伪装，否则返回 403",
    },
    async (t) => {
      const server = scene(t, (what) => what === "users/bob");
      t.expect(
        told(await server.send(request("GET", pods, { as: "alice", "impersonate-user": "carol" }))),
        {
          en: "alice is only allowed to impersonate bob, so impersonating carol should be forbidden",
          zh: "alice 只能伪装成 bob，伪装成 carol 应被拒绝",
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
          en: "alice is allowed to impersonate bob, but adding the group system:masters should be forbidden",
          zh: "alice 可以伪装成 bob，但同时指定 system:masters 组应被拒绝",
        },
      ).toBe("403 Forbidden");
      t.expect(
        told(await server.send(request("GET", pods, { as: "alice", "impersonate-group": "devs" }))),
        {
          en: "A request that impersonates a group but no user should get a 500",
          zh: "只指定了要伪装的组而没有用户，应返回 500",
        },
      ).toBe("500 InternalError");
    },
  );

  lab.test(
    "impersonation.headers",
    {
      en: "Impersonation headers are removed, and requests without them are unchanged",
      zh: "伪装请求头在处理后被移除，不带这些请求头的请求保持不变",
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
      t.expect(
        { remainingHeaders: left, userWithoutImpersonation: userIn(plain.object) },
        {
          en: "The next handler should see no impersonation headers, and a request without them should keep its user",
          zh: "下一个处理器不应再看到伪装请求头；不带这些请求头的请求，用户应保持不变",
        },
      ).toEqual({
        remainingHeaders: [],
        userWithoutImpersonation: { username: "alice", groups: ["system:authenticated"] },
      });
    },
  );

  lab.test(
    "impersonation.context",
    {
      en: "The sender becomes context.impersonator, and the impersonated user inherits nothing from the sender",
      zh: "发送者记入 context.impersonator，被伪装的用户不继承发送者的任何信息",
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
        t.expect(
          { user: userIn(context), impersonator: context.impersonator, forwarded: passed },
          {
            en: `alice sends a request with the headers ${JSON.stringify(headers)}. The context or the forwarded request is wrong. The test reads the context object that it passed in, so changes to a copy do not count`,
            zh: `alice 发送的请求带有请求头 ${JSON.stringify(headers)}。context 或转发的请求与预期不符。测试读取的是它传入的那个 context 对象，修改副本不起作用`,
          },
        ).toEqual({
          user: user ?? alice,
          impersonator: user && alice,
          forwarded: [request("POST", pods, rest)],
        });
      }
    },
  );

  lab.test(
    "impersonation.each-check",
    {
      en: "Each impersonation check is made for the sender in the core API group, and any failed check stops the request",
      zh: "每次伪装检查都以发送者的身份、在核心 API 组中进行，任何一次不通过都会终止请求",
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
            en: `alice scales a Deployment in the namespace bank while impersonating the service account shop/robot with the groups ops and qa. The authorizer got the wrong attributes in the check for ${name}`,
            zh: `alice 伪装成 ServiceAccount shop/robot（组为 ops 和 qa），对 bank 命名空间的 Deployment 扩缩容。检查 ${name} 时，授权器收到的属性不对`,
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
          t.expect(
            {
              nextCalls: result?.passed.length ?? 0,
              user: context.user?.username,
              impersonator: context.impersonator,
            },
            {
              en: `The check for ${name} ends with ${failure}, and the others succeed. The next handler should not be called, and the context should not change`,
              zh: `对 ${name} 的检查${failure === "Deny" ? "返回 Deny" : "出错"}，其余都通过。不应调用下一个处理器，也不应修改 context`,
            },
          ).toEqual({ nextCalls: 0, user: "alice", impersonator: undefined });
        }
      }
    },
  );
}
