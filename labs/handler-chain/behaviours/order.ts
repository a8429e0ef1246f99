import type { ChainConfig } from "../solution/chain";
import { Scene, echo, request, told, toldByLimit, type SceneOptions } from "./scene";
import type { Builder, Context } from "./student";

const pods = "/api/v1/namespaces/default/pods";

/** The student's whole chain around a handler that notes that it was reached. */
function whole(
  t: Context,
  {
    limits,
    requestTimeout = 60_000,
    ...options
  }: Partial<SceneOptions> & Pick<ChainConfig, "limits" | "requestTimeout"> = {},
): Scene {
  const scene: Scene = new Scene(t, {
    ...options,
    serve: (doubles) =>
      t.student.chain.buildHandlerChain(
        { ...doubles, requestTimeout, ...(limits ? { limits } : {}) },
        (sent, context) => echo(scene)(sent, context),
      ),
  });
  return scene;
}

export function orderTests(lab: Builder): void {
  lab.test(
    "order.road",
    {
      en: "A request is authenticated, then authorized, then handled",
      zh: "每个请求先认证，再授权，然后才到处理器",
    },
    async (t) => {
      const scene = whole(t);
      await scene.send(request("GET", `${pods}/web`));
      t.expect(scene.road, {
        en: "Every filter allows this request. It should go through these steps in order",
        zh: "所有过滤器都放行了这个请求，它应依次经过这些步骤",
      }).toEqual([
        `→ GET ${pods}/web`,
        "authenticator",
        "authorizer: alice get pods/web",
        "handler: alice",
        "← 200",
      ]);
    },
  );

  lab.test(
    "order.stranger",
    {
      en: "A request with a bad token stops at authentication and is not audited",
      zh: "令牌无效的请求止于认证，不进入审计日志",
    },
    async (t) => {
      const scene = whole(t, { limits: { readOnly: 0, mutating: 0 } });
      const answer = await scene.send(request("GET", pods, { as: "bad" }));
      t.expect(
        { response: told(answer), steps: scene.road.length, auditEvents: scene.events.length },
        {
          en: "A request with a bad token reaches a server with no free slots. It should get a 401 in three steps (arrival, authenticator, response), with no audit events",
          zh: "服务器没有空闲名额，请求的令牌又无效。它应只经过三步（到达、认证、响应）就得到 401，且不产生审计事件",
        },
      ).toEqual({ response: "401 Unauthorized", steps: 3, auditEvents: 0 });
    },
  );

  lab.test(
    "order.audit-sees-refusals",
    { en: "Rejected requests are audited too", zh: "审计日志记录被拒绝的请求" },
    async (t) => {
      const scene = whole(t, { authorize: () => ({ decision: "NoOpinion" }) });
      await scene.send(request("GET", pods));
      t.expect(
        scene.events.map(({ stage, code }) => `${stage} ${code ?? ""}`.trim()),
        {
          en: "A forbidden request should be audited with the code 403",
          zh: "没有权限的请求应记入审计日志，状态码为 403",
        },
      ).toEqual(["RequestReceived", "ResponseComplete 403"]);
      const full = whole(t, { limits: { readOnly: 0, mutating: 0 } });
      await full.send(request("GET", pods));
      t.expect(
        full.events.map(({ stage, code }) => `${stage} ${code ?? ""}`.trim()),
        {
          en: "A request that finds no free slot should be audited with the code 429",
          zh: "因名额已满而被拒绝的请求应记入审计日志，状态码为 429",
        },
      ).toEqual(["RequestReceived", "ResponseComplete 429"]);
    },
  );

  lab.test(
    "order.impersonate-first",
    {
      en: "Authorization checks the impersonated user, and the audit log names both users",
      zh: "授权看的是被伪装的用户；审计日志写明双方",
    },
    async (t) => {
      const scene = whole(t, {
        authorize: ({ user, verb }) => ({
          decision: verb === "impersonate" || user.username === "bob" ? "Allow" : "NoOpinion",
        }),
      });
      const answer = await scene.send(
        request("GET", pods, { as: "root", "impersonate-user": "bob" }),
      );
      const last = scene.events.at(-1);
      t.expect(
        {
          response: told(answer),
          steps: scene.road.slice(2, -1),
          auditUser: last?.user,
          auditImpersonatedUser: last?.impersonatedUser,
        },
        {
          en: "bob is allowed to list pods, and root is only allowed to impersonate. When root lists pods as bob, the request should succeed, and the audit log should name both users",
          zh: "bob 有权 list Pod，root 只有伪装的权限。root 伪装成 bob 发起的请求应成功，审计日志应记录这两个用户",
        },
      ).toEqual({
        response: "200",
        steps: [
          "authorizer: root impersonate users/bob",
          "authorizer: bob list pods",
          "handler: bob",
        ],
        auditUser: "root",
        auditImpersonatedUser: "bob",
      });
    },
  );

  lab.test(
    "order.limit-before-authorization",
    {
      en: "A server with no free slots rejects a request before calling the authorizer",
      zh: "没有名额时，在询问授权器之前就拒绝",
    },
    async (t) => {
      const scene = whole(t, { limits: { readOnly: 0, mutating: 0 } });
      const answer = await scene.send(request("GET", pods));
      t.expect(
        {
          response: toldByLimit(answer),
          authorizerCalls: scene.road.filter((step) => step.startsWith("authorizer")).length,
        },
        {
          en: "The server has no free slots. It should respond with 429 without calling the authorizer",
          zh: "服务器没有空闲名额，应直接返回 429，不询问授权器",
        },
      ).toEqual({ response: "429", authorizerCalls: 0 });
    },
  );

  lab.test(
    "order.limit-after-impersonation",
    {
      en: "The in-flight limit applies to the impersonated user",
      zh: "并发上限按被伪装的用户判断",
    },
    async (t) => {
      const scene = whole(t, { limits: { readOnly: 0, mutating: 0 } });
      const own = await scene.send(request("GET", pods, { as: "root" }));
      const acting = await scene.send(
        request("GET", pods, { as: "root", "impersonate-user": "bob" }),
      );
      t.expect(
        { asRoot: told(own), asBob: toldByLimit(acting) },
        {
          en: "The server has no free slots. root is in system:masters and should be admitted, but should be rejected when impersonating bob",
          zh: "服务器没有空闲名额。root 属于 system:masters，应被放行；但伪装成 bob 时应被拒绝",
        },
      ).toEqual({ asRoot: "200", asBob: "429" });
    },
  );

  lab.test(
    "order.timeout",
    {
      en: "The timeout includes time spent in filters, but does not apply to watches",
      zh: "各过滤器花费的时间也计入时限，watch 则不限时",
    },
    async (t) => {
      const scene = whole(t, { authenticates: 5_000, requestTimeout: 1_000 });
      const answers = [];
      for (const url of [pods, `${pods}?watch=true`])
        answers.push(told(await scene.send(request("GET", url))));
      t.expect(answers, {
        en: "The authenticator takes 5 s, and the timeout is 1 s. The first request (a list) should time out, and the second (a watch) should succeed",
        zh: "认证器需要 5 秒，超时时间为 1 秒。第一个请求（list）应超时，第二个（watch）应成功",
      }).toEqual(["504 Timeout", "200"]);
      const slow = new Scene(t, {
        authenticates: 70_000,
        serve: (doubles) => t.student.chain.buildHandlerChain(doubles, echo({ road: [] })),
      });
      t.expect(
        { response: told(await slow.send(request("GET", pods))), after: `${slow.sim.now} ms` },
        {
          en: "The authenticator takes 70 s, and requestTimeout is not set. The request should time out after the default of 60 s",
          zh: "认证器需要 70 秒，且没有配置 requestTimeout。请求应在默认的 60 秒后超时",
        },
      ).toEqual({ response: "504 Timeout", after: "60000 ms" });
    },
  );

  lab.test(
    "order.panic-outermost",
    { en: "Panic recovery covers errors in every filter", zh: "任何过滤器出了异常都能恢复" },
    async (t) => {
      const scene = whole(t, {
        authorize: () => {
          throw new Error("the authorizer fails");
        },
      });
      t.expect(told(await scene.send(request("GET", pods))), {
        en: "If the authorizer throws, the request should get a 500",
        zh: "授权器抛出异常时，请求应得到 500",
      }).toBe("500 InternalError");
      t.expect(scene.events.at(-1)?.stage, {
        en: "The request's last audit event should be a Panic event",
        zh: "该请求的最后一条审计事件应是 Panic",
      }).toBe("Panic");
    },
  );
}
