import type { Pod } from "@reconcile/api";
import { replica } from "../fixtures";
import {
  budget,
  expectOutcome,
  mounting,
  outcomes,
  safeToEvict,
  scratch,
  system,
} from "./drain-scene";
import type { Builder } from "./student";

export function drainOrderTests(lab: Builder): void {
  lab.test(
    "drain.first-row",
    {
      en: "If several drain rules apply to a pod, the first one wins",
      zh: "Pod 同时符合多条规则时，以第一条为准",
    },
    (t) => {
      const disk = mounting(scratch("tmp"));
      const unsafe = safeToEvict("false");
      const exhausted = [budget("default", 0), budget("kube-system", 0)];

      expectOutcome(
        t,
        {
          en: "A pod with safe-to-evict=true, an emptyDir and an exhausted budget",
          zh: "safe-to-evict=true、带 emptyDir、PDB 额度已用完的 Pod",
        },
        { ...disk, metadata: safeToEvict("true") },
        "move",
        ...exhausted,
      );

      expectOutcome(
        t,
        {
          en: "A new kube-system pod with safe-to-evict=true",
          zh: "刚创建、safe-to-evict=true 的 kube-system Pod",
        },
        { metadata: { ...system(1), ...safeToEvict("true") } },
        "move",
      );
      expectOutcome(
        t,
        {
          en: "An old kube-system pod without an owner",
          zh: "创建已久、没有属主的 kube-system Pod",
        },
        { owner: "", metadata: system(61) },
        "NotReplicated",
      );

      expectOutcome(
        t,
        {
          en: "An old kube-system pod with safe-to-evict=false and no budget",
          zh: "创建已久、safe-to-evict=false、没有 PDB 的 kube-system Pod",
        },
        { metadata: { ...system(61), ...unsafe } },
        "move",
      );

      expectOutcome(
        t,
        {
          en: "An old kube-system pod with an exhausted budget",
          zh: "创建已久、PDB 额度已用完的 kube-system Pod",
        },
        { metadata: system(61) },
        "NotEnoughPdb",
        ...exhausted,
      );
      expectOutcome(
        t,
        {
          en: "A kube-system pod with an emptyDir, whose budget allows a disruption",
          zh: "带 emptyDir、PDB 允许中断的 kube-system Pod",
        },
        { ...disk, metadata: system(61) },
        "LocalStorageRequested",
        budget("kube-system", 1),
      );

      expectOutcome(
        t,
        {
          en: "A pod with safe-to-evict=false, an emptyDir and an exhausted budget",
          zh: "safe-to-evict=false、带 emptyDir、PDB 额度已用完的 Pod",
        },
        { ...disk, metadata: unsafe },
        "NotSafeToEvictAnnotation",
        ...exhausted,
      );
      expectOutcome(
        t,
        {
          en: "A pod with an emptyDir and an exhausted budget",
          zh: "带 emptyDir、PDB 额度已用完的 Pod",
        },
        disk,
        "LocalStorageRequested",
        ...exhausted,
      );

      const done: Pod = {
        ...replica("done", 1, { metadata: safeToEvict("on-completion") }),
        status: { phase: "Failed" },
      };
      t.expect(outcomes(t.student, [done]), {
        en: "A failed pod should be in the move list, even with safe-to-evict=on-completion",
        zh: "已失败的 Pod 即使设置了 safe-to-evict=on-completion，也应归入 move",
      }).toEqual({ done: "move" });
    },
  );
}
