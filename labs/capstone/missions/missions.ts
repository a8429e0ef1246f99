import type { Node, PodDisruptionBudget } from "@reconcile/api";
import { isNodeReady } from "@/labs/world/client/node-status";
import {
  apply,
  check,
  deployed,
  expose,
  imageOf,
  isServing,
  losesNothing,
  pods,
  readyPods,
  rolledOut,
  runs,
  scaleTo,
  setCpu,
  setImage,
  setProbePort,
  staysUp,
} from "./checks";
import type { Evidence, Mission } from "./mission";
import { onCall } from "./on-call";

const node = ({ live }: Evidence, name: string) => live.stored.get<Node>("nodes", name) ?? {};
/** As a whole, or so many of its members that no majority is left. */
const isEtcdCut = ({ live: { faults, cluster } }: Evidence) =>
  faults.has("cut", "etcd") ||
  2 * cluster.etcdMembers.filter((name) => faults.has("cut", name)).length >
    cluster.etcdMembers.length;

const deploy: Mission = {
  id: "deploy",
  title: { en: "Deploy and expose", zh: "部署并对外提供服务" },
  story: {
    en: "Your cluster is empty. Put the guestbook from `guestbook.yaml` online. The app listens on port 8080, and visitors expect a Service named `guestbook` on port 80.",
    zh: "集群还是空的。请用 `guestbook.yaml` 把留言板部署上线。应用监听 8080 端口，而访客访问的是名为 `guestbook` 的 Service 的 80 端口。",
  },
  setup: [],
  goals: [
    check(
      "Three guestbook pods are ready",
      "三个留言板 Pod 就绪",
      (now) => readyPods(now).length >= 3,
    ),
    check("`curl guestbook` works", "`curl guestbook` 能够访问", ({ served }) => served > 0),
    check("Scale to five ready pods", "扩容到五个就绪的 Pod", (now) => runs(now, 5)),
    isServing,
  ],
  rules: [losesNothing],
  hint: {
    en: "You need `kubectl apply`, `expose` and `scale`. Add `--help` to any of them.",
    zh: "需要用到 `kubectl apply`、`expose` 和 `scale`，加上 `--help` 可以查看用法。",
  },
  solution: [apply, rolledOut, expose, scaleTo(5), "sleep 15", "curl guestbook 5"],
};

const badRelease: Mission = {
  id: "bad-release",
  title: { en: "Undo a bad release", zh: "回滚有问题的版本" },
  story: {
    en: "The developers say `guestbook:2.0` is ready. It isn't. Ship it, find out what's wrong, and roll back before a visitor notices.",
    zh: "开发团队说 `guestbook:2.0` 可以上线了，其实不行。发布它，查明原因，再在访客察觉之前回滚。",
  },
  setup: deployed,
  goals: [
    check("Start a rollout of `guestbook:2.0`", "开始发布 `guestbook:2.0`", (now) =>
      pods(now).some((pod) => imageOf(pod) === "guestbook:2.0"),
    ),
    check(
      "Find the fatal error in the new pod's log",
      "在新 Pod 的日志里找到致命错误",
      ({ output }) => output.includes("fatal: column"),
    ),
    check(
      "Get back to exactly three pods of `guestbook:1.0`",
      "恢复到恰好三个 `guestbook:1.0` 的 Pod",
      (now) => runs(now, 3, "guestbook:1.0"),
    ),
  ],
  rules: [staysUp, losesNothing],
  hint: {
    en: "`kubectl set image` starts the rollout. Then try `kubectl get pods`, `logs` and `rollout undo`.",
    zh: "用 `kubectl set image` 开始发布，然后试试 `kubectl get pods`、`logs` 和 `rollout undo`。",
  },
  solution: [
    setImage("2.0"),
    "sleep 20",
    "kubectl get pods",
    "kubectl logs -l app=guestbook --tail=1",
    "kubectl rollout undo deployment/guestbook",
    rolledOut,
    "sleep 2",
  ],
};

