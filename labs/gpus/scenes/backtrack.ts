import { scene } from "@/lib/contract/scene";
import { newSlice } from "../play/fixtures";
import { devicesIn, type Demand, type Device } from "../solution/objects";
import { search } from "../solution/search";

const gpus = devicesIn(newSlice("n1", "80Gi, 40Gi"));

export default scene({
  layout: ["free any big"],
  places: {
    free: { kind: "node", label: { en: "Free GPUs", zh: "空闲的 GPU" } },
    any: { kind: "set", label: { en: "1: any GPU", zh: "请求 1：任意 GPU" } },
    big: { kind: "set", label: { en: "2: 80Gi", zh: "请求 2：80Gi" } },
  },
  run({ show }) {
    const held: { any?: Device; big?: Device } = {};
    const draw = (isStuck = false) => ({
      free: gpus.filter((gpu) => gpu !== held.any && gpu !== held.big).map(({ name }) => name),
      any: held.any ? [held.any.name] : [],
      big: {
        items: held.big ? [held.big.name] : [],
        tone: isStuck ? ("fail" as const) : undefined,
      },
    });

    const any: Demand = {
      count: 1,
      constraints: [],
      accepts(gpu) {
        const say = held.any
          ? {
              en: "The search takes its first choice back, and tries the next GPU.",
              zh: "搜索撤回第一次选择，改试下一块 GPU。",
            }
          : {
              en: "The first request takes the first GPU that suits it.",
              zh: "第一个请求拿走第一块符合条件的 GPU。",
            };
        held.any = gpu;
        show(say, draw());
        return true;
      },
    };

    const big: Demand = {
      count: 1,
      constraints: [],
      accepts(gpu) {
        if (gpu.name === "80Gi") return true;
        show(
          {
            en: "The only GPU left is too small for the second request.",
            zh: "剩下的那块 GPU 对第二个请求来说太小了。",
          },
          draw(true),
        );
        return false;
      },
    };

    show(
      {
        en: "A claim has two requests, and the node has two GPUs.",
        zh: "一个 claim 有两个请求，节点上有两块 GPU。",
      },
      draw(),
    );

    held.big = search(gpus, [any, big])?.[1]?.[0];
    show(
      {
        en: "With the small GPU for the first request, both requests are satisfied.",
        zh: "第一个请求改用小的那块 GPU，两个请求就都满足了。",
      },
      draw(),
    );
  },
});
