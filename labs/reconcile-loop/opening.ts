import type { Opening } from "@/lib/contract/lab";

/** Stage 1, as the first screen of the lesson. */
export const opening: Opening = {
  figure: {
    name: "reconcile-loop",
    caption: { en: "A loop, run by your function", zh: "由你的函数驱动的循环" },
    text: {
      en: "You want three pods, but only web-a and web-b exist. The loop sees that one is missing. As soon as your function says how many to create, web-c appears.",
      zh: "想要三个 Pod，现在只有 web-a 和 web-b，循环发现少了一个。只要你的函数算出该新建几个，web-c 就会出现。",
    },
  },
  steps: [
    {
      test: "missing.one",
      task: {
        en: "You asked Kubernetes for three pods, and only two are running. This function decides what to do about it. In `missing = 0`, replace the `0` with an expression for how many are missing. Then press Run.",
        zh: "你声明了 3 个副本，现在只有 2 个 Pod 在运行。该怎么办，由下面这个函数决定。请把 `missing = 0` 里的 `0` 换成一个表达式，算出还缺几个，然后点击“运行”。",
      },
      hint: {
        en: "You want `desired` pods, and you have `actual.length`. Subtract one from the other.",
        zh: "想要 `desired` 个，现有 `actual.length` 个，两者相减。",
      },
    },
    {
      test: "missing.all",
      task: {
        en: "More than one pod can be missing. Work the number out from `desired` and `actual`.",
        zh: "缺的 Pod 不一定只有一个。请根据 `desired` 和 `actual` 算出个数。",
      },
      hint: {
        en: "`desired - actual.length` works for any number of missing pods.",
        zh: "不管缺几个，`desired - actual.length` 都是对的。",
      },
    },
    {
      test: "missing.surplus",
      task: {
        en: "Now the opposite case, too many pods. Then `create` must be 0, not negative, and `delete` lists the pods to delete. Any of them will do, but do not change `actual`.",
        zh: "再看相反的情况：Pod 太多。这时 `create` 应当是 0，不能是负数；`delete` 列出要删除的 Pod，删哪几个都行，但不要修改 `actual`。",
      },
      hint: {
        en: "`Math.max(n, 0)` is never negative. `actual.slice(desired)` returns the names after the first `desired`.",
        zh: "`Math.max(n, 0)` 不会是负数。`actual.slice(desired)` 返回前 `desired` 个之后的所有名字。",
      },
    },
    {
      test: "missing.enough",
      task: {
        en: "One case is left. When the number of pods is right, there is nothing to create and nothing to delete.",
        zh: "还剩一种情况：Pod 不多不少时，既不新建，也不删除。",
      },
      hint: {
        en: "When three pods are wanted and three exist, return exactly `{ create: 0, delete: [] }`.",
        zh: "想要三个、现有三个时，应当正好返回 `{ create: 0, delete: [] }`。",
      },
    },
  ],
  done: {
    en: "Your function now makes a plan. The lesson explains why, and in stage 2 your code carries it out.",
    zh: "你的函数已经能算出该做什么。课文会讲为什么这样设计，到阶段 2 再真正执行它。",
  },
};