const lostNode: Mission = {
  id: "lost-node",
  title: { en: "Lose a node", zh: "节点宕机" },
  story: {
    en: "Node `n2` just lost power, and the cluster doesn't know yet. Left alone, it takes almost six minutes to replace the pod. You have four. Pause the clock when you need to think.",
    zh: "节点 `n2` 刚刚断电，集群还不知情。如果不加干预，要将近六分钟才会补上那个 Pod，而你只有四分钟。需要思考时可以暂停时钟。",
  },
  setup: [...deployed, "fault power-off n2"],
  goals: [
    check(
      "The cluster marks `n2` NotReady",
      "集群把 `n2` 标记为 NotReady",
      (now) => !isNodeReady(node(now, "n2")),
    ),
    check(
      "Three pods are ready on the other nodes",
      "其余节点上有三个就绪的 Pod",
      (now) => readyPods(now).length >= 3,
    ),
    isServing,
  ],
  rules: [
    check("`n2` stays off", "`n2` 保持断电", ({ live }) => live.faults.has("power-off", "n2")),
    check(
      "Finish within four virtual minutes",
      "在四分钟虚拟时间内完成",
      ({ elapsed }) => elapsed <= 240_000,
    ),
    losesNothing,
  ],
  hint: {
    en: "`kubectl describe pod` shows that the pods tolerate an unreachable node for 300 seconds. They don't tolerate any NoExecute taint that you add.",
    zh: "从 `kubectl describe pod` 可以看到，Pod 能容忍节点失联 300 秒；但你另加的 NoExecute 污点，它们并不容忍。",
  },
  solution: [
    "curl guestbook 6",
    "sleep 1m",
    "kubectl get nodes",
    "kubectl taint node n2 dead:NoExecute",
    "sleep 15",
    "kubectl get pods -o wide",
  ],
};

const partition: Mission = {
  id: "etcd-partition",
  title: { en: "Partition etcd", zh: "隔离 etcd" },
  story: {
    en: "It's a drill: how much of etcd can you lose? Cut off its leader, and watch the other two members elect a new one. Then cut that one off too, and try the API and the app. Finally heal the network, and watch the members catch up.",
    zh: "来一次故障演练：etcd 最多能失去几个成员？先隔离 Leader，看另外两个成员选出新的 Leader；再把新 Leader 也隔离，分别试试 API 和应用；最后恢复网络，看落后的成员追上进度。",
  },
  setup: deployed,
  goals: [
    check(
      "Cut a majority of etcd's members off the network",
      "切断 etcd 多数成员的网络",
      isEtcdCut,
    ),
    check(
      "See `kubectl` fail while `curl guestbook` still works",
      "确认 `kubectl` 报错，而 `curl guestbook` 依然正常",
      (now) =>
        isEtcdCut(now) &&
        /Error from server|Internal error occurred|Unable to connect/.test(now.output) &&
        now.output.includes("Hello from"),
    ),
    check(
      "Heal the network and scale to five ready pods",
      "恢复网络，并扩容到五个就绪的 Pod",
      (now) => runs(now, 5),
    ),
  ],
  rules: [staysUp, losesNothing],
  hint: {
    en: "Use `fault cut etcd-leader`, `etcdctl endpoint status` and `fault heal`. The scheduler and the controller manager lose their leases during the outage, so give them half a minute afterward.",
    zh: "使用 `fault cut etcd-leader`、`etcdctl endpoint status` 和 `fault heal`。故障期间调度器和控制器管理器会丢掉租约，恢复后要等半分钟左右。",
  },
  solution: [
    "fault cut etcd-leader",
    "sleep 5",
    "kubectl get deployments",
    "etcdctl endpoint status",
    "fault cut etcd-leader",
    "sleep 2",
    scaleTo(5),
    "curl guestbook 3",
    "sleep 15",
    "etcdctl endpoint status",
    "fault heal",
    "sleep 30",
    "etcdctl endpoint status",
    scaleTo(5),
    rolledOut,
    "sleep 2",
  ],
};

const drain: Mission = {
  id: "drain",
  title: { en: "Drain for an upgrade", zh: "排空节点以便升级" },
  story: {
    en: "Node `n1` needs a new kernel, and all three guestbook pods are on it. A plain drain would evict them all at once. Reboot the node without an outage.",
    zh: "节点 `n1` 要升级内核，偏偏三个留言板 Pod 都在它上面，直接排空会把它们同时驱逐。请在不中断服务的前提下重启这个节点。",
  },
  setup: ["kubectl cordon n2 n3", ...deployed, "kubectl uncordon n2 n3"],
  goals: [
    check(
      "A PodDisruptionBudget protects two pods",
      "用 PodDisruptionBudget 保住两个 Pod",
      ({ live }) =>
        live.stored
          .list<PodDisruptionBudget>("policy/poddisruptionbudgets/default")
          .some(({ status }) => status && status.expectedPods > 0 && status.desiredHealthy >= 2),
    ),
    check(
      "`n1` is cordoned and empty",
      "`n1` 已封锁并排空",
      (now) =>
        node(now, "n1").spec?.unschedulable === true &&
        pods(now).every(({ spec }) => spec?.nodeName !== "n1"),
    ),
    check("Power off `n1`", "给 `n1` 断电", ({ live }) => live.faults.has("power-off", "n1")),
    check(
      "`n1` is back on and accepts pods",
      "`n1` 重新通电并恢复调度",
      (now) =>
        !now.live.faults.has("power-off", "n1") &&
        isNodeReady(node(now, "n1")) &&
        !node(now, "n1").spec?.unschedulable,
    ),
  ],
  rules: [
    check(
      "At least two pods are always ready",
      "任何时候都至少有两个 Pod 就绪",
      (now) => readyPods(now).length >= 2,
    ),
    losesNothing,
  ],
  hint: {
    en: "Start with `kubectl create pdb --help`. The pods have the label `app=guestbook`.",
    zh: "先看看 `kubectl create pdb --help`。这些 Pod 的标签是 `app=guestbook`。",
  },
  solution: [
    "kubectl create pdb guestbook --selector=app=guestbook --min-available=2",
    "kubectl drain n1 --timeout=2m",
    "fault power-off n1",
    "sleep 5",
    "fault heal",
    "kubectl uncordon n1",
    "sleep 2",
  ],
};

