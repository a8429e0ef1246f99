import {
  referenceStore,
  scale,
  specOf,
  web,
  webApp,
} from "@/labs/server-side-apply/public/generators";
import { generator, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

/** The owners of `replicas` just before the last apply. */
const variants = ["ci", "hpa", "shared"] as const;

const reasons: Readonly<Record<(typeof variants)[number], Text>> = {
  ci: {
    en: "`ci` is the only owner at the end, because an update that changes nothing takes nothing, and a forced change takes the field back. So the field is removed, and defaults to 1.",
    zh: "最后 `ci` 是唯一的所有者：没有改变值的 update 拿不走字段，而强制修改会把字段夺回来。所以字段被删除，取默认值 1。",
  },
  hpa: {
    en: "The autoscaler's change took the field from `ci`, so leaving it out changes nothing.",
    zh: "HPA 的修改已经从 `ci` 手里拿走了这个字段，所以省略它不会有任何影响。",
  },
  shared: {
    en: "`ops` applied the value that was already there, so it is an owner too, and the field stays.",
    zh: "`ops` apply 了原本就有的值，因此也是所有者，字段得以保留。",
  },
};

export default generator({
  title: { en: "Applying a manifest without replicas", zh: "应用不含 replicas 的清单" },
  section: "last-owner",
  variants,
  draw(random, variant) {
    const [first = 0, second = 0] = shuffled(random, [2, 3, 4, 5, 6, 8]);
    const store = referenceStore();

    const applies = (manager: string, replicas: number, force = false) => {
      store.apply(manager, webApp({ replicas }), force);
      const write = force ? { en: "apply with force", zh: "强制 apply" } : "apply";
      return [`\`${manager}\``, write, `${replicas}`];
    };

    const scales = (replicas: number) => {
      scale(store, replicas);
      return ["HPA", "update", `${replicas}`];
    };

    const current = () => specOf(store).replicas ?? 1;
    const writes = [
      () => scales(second),
      () => scales(current()),
      () => applies("ci", first, true),
      () => applies("ops", current()),
    ];
    const rows = [
      applies("ci", first),
      ...shuffled(random, writes)
        .slice(0, 2)
        .map((write) => write()),
    ];
    const { owners = [] } = store.rows(web)[0] ?? {};
    if (variant !== (owners.includes("ops") ? "shared" : owners.join())) return undefined;

    store.apply("ci", webApp({}));
    const reason = reasons[variant];

    return {
      given: [
        {
          caption: {
            en: "The writes to a new Deployment, in order",
            zh: "对一个新 Deployment 的写入，按先后顺序",
          },
          columns: [{ en: "Writer", zh: "写入方" }, { en: "Request", zh: "请求" }, "`replicas`"],
          rows,
        },
      ],
      prompt: {
        en: "`ci` now applies its manifest without `replicas`, on the server side. What is `replicas` afterward?",
        zh: "现在 `ci` 用服务端应用提交了不含 `replicas` 的清单。之后 `replicas` 是多少？",
      },
      answer: `${current()}`,
      keepOrder: true,
      options: [0, 1, first, second]
        .sort((a, b) => a - b)
        .map((count) => ({ value: `${count}`, reason })),
    };
  },
});
