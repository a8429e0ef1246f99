import type { AdmissionAttributes, ValidatingWebhook } from "@reconcile/api";
import { lookups, newPod, podWebhook } from "@/labs/world/testing/webhooks";
import { shouldCallHook } from "@/labs/admission-chain/solution/matcher";
import { generator, listed, numbered, offerCombinations, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

type Attributes = Partial<AdmissionAttributes>;

const deployments = { group: "apps", version: "v1", resource: "deployments" };

/** Each action's attributes are those that differ from alice's creation of a pod. */
const actions: (Attributes & { text: Text })[] = [
  { text: { en: "alice creates a pod", zh: "alice 创建 Pod" } },
  {
    text: {
      en: "alice creates a pod with `--dry-run=server`",
      zh: "alice 用 `--dry-run=server` 创建 Pod",
    },
    dryRun: true,
  },
  {
    text: { en: "The ReplicaSet controller creates a pod", zh: "ReplicaSet 控制器创建 Pod" },
    userInfo: { username: "controller" },
  },
  {
    text: { en: "alice creates a Deployment", zh: "alice 创建 Deployment" },
    resource: deployments,
  },
  {
    text: { en: "alice changes a Deployment's image", zh: "alice 修改 Deployment 的镜像" },
    operation: "UPDATE",
    resource: deployments,
  },
  { text: { en: "alice changes a pod's image", zh: "alice 修改 Pod 的镜像" }, operation: "UPDATE" },
  {
    text: { en: "A kubelet updates a pod's status", zh: "kubelet 更新 Pod 的 status" },
    operation: "UPDATE",
    subresource: "status",
    userInfo: { username: "kubelet" },
  },
  { text: { en: "alice deletes a pod", zh: "alice 删除 Pod" }, operation: "DELETE" },
];

function describe(blocked: readonly boolean[]): Text {
  const numbers = blocked.flatMap((isBlocked, index) => (isBlocked ? `${index + 1}` : []));
  return numbers.length > 0 ? listed(numbers) : { en: "None", zh: "都不会" };
}

export default generator({
  title: { en: "Which requests a broken webhook blocks", zh: "webhook 故障会挡住哪些请求" },
  section: "webhooks",
  // The number of refused requests. Most random cases have two, which a student could bet on.
  variants: ["1", "2", "2", "3", "3", "3", "4", "4"],
  draw(random, variant) {
    const operations = shuffled(random, ["CREATE", "UPDATE", "DELETE"] as const)
      .slice(0, 2)
      .sort();
    const resources = random.pick([
      ["pods"],
      ["pods"],
      ["pods", "pods/status"],
      ["deployments", "pods/status"],
    ]);
    const excluded = random.pick(["policy", "kube-system"]);

    const webhook: ValidatingWebhook = {
      ...podWebhook("policy"),
      rules: [{ apiGroups: ["", "apps"], apiVersions: ["v1"], operations, resources }],
      namespaceSelector: {
        matchExpressions: [
          { key: "kubernetes.io/metadata.name", operator: "NotIn", values: [excluded] },
        ],
      },
    };

    const requests = shuffled(random, actions)
      .slice(0, 6)
      .map((action) => ({
        ...newPod(),
        ...action,
        namespace: random.pick(["shop", "shop", "policy", "kube-system"]),
      }));

    const match = (misread: Attributes = {}) =>
      requests.map(
        (request) => shouldCallHook(webhook, { ...request, ...misread }, lookups) !== undefined,
      );
    const right = match();
    if (right.filter(Boolean).length !== Number(variant)) return undefined;

    const onlyIf = (applies: (request: AdmissionAttributes) => boolean) =>
      requests.map((request, index) => right[index]! && applies(request));
    const choices = offerCombinations(
      random,
      describe,
      [
        right,
        {
          en: `The rule names the operation and the resource of these requests, and they are outside \`${excluded}\`. The others never reach the webhook.`,
          zh: `这些请求的操作和资源都写在规则里，又不在 \`${excluded}\` 中。其余请求根本不会发给 webhook。`,
        },
      ],
      [
        [
          match({ subresource: "" }),
          {
            en: "That treats a status update as a request for `pods`. It uses the subresource `pods/status`.",
            zh: "这是把 status 更新当成了对 `pods` 的请求。它用的是子资源 `pods/status`。",
          },
        ],
        [
          match({ resource: newPod().resource }),
          {
            en: "That treats a Deployment as a pod. It is another resource, although it has a pod template.",
            zh: "这是把 Deployment 当成了 Pod。它虽然含有 Pod 模板，却是另一种资源。",
          },
        ],
        [
          match({ namespace: "shop" }),
          {
            en: "That overlooks the `namespaceSelector`, which keeps a namespace's requests from the webhook.",
            zh: "这忽略了 `namespaceSelector`，被它排除的命名空间不经过这个 webhook。",
          },
        ],
        [
          match({ operation: operations[0]! }),
          {
            en: "That includes an operation that the rule does not name.",
            zh: "这算上了规则里没有写的操作。",
          },
        ],
        [
          onlyIf(({ dryRun }) => !dryRun),
          {
            en: "That exempts a dry run. It goes through admission like any other write.",
            zh: "这是认为 dry run 可以例外。它和其他写请求一样要经过准入。",
          },
        ],
        [
          onlyIf(({ userInfo }) => userInfo.username === "alice"),
          {
            en: "That exempts Kubernetes' own components. They use the same API as everybody else.",
            zh: "这是认为 Kubernetes 自己的组件可以例外。它们用的是同一套 API。",
          },
        ],
        [
          onlyIf(({ namespace }) => namespace !== "kube-system"),
          {
            en: "That exempts `kube-system`, although the selector does not exclude it.",
            zh: "这是认为 `kube-system` 可以例外，可选择器并没有排除它。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    const rule = [
      `\`operations: [${operations.join(", ")}]\``,
      `\`resources: [${resources.join(", ")}]\``,
    ];

    return {
      given: [
        {
          en: `A webhook has \`failurePolicy: Fail\`, and its server is down. Its only rule has ${listed(rule).en}, with the right API groups and versions. Its \`namespaceSelector\` excludes only \`${excluded}\`.`,
          zh: `一个 webhook 设了 \`failurePolicy: Fail\`，而它的服务挂了。它只有一条规则，写着 ${listed(rule).zh}，API 组和版本都正确。它的 \`namespaceSelector\` 只排除了 \`${excluded}\`。`,
        },
        numbered({
          caption: { en: "Six unrelated requests", zh: "六个互不相关的请求" },
          columns: [
            { en: "Request", zh: "请求" },
            { en: "Namespace", zh: "命名空间" },
          ],
          rows: requests.map(({ text, namespace }) => [text, namespace]),
        }),
      ],
      prompt: {
        en: "Which of these requests are refused because of the webhook?",
        zh: "其中哪些请求会因为这个 webhook 被拒绝？",
      },
      ...choices,
    };
  },
});
