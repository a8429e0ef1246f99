import type { AuthorizerAttributes, AuthorizerResult, RequestContext } from "@reconcile/api";
import { requireThis } from "@/labs/world/testing/given";
import { alice, contextOf, through } from "./direct";
import { behind, pods, holding } from "./filter-scene";
import { request, told } from "./scene";
import type { Builder } from "./student";

export function whoTests(lab: Builder): void {
  lab.test(
    "authn.user",
    {
      en: "Authentication identifies the user and removes the credentials",
      zh: "认证确定用户，并移除凭据",
    },
    async (t) => {
      const scene = behind(t, () => (next) => next);
      const answer = await scene.send(request("GET", pods, { as: "alice" }));
      const { user, headers } = (answer.object ?? {}) as {
        user?: { username?: string };
        headers?: Record<string, string>;
      };
      t.expect(
        {
          response: told(answer),
          user: user?.username,
          tokenForwarded: "authorization" in (headers ?? {}),
        },
        {
          en: "A request has alice's token. The next handler should see the user alice, but not the token",
          zh: "请求带有 alice 的令牌。下一个处理器应看到用户 alice，但看不到令牌",
        },
      ).toEqual({ response: "200", user: "alice", tokenForwarded: false });
    },
  );

  lab.test(
    "authn.unauthorized",
    { en: "Missing or invalid credentials get a 401", zh: "凭据缺失或无效时返回 401" },
    async (t) => {
      const scene = behind(t, () => (next) => next);
      t.expect(told(await scene.send(request("GET", pods, { as: "" }))), {
        en: "A request without a token should get a 401",
        zh: "不带令牌的请求应得到 401",
      }).toBe("401 Unauthorized");
      t.expect(told(await scene.send(request("GET", pods, { as: "bad" }))), {
        en: "A request whose token the authenticator rejects should get a 401",
        zh: "令牌被认证器拒绝时，请求应得到 401",
      }).toBe("401 Unauthorized");
      t.expect((await scene.send(request("GET", pods, { as: "bad" }))).message, {
        en: "The 401's message should not reveal why the token was rejected",
        zh: "401 的消息不应透露令牌被拒绝的原因",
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
        en: "alice's token is valid, but the next handler throws. withAuthentication should catch only the authenticator's errors, and let this one propagate",
        zh: "alice 的令牌有效，但下一个处理器抛出了异常。withAuthentication 只应捕获认证器的错误，这个异常要继续抛出",
      }).toBe("no answer: Error: the handler fails");
    },
  );

  lab.test(
    "authn.passes-on",
    {
      en: "Only authenticated requests are forwarded, and only their credentials are removed",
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
        const filter = t.student.authentication.withAuthentication(
          requireThis(t, {
            authenticateRequest: async () => (known ? { user: alice } : undefined),
          }),
        );
        const { passed } = await through(
          filter,
          request("POST", pods, { ...rest, as: "alice" }),
          context,
        );
        t.expect(
          { forwarded: passed, user: context.user },
          {
            en: `The authenticator returns ${known ? "alice" : "undefined"}. Only an authenticated request should be forwarded, with its user stored in the existing context object, not a copy`,
            zh: `认证器返回 ${known ? "alice" : "undefined"}。只有通过认证的请求才应继续传递，并且用户要存入原有的 context 对象，而不是副本`,
          },
        ).toEqual(
          known
            ? { forwarded: [request("POST", pods, rest)], user: alice }
            : { forwarded: [], user: undefined },
        );
      }
    },
  );

  lab.test(
    "authz.asks",
    {
      en: "The authorizer receives all of the request's attributes",
      zh: "授权器会收到请求的全部属性",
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
      t.expect(
        { response: told(answer), attributes: asked },
        {
          en: "For a PUT to a Deployment's scale subresource, the authorizer should receive all of the request's attributes",
          zh: "对 Deployment 的 scale 子资源发起 PUT，授权器应收到请求的全部属性",
        },
      ).toEqual({
        response: "200",
        attributes: [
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
      });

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
        const filter = t.student.authorization.withAuthorization(
          requireThis(t, {
            authorize: async (attributes) => {
              seen = attributes;
              return { decision: "Allow" };
            },
          }),
        );
        await through(filter, sent, contextOf(t, sent));
        const { user, resourceRequest, verb, apiVersion, path } = seen;
        t.expect(
          { user, resourceRequest, verb, apiVersion, path },
          {
            en: `The authorizer received the wrong attributes for GET ${url}`,
            zh: `GET ${url} 时，授权器收到的属性不对`,
          },
        ).toEqual({ user: alice, ...expected });
      }
    },
  );

  lab.test(
    "authz.forbidden",
    {
      en: "Any decision other than Allow gets a 403 with Kubernetes' standard message",
      zh: "只有 Allow 才放行，否则返回 403，消息与 Kubernetes 一致",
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
        t.expect(
          { response: told(answer), message: answer.message },
          {
            en: `alice has no permission for ${method} ${url}, so she should get a 403 with the standard message`,
            zh: `alice 无权执行 ${method} ${url}，应得到 403 和标准格式的消息`,
          },
        ).toEqual({ response: "403 Forbidden", message });
      }

      const start = 'forbidden: User "alice" cannot post path "/metrics"';
      for (const [result, message] of [
        [{ decision: "NoOpinion", reason: "no rule" }, `${start}: no rule`],
        [{ decision: "Deny", reason: "" }, start],
      ] satisfies [AuthorizerResult, string][]) {
        const sent = request("POST", "/metrics?x=1");
        const { answer, passed } = await through(
          t.student.authorization.withAuthorization(
            requireThis(t, { authorize: async () => result }),
          ),
          sent,
          contextOf(t, sent),
        );
        t.expect(
          { message: answer.message, nextCalls: passed.length },
          {
            en: `The authorizer returns ${JSON.stringify(result)} for POST /metrics?x=1. The filter should respond with the standard 403 message, without calling the next handler`,
            zh: `授权器对 POST /metrics?x=1 返回 ${JSON.stringify(result)}。应返回标准格式的 403 消息，且不调用下一个处理器`,
          },
        ).toEqual({ message, nextCalls: 0 });
      }
    },
  );
}
