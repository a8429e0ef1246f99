import { parseQuantity } from "@reconcile/api";
import { rankPods } from "@/labs/kubelet/solution/eviction";
import { pod } from "@/labs/world/manifests";
import { generator, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const names = ["api", "cache", "report", "backup", "search", "mailer"];

export default generator({
  title: { en: "Which pod is evicted first", zh: "先驱逐哪个 Pod" },
  section: "ending",
  variants: ["within-request", "within-request", "within-request", "lowest"],
  draw(random, variant) {
    const priorities = shuffled(random, [0, 10, 50, 100, 500, 1000]);
    const pods = shuffled(random, names)
      .slice(0, 4)
      .map((name, i) => ({
        name,
        priority: priorities[i]!,
        request: 100 * random.int(1, 9),
        usage: 50 + 100 * random.int(1, 9),
      }));
    const [first] = rankPods(
      "memory.available",
      pods.map(({ name, priority, request, usage }) => ({
        pod: pod(name, { memory: `${request}Mi`, spec: { priority } }),
        usage: { memory: parseQuantity(`${usage}Mi`) },
      })),
    );
    const evicted = pods.find(({ name }) => name === first?.pod.metadata?.name)!;
    const over = pods.filter(({ request, usage }) => usage > request);
    const isLowest = pods.every(({ priority }) => priority >= evicted.priority);
    const usesMost = pods.every(({ usage }) => usage <= evicted.usage);
    if (over.length < 2 || over.length > 3 || isLowest !== (variant === "lowest")) return undefined;
    if (usesMost && random.int(0, 1) === 0) return undefined;

    const reasonFor = (one: (typeof pods)[number]): Text => {
      if (one === evicted) {
        return {
          en: `Of the ${over.length} pods that use more than they request, it has the lowest priority.`,
          zh: `用量超过请求的 Pod 有 ${over.length} 个，其中它的优先级最低。`,
        };
      }
      return over.includes(one)
        ? {
            en: `It is above its request, but so is \`${evicted.name}\`, whose priority is lower.`,
            zh: `它的用量超过了请求，但 \`${evicted.name}\` 也超了，而且优先级更低。`,
          }
        : {
            en: "It stays within its request. Pods that exceed theirs go first, whatever their priority.",
            zh: "它的用量没有超过请求。不论优先级高低，超过请求的 Pod 都先被驱逐。",
          };
    };

    return {
      given: [
        {
          caption: { en: "A node is running out of memory", zh: "一个节点的内存快用完了" },
          columns: [
            "Pod",
            { en: "Priority", zh: "优先级" },
            { en: "Request", zh: "请求" },
            { en: "Usage", zh: "用量" },
          ],
          rows: pods.map(({ name, priority, request, usage }) => [
            `\`${name}\``,
            `${priority}`,
            `${request}Mi`,
            `${usage}Mi`,
          ]),
        },
      ],
      prompt: { en: "Which pod does the kubelet evict first?", zh: "kubelet 会先驱逐哪个 Pod？" },
      answer: evicted.name,
      keepOrder: true,
      options: pods.map((one) => ({
        value: one.name,
        text: `\`${one.name}\``,
        reason: reasonFor(one),
      })),
    };
  },
});
