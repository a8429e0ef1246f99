import type { Showcase } from "../showcase";
import { applyInline } from "./apply-inline";

/** Returns a command that registers a webhook for new pods. The cluster answers two sample URLs. */
function register(kind: "Mutating" | "Validating", name: string, field = ""): string {
  return applyInline(`
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata: { name: ${name} }
webhooks:
- name: ${name}.example.com
  clientConfig: { url: "https://samples.example.com/${name}" }
  rules:
  - { apiGroups: [""], apiVersions: ["*"], operations: [CREATE], resources: [pods] }
  sideEffects: None
  admissionReviewVersions: [v1]
  ${field}`);
}

const showContainers =
  "kubectl get pods -o 'custom-columns=NAME:.metadata.name,CONTAINERS:.spec.containers[*].name'";

const injectSidecar = [register("Mutating", "sidecar"), "sleep 1", "kubectl run web --image=web:1"];

const denyLatest = [
  register("Validating", "no-latest"),
  "sleep 1",
  "kubectl run pinned --image=web:1",
  "kubectl run floating --image=web:latest",
  "kubectl get pods",
];

export const admissionChain: Showcase = {
  role: {
    en: "Your chain sees each object after authorization and before etcd. It calls the webhooks that are registered, and gives each pod its default tolerations.",
    zh: "对象通过鉴权之后、写入 etcd 之前，都要经过你的准入链。它负责调用已注册的 webhook，并给每个 Pod 加上默认容忍。",
  },
  demonstrations: [
    {
      file: "default_toleration_seconds.ts",
      commands: [
        "kubectl apply -f trainer.yaml",
        "kubectl describe pod trainer | grep -A2 Tolerations",
      ],
      outcome: {
        en: "The manifest has only the `gpu` toleration. Your plugin added the other two.",
        zh: "清单里只写了 `gpu` 这一条容忍，另外两条是你的插件加上的。",
      },
    },
    {
      file: "admission_chain.ts",
      commands: [
        ...injectSidecar,
        "kubectl get pod web -o json | jq -c '.spec.containers[] | [.name, .volumeMounts[0].mountPath]'",
      ],
      outcome: {
        en: "A webhook adds the container `proxy` after the ServiceAccount plugin has run. Your chain runs a second round, so that container gets the token's mount too.",
        zh: "ServiceAccount 插件运行之后，webhook 才加入了容器 `proxy`。你的准入链又运行了第二轮，所以这个容器也挂载上了 token。",
      },
    },
    {
      file: "rules.ts",
      commands: [...injectSidecar, "kubectl create configmap notes", "sleep 3", showContainers],
      outcome: {
        en: "The webhook's rule names only the creation of pods. Your code matches that request, so the pod gets a sidecar. It matches neither the pod's binding and status nor the ConfigMap.",
        zh: "webhook 的规则只写了创建 Pod。你的代码匹配了这个请求，所以 Pod 得到了 sidecar。Pod 的 binding、status 以及 ConfigMap 都没有被匹配。",
      },
    },
    {
      file: "failure_policy.ts",
      commands: [
        register("Validating", "offline"),
        "sleep 1",
        "kubectl run first --image=web:1",
        'kubectl patch validatingwebhookconfiguration offline -p \'{"webhooks":[{"name":"offline.example.com","failurePolicy":"Ignore"}]}\'',
        "sleep 1",
        "kubectl run second --image=web:1",
        "sleep 3",
        "kubectl get pods",
      ],
      outcome: {
        en: "The webhook's server can't be reached. Under the policy `Fail`, your code refuses the first pod. Under `Ignore`, it lets the second one pass.",
        zh: "webhook 的服务连不上。策略是 `Fail` 时，你的代码拒绝了第一个 Pod；改成 `Ignore` 之后，它放行了第二个。",
      },
    },
    {
      file: "matcher.ts",
      commands: [
        register("Mutating", "sidecar", "objectSelector: { matchLabels: { mesh: joined } }"),
        "sleep 1",
        "kubectl run meshed --image=web:1 --labels=mesh=joined",
        "kubectl run plain --image=web:1",
        showContainers,
      ],
      outcome: {
        en: "The webhook selects pods by a label. Your code selects it only for `meshed`, so only that pod gets the container `proxy`.",
        zh: "这个 webhook 按标签选择 Pod。你的代码只为 `meshed` 选中了它，所以只有这个 Pod 得到了容器 `proxy`。",
      },
    },
    {
      file: "webhook_client.ts",
      commands: denyLatest,
      outcome: {
        en: "Your client sends each pod to a webhook that denies the tag `latest`. It turns that denial into the error that kubectl prints, so only `pinned` is created.",
        zh: "你的客户端把每个 Pod 发给一个禁止 `latest` 标签的 webhook，并把它的拒绝转换成 kubectl 打印的错误。所以只有 `pinned` 创建成功。",
      },
    },
    {
      file: "mutating_webhook.ts",
      commands: [...injectSidecar, showContainers],
      outcome: {
        en: "Your plugin applies the webhook's patch, which adds the container `proxy`. It asks for a second round, so that the other plugins see the change.",
        zh: "你的插件应用了 webhook 的补丁，加入了容器 `proxy`。它还要求再运行一轮，好让其他插件看到这个变化。",
      },
    },
    {
      file: "validating_webhook.ts",
      commands: denyLatest,
      outcome: {
        en: "Your plugin asks a webhook that denies the tag `latest`. It accepts `pinned` and refuses `floating`, which never reaches etcd.",
        zh: "你的插件去询问一个禁止 `latest` 标签的 webhook。它接受了 `pinned`，拒绝了 `floating`，后者没有写入 etcd。",
      },
    },
  ],
};