const asDeployer = "kubectl version -v=6 --as=system:serviceaccount:default:deployer";

const flood: Mission = {
  id: "flood",
  title: { en: "Survive a flood", zh: "扛住请求洪峰" },
  story: {
    en: `Two hundred batch workers are flooding the API server, and your deploy pipeline is timing out. Admins are exempt, so check with \`${asDeployer}\`. A teammate drafted \`batch-limit.yaml\`, but says it has no effect.`,
    zh: `两百个批处理 worker 正在冲击 API Server，发布流水线频频超时。管理员不受限流，所以请用 \`${asDeployer}\` 来验证。同事写好了 \`batch-limit.yaml\`，却说它不起作用。`,
  },
  setup: ["fault flood", "sleep 15"],
  goals: [
    check(
      "A FlowSchema for the batch workers exists",
      "为批处理 worker 创建 FlowSchema",
      ({ live }) => live.stored.list("flowcontrol.apiserver.k8s.io/flowschemas").length > 0,
    ),
    check(
      "The pipeline gets five answers in a row, each within a second",
      "流水线连续五次在一秒内得到响应",
      ({ quickAnswers }) => quickAnswers >= 5,
    ),
  ],
  rules: [
    check(
      "The batch job keeps running",
      "批处理任务不能停",
      ({ live }) =>
        live.faults.has("flood", "apiserver") &&
        live.stored.list("rbac.authorization.k8s.io/rolebindings/batch").length > 0,
    ),
    losesNothing,
  ],
  hint: {
    en: "The matching FlowSchema with the lowest `matchingPrecedence` wins. The built-in one for service accounts has 9000.",
    zh: "多个 FlowSchema 都匹配时，`matchingPrecedence` 最小的生效。内置的 ServiceAccount 规则是 9000。",
  },
  solution: [
    asDeployer,
    "kubectl apply -f batch-limit.yaml",
    `kubectl patch flowschema batch -p '{"spec":{"matchingPrecedence":8000}}'`,
    "sleep 35",
    asDeployer,
  ],
};

const stuckPod: Mission = {
  id: "stuck-pod",
  title: { en: "A pod that won't start", zh: "起不来的 Pod" },
  story: {
    en: "The guestbook was edited by hand, and now no pod starts. There are three mistakes, and each one hides the next. Read the events and fix them one at a time.",
    zh: "有人手工改过留言板的配置，现在一个 Pod 也起不来。一共有三处错误，解决一处才会暴露下一处。请根据事件逐个排查。",
  },
  setup: [
    apply,
    scaleTo(0),
    expose,
    setCpu("250"),
    setImage("1.O"),
    setProbePort(80),
    "sleep 5",
    scaleTo(3),
    "sleep 5",
  ],
  goals: [
    check("A pod gets a node", "有 Pod 分到了节点", (now) =>
      pods(now).some(({ spec }) => spec?.nodeName),
    ),
    check("Its container runs", "容器运行起来", (now) =>
      pods(now).some(({ status }) => status?.phase === "Running"),
    ),
    check("Exactly three pods exist, all ready", "恰好有三个 Pod，且全部就绪", (now) =>
      runs(now, 3),
    ),
    isServing,
  ],
  rules: [losesNothing],
  hint: {
    en: "Run `kubectl events --types=Warning` after each fix. Look closely at a unit, a tag and a port.",
    zh: "每修一处就运行一次 `kubectl events --types=Warning`。留意一个单位、一个镜像标签和一个端口。",
  },
  solution: [
    ...[setCpu("250m"), setImage("1.0"), setProbePort(8080)].flatMap((fix) => [
      "kubectl events --types=Warning | tail -1",
      fix,
      "sleep 10",
    ]),
    rolledOut,
    "sleep 10",
  ],
};

export const missionsFor = (seed: number): readonly Mission[] => [
  deploy,
  badRelease,
  lostNode,
  partition,
  drain,
  flood,
  stuckPod,
  onCall(seed),
];
