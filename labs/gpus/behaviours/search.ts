import type { Random } from "@reconcile/api";
import { showState } from "@/labs/world/show-state";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { driver, island, newSlice } from "../play/fixtures";
import { attributeOf, devicesIn, type Demand, type Device } from "../starter/objects";
import type { DeviceConstraint } from "../starter/resources";
import type { Builder, Context } from "./student";

const gpus = (text: string): Device[] => devicesIn(newSlice("n1", text));
const sameIsland = (): DeviceConstraint => ({ matchAttribute: island });
const sameModel = (): DeviceConstraint => ({ matchAttribute: `${driver}/model` });

const demand = (count: number, model = "any", ...constraints: DeviceConstraint[]): Demand => ({
  count,
  constraints,
  accepts: ({ attributes }) => model === "any" || attributes?.model?.string === model,
});

/** Returns the first rule that the choice breaks. */
function flawOf(free: readonly Device[], demands: Demand[], chosen: Device[][]): Text | undefined {
  const ids = chosen.flat().map(({ id }) => id);
  if (
    chosen.length !== demands.length ||
    demands.some(({ count }, i) => chosen[i]?.length !== count)
  ) {
    return {
      en: "Each demand needs a list of exactly `count` devices.",
      zh: "每个需求都应得到一个恰好包含 `count` 个设备的列表。",
    };
  }
  if (new Set(ids).size < ids.length || !ids.every((id) => free.some((one) => one.id === id))) {
    return {
      en: "Each device must come from `free`, and be used only once.",
      zh: "每个设备都必须来自 `free`，而且只能用一次。",
    };
  }
  if (demands.some((one, i) => !chosen[i]!.every((device) => one.accepts(device)))) {
    return {
      en: "A demand got a device that it doesn't accept.",
      zh: "有个需求得到了它不接受的设备。",
    };
  }
  for (const constraint of demands.flatMap(({ constraints }) => constraints)) {
    const covered = chosen.filter((_, i) => demands[i]!.constraints.includes(constraint)).flat();
    const values = new Set(covered.map((one) => attributeOf(one, constraint.matchAttribute)));
    if (values.size > 1 || values.has(undefined)) {
      return {
        en: `The devices under one constraint must all have the same ${constraint.matchAttribute}.`,
        zh: `同一个约束下的设备，${constraint.matchAttribute} 必须全部相同。`,
      };
    }
  }
  return undefined;
}

/** Accepts any valid choice if `fits`, and otherwise only undefined. */
export function expectSearch(
  t: Context,
  free: Device[],
  demands: Demand[],
  fits: boolean,
  story: Text,
): void {
  const chosen = t.student.search.search(frozen([...free]), Object.freeze([...demands]));
  const isChoice = Array.isArray(chosen) && chosen.every(Array.isArray);
  if (chosen !== undefined && !isChoice) {
    t.fail({
      en: "`search` must return an array with one array of devices for each demand, or `undefined` if no choice is valid.",
      zh: "`search` 必须返回一个数组，其中每个需求对应一个设备数组；没有可行的选择时，返回 `undefined`。",
    });
  }
  const flaw = chosen && flawOf(free, demands, chosen);
  if (!flaw && (chosen !== undefined) === fits) return;
  showState(t.sim(), "allocator", {
    gpus: free.map(({ id, name, attributes = {} }) => ({
      group: attributes.island ? `island ${attributes.island.int}` : "n1",
      name: `${name} ${attributes.model?.string ?? ""}`,
      holders: (chosen ?? []).flatMap((list, i) =>
        list.filter((one) => one.id === id).map(() => `#${i + 1}`),
      ),
    })),
  });
  const problem = flaw ?? {
    en: "A valid choice exists, but `search` found none.",
    zh: "存在可行的组合，`search` 却没有找到。",
  };
  const result = JSON.stringify(chosen?.map((list) => list.map(({ name }) => name)));
  const none = fits
    ? { en: "", zh: "" }
    : { en: " No choice is valid here.", zh: "这里不存在可行的组合。" };
  t.fail({
    en: `${story.en} The result was ${result}. ${problem.en}${none.en}`,
    zh: `${story.zh}返回值是 ${result}。${problem.zh}${none.zh}`,
  });
}

