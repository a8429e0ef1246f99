import { scene, type Item } from "@/lib/contract/scene";
import { asked, picture, resultAt, start, web } from "./shared/site";

export default scene({
  ...picture,
  places: {
    ...picture.places,
    zone: { kind: "process", label: { en: "Server behind it", zh: "背后的服务器" } },
  },
  controls: {
    serveStale: {
      label: "serve_stale",
      options: [
        { value: 0, label: { en: "Off", zh: "关闭" } },
        { value: 3_600, label: "1h" },
      ],
    },
  },
  async run({ show }, { serveStale }) {
    const site = start({ caches: [{ serveStale }] });
    const { result: address } = await site.lookUpAt(0, web);
    const results: Item[] = [resultAt(0, address)];

    const entry = (left: number) => ({
      items: [{ label: address, id: "entry", tone: left > 0 ? "ok" : "faded" } as const],
      meter: Math.max(0, left) / 30,
      note: left > 0 ? `TTL ${left}` : { en: "expired", zh: "已过期" },
    });
    const forwarded = { from: "cache", to: "zone", label: "web?" };

    show(
      {
        en: "The cache gets an address that is good for 30 s.",
        zh: "缓存拿到一个地址，有效期 30 s。",
      },
      { pod: [...results], cache: entry(30) },
      { send: [asked, forwarded], time: 0 },
    );

    site.cut();
    const cut = ["cache - zone"];
    show(
      { en: "A bad change cuts the server off.", zh: "一次错误的变更隔离了服务器。" },
      { cache: entry(28), zone: { tone: "fail" } },
      { cut, time: 2_000 },
    );

    for (const second of [12, 24, 36]) {
      const { result } = await site.lookUpAt(second, web);
      results.push(resultAt(second, result));

      const say =
        second < 30
          ? {
              en: "The lookup works, so the change looks safe.",
              zh: "查询一切正常，变更看起来没有问题。",
            }
          : result === address
            ? {
                en: "The entry has expired, but the cache still serves it.",
                zh: "条目已经过期，但缓存仍然用它作答。",
              }
            : {
                en: "The entry has expired, and only now the pod fails.",
                zh: "条目过期了，Pod 到这时才出错。",
              };
      const send = second < 30 ? [asked] : [asked, { ...forwarded, lost: true }];

      show(
        say,
        { pod: [...results], cache: entry(30 - second) },
        { send, cut, time: second * 1_000 },
      );
    }
  },
});
