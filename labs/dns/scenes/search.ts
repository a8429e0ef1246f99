import { scene, type Item } from "@/lib/contract/scene";
import { start } from "./shared/site";

export default scene({
  layout: ["pod server", "tried tried"],
  links: ["pod - server"],
  places: {
    pod: { kind: "process", label: { en: "Pod in shop", zh: "shop 里的 Pod" } },
    server: { kind: "process", label: "CoreDNS" },
    tried: { kind: "set", label: { en: "Suffixes tried", zh: "试过的后缀" } },
  },
  controls: {
    name: {
      label: { en: "Name", zh: "名字" },
      options: ["api.example.com", "api.example.com.", "web", "web.shop"],
    },
    ndots: { label: "ndots", options: [5, 2] },
  },
  async run({ show }, { name, ndots }) {
    const site = start({ resolver: { ndots } });
    const { result } = await site.lookUp(name);
    show({ en: `The program asks for "${name}".`, zh: `程序要解析“${name}”。` }, { pod: [name] });
    const tried: Item[] = [];
    for (const { name: candidate, response } of site.served) {
      const suffix = candidate.slice(name.length + 1, -1);
      const isFound = response.answers.length > 0;
      tried.push({
        label: suffix || { en: "none", zh: "无" },
        id: candidate,
        tone: isFound ? "ok" : "fail",
      });
      const [en, zh] = suffix
        ? [`With ${suffix}`, `加上 ${suffix}`]
        : ["Without a search domain", "不加搜索域"];
      const outcome = isFound ? result : response.rcode;
      show(
        isFound
          ? {
              en: `${en}, the name resolves to ${outcome}, on try ${tried.length}.`,
              zh: `${zh}，解析到 ${outcome}。这是第 ${tried.length} 次尝试。`,
            }
          : { en: `${en}: ${outcome}.`, zh: `${zh}：${outcome}。` },
        {
          tried: [...tried],
          server: {
            note: { en: `Names asked: ${tried.length}`, zh: `查过的名字：${tried.length}` },
          },
        },
        { send: [{ from: "pod", to: "server", label: `#${tried.length}` }] },
      );
    }
  },
});
