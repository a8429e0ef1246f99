import { scene } from "@/lib/contract/scene";
import * as oneAtATime from "../starter/gangs";
import { pending, start } from "./shared/cluster";

export default scene({
  layout: ["pending pending", "n1 n2"],
  places: { pending, n1: { kind: "node", label: "n1" }, n2: { kind: "node", label: "n2" } },
  controls: {
    placement: {
      label: { en: "Placement", zh: "调度方式" },
      options: [
        { value: "pod", label: { en: "Pod by pod", zh: "逐个 Pod" } },
        { value: "gang", label: { en: "All or nothing", zh: "全有或全无" } },
      ],
    },
  },
  run({ show }, { placement }) {
    const jobs = ["a", "b"].map((name) => ({ name, pods: 3, isGang: true }));
    const { at } = start({ gpus: [2, 2], jobs }, placement === "pod" ? { gangs: oneAtATime } : {});
    show(
      {
        en: "The jobs a and b each need three GPUs. Their first pods arrive.",
        zh: "作业 a 和 b 各需要三块 GPU。它们的第一批 Pod 到了。",
      },
      at(200),
    );
    if (placement === "pod") {
      show(
        { en: "Each pod fits, so each gets a GPU.", zh: "每个 Pod 都放得下，于是各得一块 GPU。" },
        at(1_000),
      );
      show({ en: "So do the second pods.", zh: "第二批 Pod 也是如此。" }, at(2_000));
      show(
        {
          en: "A minute later, each job still waits for a GPU that the other holds.",
          zh: "一分钟后，两个作业仍在等对方手里的 GPU。",
        },
        at(60_000),
      );
      return;
    }
    show(
      {
        en: "Two pods of a job are not enough, so they get nothing.",
        zh: "一个作业只有两个 Pod 还不够，所以什么也不分给它们。",
      },
      at(2_000),
    );
    show(
      {
        en: "All three pods of a fit, and are bound. b leaves the last GPU alone.",
        zh: "a 的三个 Pod 都放得下，一起绑定。b 没有去占最后一块 GPU。",
      },
      at(3_000),
    );
    show(
      {
        en: "Job a has finished, and all three pods of b start together.",
        zh: "作业 a 结束后，b 的三个 Pod 一起启动。",
      },
      at(9_000),
    );
  },
});
