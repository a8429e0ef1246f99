import { scene, type Item } from "@/lib/contract/scene";
import { asked, picture, resultAt, start, web } from "./shared/site";

export default scene({
  ...picture,
  controls: {
    limit: { label: { en: 'Keep a "no" for (s)', zh: "否定响应保留（秒）" }, options: [30, 5] },
  },
  /** Returns the second in which the pod first gets an address. */
  async run({ show }, { limit }) {
    const site = start({ caches: [{ maxNegativeTtl: limit }] });
    site.setAddress(undefined);
    const first = await site.lookUpAt(0, web);
    const results: Item[] = [resultAt(0, first.result)];
    const fetched = [asked, { from: "cache", to: "zone", label: "web?" }];

    show(
      { en: "The Service web doesn't exist yet.", zh: "Service web 还不存在。" },
      {},
      { time: 0 },
    );
    show(
      {
        en: 'The pod asks too early, and the cache keeps the "no".',
        zh: "Pod 问得太早，缓存记下了这个“不存在”。",
      },
      { pod: [...results], cache: [{ label: "NXDOMAIN", tone: "warn", from: "zone" }] },
      { send: fetched, time: 0 },
    );

    site.setAddress("10.96.0.5");
    show(
      {
        en: "You create the Service, and the zone knows it at once.",
        zh: "你创建了 Service，区域立刻就知道了。",
      },
      { zone: [{ label: "10.96.0.5", id: "record", tone: "new" }] },
      { time: 2_000 },
    );

    for (let second = 8; ; second += 8) {
      const { result } = await site.lookUpAt(second, web);
      results.push(resultAt(second, result));
      const time = second * 1_000;

      if (result === first.result) {
        const say = {
          en: "The cache answers without asking the zone.",
          zh: "缓存直接作答，没有去问区域。",
        };
        show(say, { pod: [...results] }, { send: [asked], time });
        continue;
      }

      show(
        {
          en: "Only when the cached denial has expired does the cache ask again, and find the Service.",
          zh: "缓存里的“不存在”过期之后，它才重新去问，终于查到了 Service。",
        },
        { pod: results, cache: [{ label: result, tone: "ok", from: "zone" }] },
        { send: fetched, time },
      );
      return second;
    }
  },
});
