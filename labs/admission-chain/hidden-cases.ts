import type { Pod } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { ask } from "./behaviours/calling-scene";
import { mutator, through, validator } from "./behaviours/chain";
import { called, rule } from "./behaviours/matching";
import { pod, request, webhook } from "./behaviours/requests";
import { Scene, outcome, type Server } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { validating } from "./behaviours/validating";
import { askForSecondRound } from "./behaviours/second-round";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "mutate",
    { en: "Other plugins change the object in order", zh: "其他插件同样按顺序修改对象" },
    async (t, same) => {
      const scene = new Scene(t);
      const attributes = request({ name: "cart" });
      const chain = new t.student.admission_chain.AdmissionChain([
        mutator(scene, "zone"),
        mutator(scene, "audit", { handles: (operation) => operation === "DELETE" }),
        mutator(scene, "mesh"),
      ]);
      await scene.call("admit", attributes, () => chain.admit(attributes));
      same(scene.steps, ["zone sees none", "mesh sees zone"]);
    },
  );

  hiddenCase(
    lab,
    "validate",
    { en: "Other plugins validate the final object", zh: "其他插件同样验证最终的对象" },
    async (t, same) => {
      const scene = new Scene(t);
      const plugins = [
        validator(scene, "quota"),
        mutator(scene, "zone"),
        mutator(scene, "audit", { handles: (operation) => operation === "DELETE" }),
        mutator(scene, "mesh"),
        validator(scene, "policy", true),
        validator(scene, "late"),
      ];
      const result = await through(t, scene, plugins, request({ name: "cart" }));
      same(
        [...scene.steps, result],
        [
          "zone sees none",
          "mesh sees zone",
          "quota judges zone mesh",
          "policy judges zone mesh",
          '403: pods "cart" is forbidden: policy',
        ],
      );

      const audit = new t.student.admission_chain.AdmissionChain(
        plugins.filter(({ name }) => name === "audit"),
      );
      same([audit.handles("DELETE"), audit.handles("UPDATE")], [true, false]);
    },
  );

  hiddenCase(
    lab,
    "tolerations",
    { en: "Other pods get the default tolerations", zh: "其他 Pod 也能得到默认容忍度" },
    async (t, same) => {
      const tolerations = [
        { key: "spot" },
        { key: "node.kubernetes.io/unreachable", tolerationSeconds: 45 },
      ];
      const attributes = request({
        name: "cart",
        object: pod({}, { containers: [], tolerations }),
      });
      await new t.student.default_toleration_seconds.DefaultTolerationSeconds().admit(attributes);
      same(
        (attributes.object as Pod).spec?.tolerations?.map(({ key, tolerationSeconds }) => [
          key,
          tolerationSeconds,
        ]),
        [
          ["spot", undefined],
          ["node.kubernetes.io/unreachable", 45],
          ["node.kubernetes.io/not-ready", 300],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "chain",
    { en: "Other plugins get a second round", zh: "其他插件同样能得到第二轮" },
    async (t, same) => {
      const scene = new Scene(t);
      const asking = mutator(scene, "mesh", {
        async admit({ reinvocation }) {
          askForSecondRound(reinvocation);
        },
      });
      await through(t, scene, [validator(scene, "quota"), asking, mutator(scene, "zone")]);
      same(scene.steps, ["zone sees none", "zone sees zone", "quota judges zone"]);
    },
  );

  hiddenCase(
    lab,
    "selecting",
    {
      en: "Webhooks with other selectors and names are selected and ordered correctly",
      zh: "换用其他选择器和名字，Webhook 的筛选和排序依然正确",
    },
    (t, same) => {
      const hook = webhook("cost", {
        rules: [rule({ operations: ["CREATE"] })],
        objectSelector: { matchLabels: { tier: "gold" } },
        namespaceSelector: {
          matchExpressions: [{ key: "team", operator: "NotIn", values: ["shop"] }],
        },
      });
      const creating = (namespace: string, tier: string) =>
        called(t, hook, request({ namespace, object: pod({ tier }) }));
      same(
        [
          creating("kitchen", "gold"),
          creating("kitchen", "silver"),
          creating("shop", "gold"),
          creating("attic", "gold"),
        ],
        ["called", "not called", "not called", '404: namespaces "attic" not found'],
      );

      const configuration = (name: string, ...servers: string[]) => ({
        metadata: { name },
        webhooks: servers.map((server) => webhook(server)),
      });
      same(
        t.student.webhook_source
          .hooksOf([configuration("mesh", "tls", "dns", "tls"), configuration("billing", "tls")])
          .map(({ uid }) => uid),
        [
          "billing/tls.example.com/0",
          "mesh/tls.example.com/0",
          "mesh/dns.example.com/0",
          "mesh/tls.example.com/1",
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "calling",
    {
      en: "callWebhook sends other requests, and reports other responses",
      zh: "callWebhook 能发送其他请求，并正确报告其他响应",
    },
    async (t, same) => {
      const attributes = request({
        name: "cart",
        namespace: "kitchen",
        userInfo: { username: "omar" },
      });
      const denial = ask(
        t,
        () => ({
          allowed: false,
          status: { code: 409, message: "tag in use" },
          warnings: ["old tag"],
        }),
        { attributes, hook: { name: "tags.example.org", timeoutSeconds: 7 } },
      );

      const result = await denial.outcome();
      const [sent] = denial.scene.requests;
      same(
        { result, url: sent?.http.url, warnings: attributes.warnings },
        {
          result: '409: admission webhook "tags.example.org" denied the request: tag in use',
          url: "/admit?timeout=7s",
          warnings: ["old tag"],
        },
      );
      same(
        [sent?.request.namespace, sent?.request.name, sent?.request.userInfo.username],
        ["kitchen", "cart", "omar"],
      );

      const review = {
        apiVersion: "admission.k8s.io/v1",
        kind: "AdmissionReview",
        response: { uid: "r-52", allowed: true },
      } as const;
      const verify = async (uid: string) =>
        t.student.admission_review.verifyAdmissionResponse(uid, false, review);
      same(
        await verify("r-51").then(
          () => "no error",
          (error: unknown) => outcome({ error }),
        ),
        'expected response.uid="r-51", got "r-52"',
      );
    },
  );

  hiddenCase(
    lab,
    "policy",
    {
      en: "The failure policy applies to other webhooks and errors",
      zh: "失败策略同样适用于其他 Webhook 和错误",
    },
    async (t, same) => {
      const { log } = new Scene(t);
      const failure = new t.student.webhook_errors.CallingWebhookError(
        "cost.example.com",
        "certificate expired",
      );
      const under = (failurePolicy: "Fail" | "Ignore", call: () => Promise<string>) =>
        t.student.failure_policy
          .underFailurePolicy(webhook("cost", { failurePolicy }), log, call)
          .catch((error: unknown) => outcome({ error }));
      same(
        [
          await under("Fail", async () => "patched"),
          await under("Ignore", () => Promise.reject(failure)),
          await under("Fail", () => Promise.reject(failure)),
        ],
        [
          "patched",
          undefined,
          '500: Internal error occurred: failed calling webhook "cost.example.com": certificate expired',
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "validating",
    {
      en: "Other validating webhooks run in parallel, and the first error is reported",
      zh: "其他验证性 Webhook 同样并行调用，并报告最先到达的错误",
    },
    async (t, same) => {
      const denies = (message: string, delay: number): Server => ({
        delay,
        answer: () => ({ allowed: false, status: { message } }),
      });
      const { scene, validate } = validating(
        t,
        {
          cost: denies("over budget", 70),
          scan: denies("old image", 450),
          tags: denies("no owner", 40),
        },
        ["cost", "scan", "tags"].map((name) => webhook(name)),
      );
      same(
        [await validate(), scene.sim.now],
        ['400: admission webhook "tags.example.com" denied the request: no owner', 450],
      );
    },
  );
}
