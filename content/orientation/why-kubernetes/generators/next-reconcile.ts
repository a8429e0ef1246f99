import { begin, change, most, step, type Loop } from "@/labs/reconcile-loop/public/generators";
import { generator, type DraftOption } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const pods = (count: number): string => (count === 1 ? "1 pod" : `${count} pods`);

function action(create: number, remove: number): Pick<DraftOption, "value" | "text"> {
  const value = `+${create} -${remove}`;
  if (create > 0 && remove > 0) {
    return {
      value,
      text: {
        en: `It creates ${pods(create)} and deletes ${remove}`,
        zh: `创建 ${create} 个 Pod，删除 ${remove} 个`,
      },
    };
  }
  if (create > 0)
    return { value, text: { en: `It creates ${pods(create)}`, zh: `创建 ${create} 个 Pod` } };
  if (remove > 0)
    return { value, text: { en: `It deletes ${pods(remove)}`, zh: `删除 ${remove} 个 Pod` } };
  return { value, text: { en: "Nothing", zh: "什么也不做" } };
}

const net = (change: number) => action(Math.max(change, 0), Math.max(-change, 0));

function atRest(loop: Loop): Loop {
  return loop.phase === "rest" ? loop : atRest(step(loop));
}

export default generator({
  title: { en: "Reconciling after missed events", zh: "错过事件之后的调和" },
  section: "level-triggered",
  variants: ["create", "create", "delete", "delete", "nothing"],
  draw(random, variant) {
    const start = atRest(change(begin, { kind: "scale", desired: random.int(3, most) }));
    let loop = change(start, { kind: "switch" });

    const events: Text[] = [];
    // This is the result for a controller that acted on each event.
    const replay = { create: 0, remove: 0 };
    for (let count = random.int(3, 4); count > 0; count--) {
      const desired = random.int(1, most);
      if (loop.pods.length > 1 && (desired === loop.desired || random.int(0, 2) === 0)) {
        const pod = random.pick(loop.pods);
        events.push({ en: `\`${pod}\` is deleted`, zh: `\`${pod}\` 被删除` });
        replay.create++;
        loop = change(loop, { kind: "delete", pod });
      } else if (desired !== loop.desired) {
        events.push({
          en: `\`replicas\` is set to ${desired}`,
          zh: `\`replicas\` 改为 ${desired}`,
        });
        replay[desired > loop.desired ? "create" : "remove"] += Math.abs(desired - loop.desired);
        loop = change(loop, { kind: "scale", desired });
      }
    }

    const plan = step(change(loop, { kind: "switch" }));
    const create = plan.create.length;
    const remove = plan.delete.length;
    const outcome = create > 0 ? "create" : remove > 0 ? "delete" : "nothing";
    const wanted = plan.desired;
    const left = plan.pods.length;
    const lost = start.pods.length - left;

    if (outcome !== variant || lost === 0 || wanted === start.desired) return undefined;

    const right = action(create, remove);
    const options = [
      {
        ...right,
        reason: {
          en: `It compares only the current state: ${wanted} desired, and ${left} running. How the cluster got there makes no difference.`,
          zh: `它只比较当前状态：期望 ${wanted} 个，实际 ${left} 个。中间经历过什么并不重要。`,
        },
      },
      {
        ...net(wanted - start.desired),
        reason: {
          en: `That compares the new \`replicas\` with the old one, ${start.desired}. The controller counts the pods that really exist, and finds ${left}.`,
          zh: `这是拿新的 \`replicas\` 和原来的 ${start.desired} 相比。控制器数的是实际存在的 Pod，现在是 ${left} 个。`,
        },
      },
      {
        ...net(lost),
        reason: {
          en: `That replaces what was deleted, but \`replicas\` is now ${wanted}, and no longer ${start.desired}.`,
          zh: `这只是补上了被删的 Pod，可 \`replicas\` 已经从 ${start.desired} 变成了 ${wanted}。`,
        },
      },
      {
        ...action(0, 0),
        reason: {
          en: "It has missed the events, but it does not need them. It reads the current state.",
          zh: "它确实错过了这些事件，但它不靠事件，而是直接读当前状态。",
        },
      },
      {
        ...action(replay.create, replay.remove),
        reason: {
          en: "That acts on each event in turn. A level-triggered controller does not replay events.",
          zh: "这是把每个事件挨个处理一遍。水平触发的控制器不会重放事件。",
        },
      },
    ];
    if (new Set(options.map(({ value }) => value)).size < 4) return undefined;

    return {
      given: [
        {
          en: `\`web\` has \`replicas: ${start.desired}\`, and all its pods are running. Then its controller goes down.`,
          zh: `\`web\` 的 \`replicas\` 是 ${start.desired}，Pod 都在运行。这时它的控制器停了。`,
        },
        {
          caption: { en: "While the controller is down", zh: "控制器停止期间" },
          columns: [
            { en: "Step", zh: "顺序" },
            { en: "What happens", zh: "发生了什么" },
          ],
          rows: events.map((event, index) => [`${index + 1}`, event]),
        },
      ],
      prompt: {
        en: "The controller starts again. What does it do?",
        zh: "控制器重新启动后，会怎么做？",
      },
      answer: right.value,
      options,
    };
  },
});
