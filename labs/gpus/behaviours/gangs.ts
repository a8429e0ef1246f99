import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { newPod, onNode } from "../play/fixtures";
import { nameOf } from "../starter/objects";
import { expectAllFinish, start, survivesTrouble } from "./runs";
import type { Builder, Context, Modules } from "./student";

export const members = (gang: string, count: number, minCount: number): Pod[] =>
  Array.from({ length: count }, (_, i) => newPod(`${gang}-${i}`, minCount));

interface Room {
  /** The number of pods that fit. */
  readonly room: number;
  readonly tooBig?: string;
  readonly throwsFor?: string;
}

/** Places the gang `default/a`. The result has the returned pods, and those that are still reserved. */
export function place(
  { gangs }: Pick<Modules, "gangs">,
  t: Context,
  pods: Pod[],
  minCount: number,
  { room, tooBig, throwsFor }: Room,
) {
  const held = new Set<string>();
  const planner = {
    reserve(pod: Pod): boolean {
      const name = nameOf(pod);
      if (held.has(name) || pod.spec?.nodeName) {
        t.fail({
          en: `\`reserve\` was called for ${name}, which already has a place.`,
          zh: `对已经有位置的 ${name} 调用了 \`reserve\`。`,
        });
      }
      if (name === throwsFor) throw new Error("no such key: model");
      if (held.size >= room || name === tooBig) return false;
      held.add(name);
      return true;
    },
    unreserve(pod: Pod): void {
      if (!held.delete(nameOf(pod))) {
        t.fail({
          en: `\`unreserve\` was called for ${nameOf(pod)}, which you had not reserved.`,
          zh: `对没有预留过的 ${nameOf(pod)} 调用了 \`unreserve\`。`,
        });
      }
    },
  };
  let returned: string[] | "throws";
  try {
    const gang = frozen({ key: "default/a", minCount });
    returned = gangs.placeGang(gang, frozen(pods), planner).map(nameOf).sort();
  } catch (error) {
    if (!throwsFor) throw error;
    returned = "throws";
  }
  return { returned, reserved: [...held].sort() };
}

const placed = (...names: string[]) => ({ returned: names, reserved: names });

