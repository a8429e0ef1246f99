import { newConflict, type HttpRequest, type RESTStorage } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { contextOf, ok, through } from "./behaviours/direct";
import { holding } from "./behaviours/filter-scene";
import { answerOf, request, told, toldByLimit, type Answer } from "./behaviours/scene";
import type { Builder, Context } from "./behaviours/student";
import { requestInfoOf } from "./solution/request_info";

const jobs = "/apis/batch/v1/namespaces/billing/jobs";
const omar = { username: "omar", groups: ["finance"] };

/** Routes one of omar's requests to a storage for Jobs. */
async function routeJob(t: Context, storage: RESTStorage, sent: HttpRequest): Promise<Answer> {
  const served = {
    group: "batch",
    version: "v1",
    resource: "jobs",
    kind: "Job",
    namespaced: true,
    storage,
  };
  return answerOf(
    await t.student.router.routeTo([served], async () => ok)(sent, contextOf(t, sent, omar)),
  );
}

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "filters",
    { en: "Other users are authenticated and authorized", zh: "其他用户同样能通过认证和鉴权" },
    async (t, same) => {
      const authenticate = t.student.authentication.withAuthentication({
        authenticateRequest: async ({ headers }) =>
          headers.authorization === "Bearer k7" ? { user: omar } : undefined,
      });
      const authorize = t.student.authorization.withAuthorization({
        authorize: async ({ user, verb, name }) =>
          user.username === "omar" && verb === "get" && name === "close"
            ? { decision: "Allow" }
            : { decision: "Deny", reason: "books are closed" },
      });

      const send = async (method: string, token: string) => {
        const sent = request(method, `${jobs}/close`, { as: token });
        const { answer } = await through((next) => authenticate(authorize(next)), sent, {
          audit: {},
          info: requestInfoOf(sent),
        });
        return [answer.code, answer.message];
      };

      same(await send("GET", "k8"), [401, "Unauthorized"]);
      same(
        [await send("GET", "k7"), await send("DELETE", "k7")],
        [
          [200, ""],
          [
            403,
            'jobs.batch "close" is forbidden: User "omar" cannot delete resource "jobs" in API group "batch" in the namespace "billing": books are closed',
          ],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "impersonation",
    {
      en: "Other users and service accounts can be impersonated",
      zh: "能模拟其他用户和 ServiceAccount 的身份",
    },
    async (t, same) => {
      const filter = t.student.impersonation.withImpersonation({
        authorize: async ({ user, namespace, name }) => ({
          decision:
            user.username === "omar" && (namespace === "billing" || name === "yuki")
              ? "Allow"
              : "NoOpinion",
        }),
      });
      const actAs = async (headers: Record<string, string>) => {
        const sent = request("GET", jobs, headers);
        const context = contextOf(t, sent, omar);
        const { answer } = await through(filter, sent, context);
        return answer.code === 200
          ? [
              context.impersonator?.username,
              context.user?.username,
              ...[...(context.user?.groups ?? [])].sort(),
            ]
          : [told(answer)];
      };
      same(
        [
          await actAs({ "impersonate-user": "yuki" }),
          await actAs({ "impersonate-user": "yuki", "impersonate-group": "auditors" }),
          await actAs({ "impersonate-user": "system:serviceaccount:billing:etl" }),
        ],
        [
          ["omar", "yuki", "system:authenticated"],
          ["403 Forbidden"],
          [
            "omar",
            "system:serviceaccount:billing:etl",
            "system:authenticated",
            "system:serviceaccounts",
            "system:serviceaccounts:billing",
          ],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "limits",
    {
      en: "Limits, timeouts, auditing and recovery work with other settings",
      zh: "换用其他配置，限流、超时、审计和异常恢复依然有效",
    },
    async (t, same) => {
      const { max_in_flight, timeout, audit, panic_recovery } = t.student;
      const { scene } = holding(t, (doubles) => {
        const filters = [
          panic_recovery.withPanicRecovery(doubles.log),
          audit.withAudit(doubles.audit, doubles.clock),
          timeout.withTimeout(doubles.clock, 730),
          max_in_flight.withMaxInFlight({ readOnly: 3, mutating: 5 }),
        ];
        return (next) => filters.reduceRight((inner, filter) => filter(inner), next);
      });
      const failed = await scene.send(
        request("DELETE", `${jobs}/close`, { as: "omar", "x-fail": "1" }),
      );
      same(failed.code, 500);
      same(
        scene.events.map(({ stage, user, verb }) => `${stage} ${user} ${verb}`),
        ["RequestReceived omar delete", "Panic omar delete"],
      );

      const reads = [1, 2, 3, 4].map(() =>
        scene.begin(request("GET", jobs, { as: "omar", "x-hold": "1" })),
      );
      const states = () => reads.map((read) => toldByLimit(answerOf(read.now())));
      await scene.sim.advance(729);
      same(states(), ["in flight", "in flight", "in flight", "429"]);
      await scene.sim.advance(2);
      same(states(), ["504 Timeout", "504 Timeout", "504 Timeout", "429"]);
    },
  );

  hiddenCase(
    lab,
    "routes",
    {
      en: "Requests for another resource reach its storage",
      zh: "对另一种资源的请求能到达对应的存储",
    },
    async (t, same) => {
      const storage: RESTStorage = {
        get: async ({ namespace, user }, name) => ({
          metadata: { name: `${namespace}.${name}.${user.username}` },
        }),
        create: async (_, object) => object,
      };
      const read = await routeJob(t, storage, request("GET", `${jobs}/close`));
      const created = await routeJob(
        t,
        storage,
        request("POST", jobs, { body: { metadata: { name: "audit" } } }),
      );
      same(
        [read, created].map(({ code, object }) => [code, object]),
        [
          [200, { metadata: { name: "billing.close.omar" } }],
          [201, { metadata: { name: "audit" } }],
        ],
      );
      const unsupported = await routeJob(t, storage, request("DELETE", `${jobs}/close`));
      const unknown = await routeJob(t, storage, request("GET", `${jobs}/close/logs`));
      same([told(unsupported), told(unknown)], ["405 MethodNotAllowed", "404 NotFound"]);
    },
  );

  hiddenCase(
    lab,
    "bodies",
    {
      en: "Other bodies, content types and storage errors get the right status",
      zh: "其他请求体、内容类型和存储错误能得到正确的状态码",
    },
    async (t, same) => {
      const storage: RESTStorage = {
        create: () =>
          Promise.reject(newConflict({ group: "batch", resource: "jobs" }, "audit", "try later")),
      };
      const post = async (body: string, type: string) =>
        (await routeJob(t, storage, request("POST", jobs, { body, "content-type": type }))).code;
      same(
        [
          await post('{"spec": 7', "application/json"),
          await post("731", "application/json"),
          await post('{"spec": {}}', "text/csv"),
          await post('{"spec": {}}', "application/json; charset=ascii"),
        ],
        [400, 400, 415, 409],
      );
    },
  );
}
