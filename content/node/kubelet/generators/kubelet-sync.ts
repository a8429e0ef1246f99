import type { Pod } from "@reconcile/api";
import { computePodActions } from "@/labs/kubelet/solution/actions";
import { ProbeResults } from "@/labs/kubelet/solution/probe_results";
import type { RuntimeContainer } from "@/labs/kubelet/solution/runtime_status";
import { generator, shuffled, type Random } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

/** An exit code, or the state of a container that has not exited. */
type State = number | "absent" | "running" | "unready" | "hung";

interface Situation {
  readonly policy: "Always" | "OnFailure";
  readonly hasSandbox: boolean;
  /** Two init containers, and the app. */
  readonly states: readonly [State, State, State];
}

function drawSituation(random: Random, variant: string): Situation {
  const failure = () => random.pick([1, 2, 137]);
  const all: Record<string, Situation["states"][]> = {
    init: [
      [failure(), "absent", "absent"],
      [0, "absent", "absent"],
      [0, failure(), "absent"],
    ],
    app: [
      [0, 0, failure()],
      [0, 0, 0],
      [0, 0, "hung"],
    ],
    nothing: [
      [0, "running", "absent"],
      [0, 0, "unready"],
    ],
    reboot: [
      [0, 0, failure()],
      [0, failure(), "absent"],
    ],
  };
  const policy = random.pick(["Always", "OnFailure"] as const);
  return { policy, hasSandbox: variant !== "reboot", states: random.pick(all[variant] ?? []) };
}

/** Asks the reference kubelet. Returns whether it creates a sandbox, and the containers that it starts. */
function nextSync({ policy, hasSandbox, states }: Situation, names: readonly string[]) {
  const specs = names.map((name) => ({ name, image: name }));
  const pod: Pod = {
    spec: { restartPolicy: policy, initContainers: specs.slice(0, 2), containers: specs.slice(2) },
  };
  const probes = {
    startup: new ProbeResults(),
    liveness: new ProbeResults(),
    readiness: new ProbeResults(),
  };
  const containers = states.flatMap((state, index): RuntimeContainer[] => {
    const name = names[index]!;
    if (state === "absent") return [];
    if (state === "hung") probes.liveness.set(name, "failure");
    if (state === "unready") probes.readiness.set(name, "failure");
    const exited = typeof state === "number";
    return [
      {
        id: name,
        name,
        image: name,
        imageRef: name,
        sandboxId: "sandbox",
        restartCount: 0,
        state: exited ? "exited" : "running",
        exitCode: exited ? state : 0,
        startedAt: 1,
        finishedAt: exited ? 2 : 0,
      },
    ];
  });
  const state = hasSandbox ? "ready" : "notReady";
  const sandbox = {
    id: "sandbox",
    state,
    attempt: 0,
    ip: "10.244.1.7",
    hostNetwork: false,
  } as const;
  const actions = computePodActions(pod, { sandboxes: [sandbox], containers }, probes);
  const [index] = [
    ...actions.initContainersToStart,
    ...actions.containersToStart.map((i) => i + 2),
  ];
  return { createSandbox: actions.createSandbox, index };
}

function describe(state: State): Text {
  if (typeof state === "number")
    return { en: `exited with code ${state}`, zh: `已退出，退出码 ${state}` };
  return {
    absent: { en: "not created", zh: "尚未创建" },
    running: { en: "running", zh: "运行中" },
    unready: {
      en: "running; its readiness probe has failed five times in a row",
      zh: "运行中，就绪探针已连续失败五次",
    },
    hung: {
      en: "running; its liveness probe has failed three times in a row",
      zh: "运行中，存活探针已连续失败三次",
    },
  }[state];
}

