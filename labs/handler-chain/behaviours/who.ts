import type { AuthorizerAttributes, AuthorizerResult, RequestContext } from "@reconcile/api";
import { alice, contextOf, through } from "./direct";
import { behind, pods, holding } from "./filter-scene";
import { request, told } from "./scene";
import type { Builder } from "./student";

export function whoTests(lab: Builder): void {
  lab.test(
    "authn.user",
    {
      en: "Authentication identifies the user, and removes the credentials",
      zh: "认证确定用户，并移除凭据",
    },
    async (t) => {
      const scene = behind(t, () => (next) => next);
      const answer = await scene.send(request("GET", pods, { as: "alice" }));
      const { user, headers } = (answer.object ?? {}) as {
        user?: { username?: string };
        headers?: Record<string, string>;
      };
      t.expect([told(answer), user?.username, "authorization" in (headers ?? {})], {
        en: "A request with alice's token: the answer, the user that the next handler sees, and whether it sees the token",
        zh: "带 alice 令牌的请求：得到的响应、后面的处理器看到的用户，以及它是否看到令牌",
      }).toEqual(["200", "alice", false]);
    },
  );

  lab.test(
    "authn.unauthorized",
    { en: "Missing or invalid credentials get a 401", zh: "没有凭据，或凭据无效：401" },
    async (t) => {
      const scene = behind(t, () => (next) => next);
      t.expect(told(await scene.send(request("GET", pods, { as: "" }))), {
        en: "A request without a token",
        zh: "不带令牌的请求",
      }).toBe("401 Unauthorized");
      t.expect(told(await scene.send(request("GET", pods, { as: "bad" }))), {
        en: "A request whose token the authenticator rejects",
        zh: "令牌被认证器拒绝的请求",
      }).toBe("401 Unauthorized");
      t.expect((await scene.send(request("GET", pods, { as: "bad" }))).message, {
        en: "The message of the 401. It must not tell a stranger why the token was rejected",
        zh: "401 的消息。它不应告诉陌生人令牌被拒绝的原因",
      }).toBe("Unauthorized");
    },
  );

  lab.test(
    "authn.others-faults",
    {
      en: "An error in a later handler is not mistaken for a bad token",
      zh: "后面的处理器出错，不能当成令牌无效",
    },
    async (t) => {
      const { scene } = holding(t, () => (next) => next);
      t.expect(told(await scene.send(request("GET", pods, { "x-fail": "1" }))), {
        en: "alice's token is valid, but the handler after authentication throws. withAuthentication must only catch errors of the authenticator, and let this one pass",
        zh: "alice 的令牌有效，而认证后面的处理器抛出异常。withAuthentication 只处理认证器的拒绝，这个异常要照样往外抛",
      }).toBe("no answer: Error: the handler fails");
    },
  );

  lab.test(
    "authn.passes-on",
    {
      en: "Only an authenticated request is passed on, with everything but its credentials",
      zh: "只有通过认证的请求才会继续传递，除凭据之外的内容都保留",
    },
    async (t) => {
      const rest = {
        as: "",
        body: {},
        "content-type": "application/json",
        "impersonate-user": "bob",
      };
      for (const known of [true, false]) {
        const context: RequestContext = { audit: {} };
        const filter = t.student.authentication.withAuthentication({
          authenticateRequest: async () => (known ? { user: alice } : undefined),
        });
        const { passed } = await through(
          filter,
          request("POST", pods, { ...rest, as: "alice" }),
          context,
        );
        t.expect([passed, context.user], {
          en: `The authenticator returns ${known ? "alice" : "undefined"}. The requests that reach the next handler, and the user in the context that the filter was given`,
          zh: `认证器返回 ${known ? "alice" : "undefined"}。到达下一个 handler 的请求，以及传给过滤器的那个 context 里的用户`,
        }).toEqual(known ? [[request("POST", pods, rest)], alice] : [[], undefined]);
      }
    },
  );

  lab.test(
    "authz.asks",
    {
      en: "Authorization passes everything it knows to the authorizer",
      zh: "询问授权器时，附上全部已知信息",
    },
    async (t) => {
      const asked: unknown[] = [];
      const scene = behind(
        t,
        ({ authorizer }) => t.student.authorization.withAuthorization(authorizer),
        {
          authorize: ({
            user: { username },
            verb,
            namespace,
            apiGroup,
            resource,
            subresource,
            name,
            resourceRequest,
            path,
          }) => {
            asked.push({
              username,
              verb,
              namespace,
              apiGroup,
              resource,
              subresource,
              name,
              resourceRequest,
              path,
            });
            return { decision: "Allow" };
          },
        },
      );
      const answer = await scene.send(
        request("PUT", "/apis/apps/v1/namespaces/shop/deployments/web/scale", { body: {} }),
      );
      t.expect([told(answer), asked], {
        en: "A PUT of the scale of a Deployment: the answer, and the attributes that the authorizer received",
        zh: "对某个 Deployment 的 scale 发起 PUT：得到的响应，以及授权器收到的询问",
      }).toEqual([
        "200",
        [
          {
            username: "alice",
            verb: "update",
            namespace: "shop",
            apiGroup: "apps",
            resource: "deployments",
            subresource: "scale",
            name: "web",
            resourceRequest: true,
            path: "/apis/apps/v1/namespaces/shop/deployments/web/scale",
          },
        ],
      ]);
      for (const [url, expected] of [
        [
          "/apis/batch/v2/jobs?watch=1",
          { resourceRequest: true, verb: "watch", apiVersion: "v2", path: "/apis/batch/v2/jobs" },
        ],
        [
          "/metrics?name=x",
          { resourceRequest: false, verb: "get", apiVersion: "", path: "/metrics" },
        ],
      ] as const) {
        const sent = request("GET", url);
        let seen: Partial<AuthorizerAttributes> = {};
        const filter = t.student.authorization.withAuthorization({
          authorize: async (attributes) => {
            seen = attributes;
            return { decision: "Allow" };
          },
        });
        await through(filter, sent, contextOf(t, sent));
        const { user, resourceRequest, verb, apiVersion, path } = seen;
        t.expect(
          { user, resourceRequest, verb, apiVersion, path },
          {
            en: `Attributes that the authorizer received for GET ${url}`,
            zh: `GET ${url} 时鉴权器收到的属性`,
          },
        ).toEqual({ user: alice, ...expected });
      }
    },
  );

  lab.test(
    "authz.forbidden",
    {
      en: "Only Allow lets a request through; otherwise the answer is a 403 with Kubernetes' message",
      zh: "不允许就是 403，措辞与上游一致；没有意见等于不允许",
    },
    async (t) => {
      const scene = behind(
        t,
        ({ authorizer }) => t.student.authorization.withAuthorization(authorizer),
        {
          authorize: ({ verb }) =>
            verb === "delete" ? { decision: "Deny", reason: "frozen" } : { decision: "NoOpinion" },
        },
      );
      const cases = [
        [
          "GET",
          `${pods}/web`,
          `pods "web" is forbidden: User "alice" cannot get resource "pods" in API group "" in the namespace "default"`,
        ],
        [
          "GET",
          "/apis/apps/v1/deployments",
          `deployments.apps is forbidden: User "alice" cannot list resource "deployments" in API group "apps" at the cluster scope`,
        ],
        [
          "PUT",
          `${pods}/web/status`,
          `pods "web" is forbidden: User "alice" cannot update resource "pods/status" in API group "" in the namespace "default"`,
        ],
        [
          "DELETE",
          `${pods}/web`,
          `pods "web" is forbidden: User "alice" cannot delete resource "pods" in API group "" in the namespace "default": frozen`,
        ],
        ["GET", "/metrics", `forbidden: User "alice" cannot get path "/metrics"`],
      ] as const;
      for (const [method, url, message] of cases) {
        const answer = await scene.send(request(method, url));
        t.expect([told(answer), answer.message], {
          en: `The answer to ${method} ${url} by alice, who has no permission`,
          zh: `alice 无权执行 ${method} ${url}，得到的响应`,
        }).toEqual(["403 Forbidden", message]);
      }
      const start = 'forbidden: User "alice" cannot post path "/metrics"';
      for (const [result, message] of [
        [{ decision: "NoOpinion", reason: "no rule" }, `${start}: no rule`],
        [{ decision: "Deny", reason: "" }, start],
      ] satisfies [AuthorizerResult, string][]) {
        const sent = request("POST", "/metrics?x=1");
        const { answer, passed } = await through(
          t.student.authorization.withAuthorization({ authorize: async () => result }),
          sent,
          contextOf(t, sent),
        );
        t.expect([answer.message, passed.length], {
          en: `The authorizer answers ${JSON.stringify(result)} to POST /metrics?x=1. The message of the 403, and how often the next handler was called`,
          zh: `鉴权器对 POST /metrics?x=1 返回 ${JSON.stringify(result)}。403 的消息，以及下一个 handler 被调用的次数`,
        }).toEqual([message, 0]);
      }
    },
  );
}