/** A random problem with a solution that was planted in it. */
export function plantedProblem(random: Random): { free: Device[]; demands: Demand[] } {
  const shared = sameIsland();
  const home = random.int(0, 2);
  const devices: string[] = [];
  const add = (model: string, group: number) =>
    devices.splice(random.int(0, devices.length), 0, `gpu-${devices.length} ${model} ${group}`);
  const demands = Array.from({ length: 3 }, () => {
    const count = random.int(1, 2);
    const model = random.pick(["large", "small"]);
    const isCovered = random.int(0, 2) > 0;
    for (let i = 0; i < count; i++) add(model, isCovered ? home : random.int(0, 2));
    const constraints = [
      ...(isCovered ? [shared] : []),
      ...(random.int(0, 1) ? [sameModel()] : []),
    ];
    return demand(count, random.pick([model, "any"]), ...constraints);
  });
  add("small", random.int(0, 2));
  return { free: gpus(devices.join(", ")), demands };
}

export function searchTests(lab: Builder): void {
  lab.test(
    "search.count",
    { en: "A demand gets exactly its count", zh: "需求得到的设备不多不少" },
    (t) => {
      const free = gpus("gpu-0 small, gpu-1 large, gpu-2 large, gpu-3 large");
      expectSearch(t, free, [demand(2, "large")], true, {
        en: "One demand wants two of the three large GPUs.",
        zh: "一个需求想要三块 large GPU 中的两块。",
      });
      expectSearch(t, free, [demand(4)], true, {
        en: "One demand wants all four GPUs.",
        zh: "一个需求想要全部四块 GPU。",
      });
      expectSearch(t, free, [demand(4, "large")], false, {
        en: "One demand wants four large GPUs, and there are three.",
        zh: "一个需求想要四块 large GPU，但只有三块。",
      });
      expectSearch(t, [], [], true, {
        en: "There are no demands, so an empty list satisfies them.",
        zh: "没有任何需求，空列表就是答案。",
      });
    },
  );

  lab.test(
    "search.exclusive",
    { en: "Two demands never share a device", zh: "两个需求不能共用一个设备" },
    (t) => {
      const free = gpus("gpu-0 small, gpu-1 large, gpu-2 large");
      expectSearch(t, free, [demand(2), demand(2)], false, {
        en: "Two demands want two GPUs each, and there are three.",
        zh: "两个需求各要两块 GPU，但一共只有三块。",
      });
      expectSearch(t, free, [demand(2, "large"), demand(1)], true, {
        en: "The first demand wants both large GPUs. The second takes any, and the small one is first in the list.",
        zh: "第一个需求要两块 large GPU。第二个不挑型号，而 small 那块排在列表最前面。",
      });
      const twins = [...gpus("gpu-0"), ...devicesIn(newSlice("spare", "gpu-0"))];
      expectSearch(t, twins, [demand(1), demand(1)], true, {
        en: "Two demands want one GPU each. Two pools each have a device named gpu-0.",
        zh: "两个需求各要一块 GPU。两个资源池里各有一个名叫 gpu-0 的设备。",
      });
    },
  );

  lab.test(
    "search.backtrack",
    { en: "An early choice can be taken back", zh: "先前的选择可以撤回" },
    (t) => {
      expectSearch(t, gpus("gpu-0 large, gpu-1 small"), [demand(1), demand(1, "large")], true, {
        en: "The first demand takes any GPU, and the second needs the only large one, which is first in the list.",
        zh: "第一个需求不挑型号，第二个需要唯一的 large GPU，而它排在列表最前面。",
      });
      const free = gpus("gpu-0 large, gpu-1 large, gpu-2 small, gpu-3 tiny, gpu-4 tiny");
      expectSearch(t, free, [demand(2), demand(1, "small"), demand(2, "large")], true, {
        en: "Three demands want any two GPUs, the small one, and both large ones. So the first must take the two tiny ones.",
        zh: "三个需求分别要任意两块、small 那块、两块 large。所以第一个只能拿两块 tiny。",
      });
    },
  );

  lab.test(
    "search.fragmented",
    { en: "Four GPUs are free, and four don't fit", zh: "空着四块 GPU，却凑不出四块" },
    (t) => {
      const free = gpus("gpu-2 large 0, gpu-3 large 0, gpu-6 large 1, gpu-7 large 1");
      expectSearch(t, free, [demand(4, "any", sameIsland())], false, {
        en: "A demand wants four GPUs on one island. Each of two islands has two free ones.",
        zh: "一个需求想要同一个 island 上的四块 GPU。两个 island 各空着两块。",
      });
      expectSearch(t, free.slice(1), [demand(2, "any", sameIsland())], true, {
        en: "A demand wants two GPUs on one island. The first GPU is alone on its island, and the other two share one.",
        zh: "一个需求想要同一个 island 上的两块 GPU。第一块所在的 island 只有它自己，另外两块在一起。",
      });
    },
  );

  lab.test(
    "search.missing",
    { en: "A constraint needs its attribute", zh: "设备必须具备约束所要求的属性" },
    (t) => {
      expectSearch(t, gpus("gpu-0 large, gpu-1 large"), [demand(2, "any", sameIsland())], false, {
        en: "A demand wants two GPUs on one island, and neither GPU has that attribute.",
        zh: "一个需求想要同一个 island 上的两块 GPU，但两块都没有这个属性。",
      });
      expectSearch(t, gpus("gpu-0 large, gpu-1 large 0"), [demand(1, "any", sameIsland())], true, {
        en: "A demand wants one GPU, under a constraint on the island. Only the second GPU has that attribute.",
        zh: "一个需求只要一块 GPU，并带有关于 island 的约束。只有第二块有这个属性。",
      });
    },
  );

  lab.test(
    "search.shared",
    { en: "A constraint covers exactly the demands that have it", zh: "约束只管带有它的那些需求" },
    (t) => {
      const shared = sameIsland();
      const free = gpus("gpu-0 large 0, gpu-1 small 1, gpu-2 large 1, gpu-3 tiny 2");
      expectSearch(
        t,
        free,
        [demand(1, "large", shared), demand(1, "tiny"), demand(1, "small", shared)],
        true,
        {
          en: "The first and third demands share a constraint on the island, and want a large and a small GPU. The second wants the tiny one, which is on another island.",
          zh: "第一和第三个需求共用一个关于 island 的约束，分别要一块 large 和一块 small。第二个要 tiny 那块，它在另一个 island 上。",
        },
      );
      const pairs = gpus("gpu-0 large 0, gpu-1 large 1, gpu-2 large 0, gpu-3 large 1");
      expectSearch(
        t,
        pairs,
        [demand(2, "any", sameIsland()), demand(2, "any", sameIsland())],
        true,
        {
          en: "Two demands want two GPUs each, and each has its own constraint on the island. So they may use different islands.",
          zh: "两个需求各要两块 GPU，各有一个自己的 island 约束，所以它们可以使用不同的 island。",
        },
      );
      const mixed = gpus("gpu-0 small 0, gpu-1 large 0, gpu-2 small 1, gpu-3 large 0");
      expectSearch(t, mixed, [demand(2, "any", sameIsland(), sameModel())], true, {
        en: "A demand wants two GPUs with the same island and the same model.",
        zh: "一个需求想要两块 island 和型号都相同的 GPU。",
      });
    },
  );

  lab.test(
    "search.errors",
    { en: "A selector's error ends the search", zh: "选择器出错时搜索随之中止" },
    (t) => {
      const accepts = (): boolean => {
        throw new Error("no such key: model");
      };
      let outcome = "returns";
      try {
        t.student.search.search(frozen(gpus("gpu-0")), [{ ...demand(1), accepts }]);
      } catch {
        outcome = "throws";
      }
      t.expect(outcome, {
        en: "`accepts` throws for the only GPU. `search` should let the error through.",
        zh: "`accepts` 对唯一的 GPU 抛出了异常。`search` 不应吞掉它。",
      }).toBe("throws");
    },
  );

  lab.test(
    "search.effort",
    { en: "A set is not tried in every order", zh: "同一个组合不按每种顺序各试一遍" },
    (t) => {
      const story = {
        en: "A demand wants eight GPUs on one island, and each of two islands has seven.",
        zh: "一个需求想要同一个 island 上的八块 GPU，而两个 island 各有七块。",
      };
      let reads = 0;
      const counted = ({ attributes, ...device }: Device): Device => ({
        ...device,
        get attributes() {
          if (++reads === 60_000) {
            t.fail({
              en: `${story.en} The search has read the devices' attributes 60,000 times. Does it try gpu-0, gpu-2 and then also gpu-2, gpu-0?`,
              zh: `${story.zh}搜索已经读取了 60000 次设备属性。是不是试过 gpu-0、gpu-2 之后，又试了 gpu-2、gpu-0？`,
            });
          }
          return attributes;
        },
      });
      const free = gpus(Array.from({ length: 14 }, (_, i) => `gpu-${i} large ${i % 2}`).join(", "));
      expectSearch(t, free.map(counted), [demand(8, "any", sameIsland())], false, story);
    },
  );

  lab.test(
    "search.random",
    { en: "Random problems that have a solution", zh: "随机生成的有解问题" },
    (t) =>
      t.seeds(8, () => {
        const { random } = t.sim();
        const { free, demands } = plantedProblem(random);
        expectSearch(t, free, demands, true, {
          en: "Three random demands were built around a valid choice.",
          zh: "围绕一个可行的组合随机生成了三个需求。",
        });
      }),
  );
}