/** Why the sync starts this container, or with `starts` false why it does not. */
function about(name: string, state: State, isInit: boolean, starts: boolean, policy: string): Text {
  if (state === "absent") {
    return starts
      ? {
          en: `The init container before ${name} has succeeded, so ${name} is next.`,
          zh: `前一个 init 容器已经成功，接下来轮到 ${name}。`,
        }
      : {
          en: `${name} has to wait until every init container before it has succeeded.`,
          zh: `${name} 要等前面的 init 容器全部成功。`,
        };
  }
  if (state === "running") return { en: `${name} is still running.`, zh: `${name} 还在运行。` };
  if (state === "unready") {
    return {
      en: `A failing readiness probe only keeps traffic away from ${name}.`,
      zh: `就绪探针失败只会让 ${name} 收不到流量，不会重启它。`,
    };
  }
  if (state === "hung") {
    return {
      en: `After three failed liveness probes, the kubelet replaces ${name}.`,
      zh: `存活探针连续失败三次，kubelet 会重建 ${name}。`,
    };
  }
  if (state !== 0) {
    return {
      en: `${name} has failed, and \`${policy}\` restarts it.`,
      zh: `${name} 失败了，按 \`${policy}\` 策略要重启。`,
    };
  }
  if (isInit) {
    return {
      en: `${name} has already succeeded in this sandbox.`,
      zh: `${name} 已经在这个沙箱里成功过了。`,
    };
  }
  return starts
    ? {
        en: `\`${policy}\` restarts ${name} even after exit code 0.`,
        zh: `策略是 \`${policy}\`，即使退出码为 0，也要重启 ${name}。`,
      }
    : {
        en: `\`${policy}\` does not restart ${name} after exit code 0.`,
        zh: `策略是 \`${policy}\`，退出码为 0 就不重启 ${name}。`,
      };
}

export default generator({
  title: { en: "The kubelet's next sync", zh: "kubelet 的下一轮同步" },
  section: "actions",
  variants: ["init", "app", "nothing", "reboot"],
  draw(random, variant) {
    const situation = drawSituation(random, variant);
    const { policy, hasSandbox, states } = situation;
    const names = [
      ...shuffled(random, ["migrate", "fetch", "setup"]).slice(0, 2),
      random.pick(["web", "worker"]),
    ];
    const code = names.map((name) => `\`${name}\``);
    const next = nextSync(situation, names);
    const valueOf = (createSandbox: boolean, index: number | undefined) =>
      `${createSandbox} ${index}`;
    // The last container that exists decides the next step, or else the one after it.
    const current = states.findLastIndex((state) => state !== "absent");
    const why = (index: number) =>
      about(code[index]!, states[index]!, index < 2, index === next.index, policy);
    const startsOver: Text = {
      en: "The sandbox is gone, and init containers have to succeed again in the new one, from the first.",
      zh: "沙箱没了。到了新沙箱里，init 容器要从第一个起重新运行。",
    };

    const inNewSandbox = (index: number) => ({
      value: valueOf(true, index),
      text: {
        en: `It creates a new sandbox, and starts ${code[index]}`,
        zh: `新建沙箱，启动 ${code[index]}`,
      },
      reason: hasSandbox
        ? {
            en: "The sandbox works, and it outlives the containers in it.",
            zh: "沙箱是好的，里面的容器退出或重启都不影响它。",
          }
        : startsOver,
    });
    const inSameSandbox = (index: number) => ({
      value: valueOf(false, index),
      text: {
        en: `It starts a new ${code[index]} container in the same sandbox`,
        zh: `在原沙箱里启动新的 ${code[index]} 容器`,
      },
      reason: hasSandbox
        ? why(index)
        : { en: "A stopped sandbox is never used again.", zh: "已经停止的沙箱不会再用。" },
    });
    const pending = states[current] === 0 ? Math.min(current + 1, 2) : current;

    return {
      given: [
        {
          en: `A pod has \`restartPolicy: ${policy}\`, and default probe settings. None of its containers has been restarted yet.`,
          zh: `一个 Pod 的 \`restartPolicy\` 是 \`${policy}\`，探针使用默认设置。它的容器都还没有重启过。`,
        },
        {
          caption: {
            en: "What the runtime has, in the pod's order",
            zh: "运行时中的现状（按 Pod 中的顺序）",
          },
          columns: [
            { en: "Part", zh: "组成部分" },
            { en: "State", zh: "状态" },
          ],
          rows: [
            [
              { en: "Sandbox", zh: "沙箱" },
              hasSandbox
                ? { en: "ready", zh: "正常" }
                : { en: "stopped by a reboot of the node", zh: "节点重启后已停止" },
            ],
            ...states.map((state, index) => [
              index < 2
                ? { en: `${code[index]} (init)`, zh: `${code[index]}（init）` }
                : code[index]!,
              describe(state),
            ]),
          ],
        },
      ],
      prompt: { en: "What does the kubelet's next sync do?", zh: "kubelet 的下一轮同步会做什么？" },
      answer: valueOf(next.createSandbox, next.index),
      options: [
        inNewSandbox(0),
        inNewSandbox(Math.max(pending, 1)),
        inSameSandbox(pending),
        inSameSandbox(pending === 2 ? 0 : 2),
        {
          value: valueOf(false, undefined),
          text: { en: "It starts no container", zh: "不启动任何容器" },
          reason: hasSandbox ? why(pending) : startsOver,
        },
      ],
    };
  },
});
