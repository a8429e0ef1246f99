import { scene, type Item } from "@/lib/contract/scene";
import { evaluate, gpuClass, island, newClaim, newNode, newSlice } from "../play/fixtures";
import { allocate } from "../solution/allocator";
import { takenDevices } from "../solution/ledger";
import { nameOf } from "../solution/objects";
import type { ResourceClaim } from "../solution/resources";
import { free, pending } from "./shared/cluster";

const names = Array.from({ length: 8 }, (_, i) => `gpu-${i}`);
const slices = [newSlice("n1", names.map((name, i) => `${name} large ${i >> 2}`).join(", "))];

export default scene({
  layout: ["pending pending", "first second"],
  places: {
    pending: { ...pending, slots: 1 },
    first: { kind: "set", label: "island 0" },
    second: { kind: "set", label: "island 1" },
  },
  controls: {
    finished: { label: { en: "Jobs that finish", zh: "先结束的作业" }, options: ["a, c", "a, b"] },
  },
  run({ show }, { finished }) {
    let claims: ResourceClaim[] = [];

    function submit(name: string, count: number): boolean {
      const claim = newClaim(name, count, [{ matchAttribute: island }]);
      const inventory = { slices, classes: [gpuClass], taken: takenDevices(claims), evaluate };
      const [allocation] = allocate([claim], newNode("n1"), inventory) ?? [];
      if (allocation) claims.push({ ...claim, status: { allocation } });
      return allocation !== undefined;
    }

    const item = (id: string): Item => {
      const holder = claims.find(({ status }) =>
        status?.allocation?.devices.results?.some(({ device }) => device === id),
      );
      return holder
        ? { id, label: nameOf(holder), tone: "ok" }
        : { id, label: free, tone: "faded" };
    };

    const draw = (...waiting: Item[]) => ({
      pending: waiting,
      first: names.slice(0, 4).map(item),
      second: names.slice(4).map(item),
    });

    for (const name of "abcd") submit(name, 2);
    show(
      {
        en: "One node has two islands of four GPUs. Four jobs use two GPUs each.",
        zh: "一个节点上有两个 island，各四块 GPU。四个作业各用两块。",
      },
      draw(),
    );

    claims = claims.filter((claim) => !finished.includes(nameOf(claim)));
    show(
      {
        en: "Two jobs finish, which frees four GPUs. The job e wants four on one island.",
        zh: "两个作业结束，空出四块 GPU。作业 e 想要同一个 island 上的四块。",
      },
      draw("e"),
    );

    if (submit("e", 4)) {
      show(
        {
          en: "They are all on one island, so e starts.",
          zh: "四块恰好在同一个 island 上，e 启动了。",
        },
        draw(),
      );
    } else {
      show(
        {
          en: "Four GPUs are free, but only two on each island, so e waits.",
          zh: "空闲的 GPU 有四块，但每个 island 只有两块，e 只能等待。",
        },
        draw({ label: "e", tone: "fail" }),
      );
    }
  },
});