export function gangsTests(lab: Builder): void {
  lab.test(
    "gangs.deadlock",
    { en: "Two jobs of three pods share four GPUs", zh: "两个各需三个 Pod 的作业共用四块 GPU" },
    (t) => {
      const jobs = ["a", "b"].map((name) => ({ name, pods: 3, isGang: true }));
      const { sim, store } = start(t, { gpus: [2, 2], jobs });
      expectAllFinish(t, sim, store, {
        en: "The jobs a and b each need three GPUs at once, and their pods arrive in turn. Four GPUs are enough to run one job after the other.",
        zh: "作业 a 和 b 各自需要同时拿到三块 GPU，它们的 Pod 交替到来。四块 GPU 足够让两个作业先后运行。",
      });
    },
  );

  lab.test(
    "gangs.nothing",
    { en: "A gang that doesn't fit holds nothing", zh: "放不下的 gang 什么也不占" },
    (t) => {
      t.expect(place(t.student, t, members("a", 3, 3), 3, { room: 2 }), {
        en: "The gang needs three pods, and two fit. No pod should be returned, and none should stay reserved.",
        zh: "gang 需要三个 Pod，但只放得下两个。不应返回任何 Pod，也不应留下任何预留。",
      }).toEqual(placed());
      t.expect(place(t.student, t, members("a", 2, 3), 3, { room: 9 }), {
        en: "The gang needs three pods, and only two have been created. Both should wait, although there is room.",
        zh: "gang 需要三个 Pod，但只创建了两个。即使有空位，这两个也应等待。",
      }).toEqual(placed());
    },
  );

  lab.test("gangs.minimum", { en: "The count is a minimum", zh: "minCount 只是下限" }, (t) => {
    t.expect(place(t.student, t, members("a", 4, 2), 2, { room: 9, tooBig: "a-0" }), {
      en: "The gang needs two of its four pods. a-0 fits nowhere, and the other three should all be placed.",
      zh: "gang 有四个 Pod，至少需要两个。a-0 哪里都放不下，其余三个都应被调度。",
    }).toEqual(placed("a-1", "a-2", "a-3"));
  });

  lab.test(
    "gangs.half-bound",
    { en: "Members that have a node count", zh: "已有节点的成员也算数" },
    (t) => {
      const pods = members("a", 4, 3).map((pod, i) => (i < 2 ? onNode(pod, "n1") : pod));
      t.expect(place(t.student, t, pods.slice(0, 3), 3, { room: 1 }), {
        en: "The scheduler crashed after it had bound two of the gang's three pods. The third should be placed by itself.",
        zh: "调度器绑定了 gang 三个 Pod 中的两个之后崩溃了。第三个应当单独得到调度。",
      }).toEqual(placed("a-2"));
      t.expect(place(t.student, t, pods, 4, { room: 1 }), {
        en: "Two of a gang's four pods have a node, and there is room for one more. That isn't enough, so it should stay free.",
        zh: "gang 的四个 Pod 中有两个已有节点，还剩一个空位。这不够，所以空位应当留着。",
      }).toEqual(placed());
    },
  );

  lab.test(
    "gangs.members",
    { en: "Only the gang's live pods are members", zh: "只有本 gang 里存活的 Pod 才是成员" },
    (t) => {
      const terminating = (pod: Pod): Pod => ({
        ...pod,
        metadata: { ...pod.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" },
      });
      const strangers: [Pod, Text][] = [
        [
          newPod("a-7", 3, "other"),
          {
            en: "belongs to a gang with the same name in another namespace",
            zh: "属于另一个命名空间里的同名 gang",
          },
        ],
        [onNode(newPod("a-b-0", 3), "n1"), { en: "belongs to the gang a-b", zh: "属于 gang a-b" }],
        [newPod("web"), { en: "belongs to no gang", zh: "不属于任何 gang" }],
        [
          { ...onNode(newPod("a-8", 3), "n1"), status: { phase: "Failed" } },
          { en: "has failed", zh: "已经失败" },
        ],
        [
          terminating(onNode(newPod("a-9", 3), "n1")),
          { en: "has a node, but is being deleted", zh: "已有节点，但正在被删除" },
        ],
        [
          terminating(newPod("a-9", 3)),
          { en: "has no node, and is being deleted", zh: "没有节点，而且正在被删除" },
        ],
      ];
      for (const [stranger, story] of strangers) {
        t.expect(place(t.student, t, [stranger, ...members("a", 2, 3)], 3, { room: 9 }), {
          en: `The gang needs three pods, and has two. The pod ${nameOf(stranger)} ${story.en}, so nothing should be placed.`,
          zh: `gang 需要三个 Pod，现有两个。Pod ${nameOf(stranger)} ${story.zh}，所以不应调度任何 Pod。`,
        }).toEqual(placed());
      }
    },
  );

  lab.test(
    "gangs.errors",
    { en: "An error leaves nothing reserved", zh: "出错时不留下任何预留" },
    (t) => {
      for (const [throwsFor, minCount] of [
        ["a-0", 3],
        ["a-1", 3],
        ["a-2", 3],
        ["a-2", 2],
      ] as const) {
        t.expect(place(t.student, t, members("a", 3, minCount), minCount, { room: 9, throwsFor }), {
          en: `The gang needs ${minCount} of its three pods, and \`reserve\` throws for ${throwsFor}. \`placeGang\` should undo its reservations, and let the error through.`,
          zh: `gang 有三个 Pod，至少需要 ${minCount} 个，而 \`reserve\` 在处理 ${throwsFor} 时抛出异常。\`placeGang\` 应撤销已做的预留，并把异常继续抛出。`,
        }).toEqual({ returned: "throws", reserved: [] });
      }
    },
  );

  lab.test(
    "gangs.trouble",
    { en: "Every job runs, whatever fails", zh: "无论出什么故障，每个作业都能运行" },
    (t) => t.seeds(3, (seed) => survivesTrouble(t, seed, true)),
  );
}
