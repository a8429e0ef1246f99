import { randomFrom, stream } from "@/lib/sim/random/streams";
import {
  check,
  deployed,
  isServing,
  losesNothing,
  rolledOut,
  runs,
  scaleTo,
  setCpu,
  setImage,
  setProbePort,
} from "./checks";
import type { Mission } from "./mission";

const patchService = (path: string, value: string | number) =>
  `kubectl patch service guestbook --type=json -p '${JSON.stringify([{ op: "replace", path, value }])}'`;
const setSelector = (selector: object | null) =>
  `kubectl patch deployment guestbook -p '${JSON.stringify({ spec: { template: { spec: { nodeSelector: selector } } } })}'`;

/** What the previous shift may have left behind. Each one blocks the mission until it is fixed. */
const incidents: readonly (readonly [cause: string, fix: string])[] = [
  [setCpu("250"), setCpu("250m")],
  [setProbePort(80), setProbePort(8080)],
  [setSelector({ disk: "ssd" }), setSelector(null)],
  [
    patchService("/spec/selector/app", "guest-book"),
    patchService("/spec/selector/app", "guestbook"),
  ],
  [patchService("/spec/ports/0/targetPort", 8000), patchService("/spec/ports/0/targetPort", 8080)],
  ["kubectl cordon n1 n2 n3", "kubectl uncordon n1 n2 n3"],
  ["kubectl taint nodes --all maintenance:NoSchedule", "kubectl taint nodes --all maintenance-"],
  ["kubectl rollout pause deployment/guestbook", "kubectl rollout resume deployment/guestbook"],
];
const victims = [
  "etcd",
  "apiserver",
  "controller-manager",
  "scheduler",
  "n1",
  "n2",
  "kube-proxy-n1",
];
const stormEnd = 100_000;

/** The last mission. The seed picks three incidents, the number of replicas, and which components fail when. */
export function onCall(seed: number): Mission {
  const random = randomFrom(() => stream(seed, "on-call"));
  const left = [...incidents];
  const picked = [1, 2, 3].flatMap(() => left.splice(random.int(0, left.length - 1), 1));
  const replicas = random.int(4, 8);
  const surprises = [10_000, 40_000, 70_000].flatMap((from) => {
    const at = from + random.int(0, 10_000);
    const victim = victims[random.int(0, victims.length - 1)];
    return [
      [at, `fault ${random.int(0, 1) ? "stop" : "cut"} ${victim}`],
      [at + random.int(3_000, 15_000), `fault heal ${victim}`],
    ] as const;
  });
  return {
    id: "on-call",
    title: { en: "On call", zh: "值班之夜" },
    story: {
      en: `Tonight the guestbook moves to \`guestbook:1.1\` with ${replicas} replicas. The previous shift left three mistakes behind and no notes, and components keep failing for the first 100 seconds.`,
      zh: `今晚要把留言板升级到 \`guestbook:1.1\`，并扩到 ${replicas} 个副本。上一班留下了三处错误，没有任何交接记录；头 100 秒里还会不断有组件出故障。`,
    },
    setup: [...deployed, ...picked.map(([cause]) => cause), "sleep 5"],
    surprises,
    goals: [
      check("Outlast the failures", "撑过这一轮故障", ({ elapsed }) => elapsed > stormEnd),
      check(
        `Exactly ${replicas} pods run \`guestbook:1.1\`, all ready`,
        `恰好有 ${replicas} 个 Pod 运行 \`guestbook:1.1\`，且全部就绪`,
        (now) => runs(now, replicas, "guestbook:1.1"),
      ),
      isServing,
    ],
    rules: [losesNothing],
    hint: {
      en: "Follow the chain: does the Deployment create pods, do they get a node, do they become ready, and does the Service list them on the right port?",
      zh: "顺着链路逐段检查：Deployment 有没有创建 Pod？Pod 有没有分到节点？是否就绪？Service 是否选中了它们，端口对不对？",
    },
    solution: [
      ...picked.map(([, fix]) => fix),
      setImage("1.1"),
      scaleTo(replicas),
      "sleep 2m",
      rolledOut,
      "sleep 15",
      "curl guestbook 3",
    ],
  };
}
