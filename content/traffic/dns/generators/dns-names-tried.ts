import { candidates } from "@/labs/dns/solution/resolver";
import { generator } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

export default generator({
  title: { en: "The names that a resolver tries", zh: "解析器会尝试哪些域名" },
  section: "search",
  variants: ["1", "2", "3", "4", "5"],
  draw(random, variant) {
    const [home, other] = random.pick([
      ["shop", "blog"],
      ["team-a", "data"],
      ["web", "billing"],
    ] as const);
    const service = random.pick(["db", "cache", "orders", "auth"]);
    const host = random.pick(["example.com", "api.example.com", "pay.eu.example.com"]);
    const inOther = `${service}.${other}.svc.cluster.local`;
    const [name, wanted] = random.pick([
      [service, `${service}.${home}.svc.cluster.local`],
      [`${service}.${other}`, inOther],
      [`${service}.${other}.svc`, inOther],
      [inOther, inOther],
      [host, host],
      [host, host],
      [`${host}.`, host],
    ] as const);
    const search = [`${home}.svc.cluster.local`, "svc.cluster.local", "cluster.local"];
    if (random.int(0, 1) === 0) search.push("corp.internal");
    const ndots = random.pick([1, 2, 3, 5, 5]);
    const order = candidates(name, { nameservers: [], search, ndots, attempts: 2 });
    const count = order.indexOf(`${wanted}.`) + 1;
    if (variant && `${count}` !== variant) return undefined;

    const dots = name.split(".").length - 1;
    const isFirst = dots >= ndots;
    const rule: Text = name.endsWith(".")
      ? { en: "The final dot turns the search off.", zh: "末尾的点关闭了搜索。" }
      : {
          en: `Its number of dots is ${dots}, and \`ndots\` is ${ndots}, so the name as it is comes ${isFirst ? "first" : "last"}.`,
          zh: `名字里有 ${dots} 个点，\`ndots\` 是 ${ndots}，所以原样的名字排在${isFirst ? "最前" : "最后"}。`,
        };
    const tried = order.slice(0, count).map((one) => `\`${one}\``);
    const reason = {
      en: `${rule.en} The resolver tries ${tried.join(", ")}`,
      zh: `${rule.zh}解析器依次尝试 ${tried.join("、")}`,
    };

    return {
      given: [
        {
          en: `A pod's resolv.conf has \`search ${search.join(" ")}\` and \`options ndots:${ndots}\`.`,
          zh: `一个 Pod 的 resolv.conf 里写着 \`search ${search.join(" ")}\` 和 \`options ndots:${ndots}\`。`,
        },
        {
          en: `Its program looks up \`${name}\`. Of all candidates, only \`${wanted}\` exists.`,
          zh: `程序要解析 \`${name}\`。所有候选名字里，只有 \`${wanted}\` 存在。`,
        },
      ],
      prompt: {
        en: "How many names does glibc's resolver try, including the one that it finds?",
        zh: "算上最终找到的那个，glibc 的解析器一共尝试几个名字？",
      },
      answer: count,
      reason,
    };
  },
});
