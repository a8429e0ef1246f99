import { newGateway, newGrant, newListener, newNamespace, newRoute } from "../play/fixtures";
import { newServices, newSnapshot } from "../play/fixtures";
import { parentsText } from "../play/requests";
import { Rig } from "../play/rig";
import type { Context } from "./student";

const edge = { edge: "yes" };

/** A shop that uses the backend of pay, and a blog. Both may attach because of a label. */
export const twoTeams = () =>
  newSnapshot({
    gateways: [newGateway("infra/public", newListener("http", { matchLabels: edge }))],
    namespaces: [newNamespace("shop", edge), newNamespace("blog", edge)],
    services: newServices("shop/v1", "shop/v2", "pay/api", "blog/web"),
    grants: [newGrant("pay", "shop", "api")],
    routes: [shopRoute("v1"), newRoute("blog/web", ["/blog -> web"])],
  });

export const shopRoute = (version: string) =>
  newRoute("shop/web", [`/ -> ${version}`, "/pay -> pay/api"]);

/** Teams change their objects while the caches lag, requests fail and processes restart. */
export async function survivesIncidents(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed });
  const { random } = sim;
  const rig = new Rig(sim, () => t.afresh(), twoTeams());
  rig.lag = random.pick([500, 1_500]);

  const wanted = { version: "v1", isGranted: true, isAdmitted: true };
  const changes = [
    () => rig.apply(shopRoute((wanted.version = wanted.version === "v1" ? "v2" : "v1"))),
    () => {
      wanted.isGranted = !wanted.isGranted;
      rig.change({ grants: wanted.isGranted ? [newGrant("pay", "shop", "api")] : [] });
    },
    () => {
      wanted.isAdmitted = !wanted.isAdmitted;
      const blog = newNamespace("blog", wanted.isAdmitted ? edge : {});
      rig.change({ namespaces: [newNamespace("shop", edge), blog] });
    },
    () => rig.writeAsOther("shop/web"),
    () => rig.setOutage(random.pick(["proxy", "status", undefined] as const)),
    () => rig.restartProxy(),
  ];

  for (const change of [...changes, ...changes]) sim.at(random.int(0, 9_000), change);
  sim.at(random.int(0, 9_000), random.pick(changes.slice(0, 3)));
  sim.inject([{ kind: "crash", process: "controller", at: random.int(1_000, 8_000), for: 1_000 }]);

  await sim.advance(9_500);
  rig.setOutage(undefined);
  await sim.advance(5_500);

  const story = {
    en: "Teams changed routes, grants and labels while caches lagged, requests failed, and the controller and the proxy restarted.",
    zh: "各团队修改了路由、授权和标签，其间缓存滞后、请求失败，控制器和代理也重启过。",
  };
  t.expect([...rig.emptyPromises, ...rig.overwritten], {
    en: `${story.en} These writes ran ahead of the proxy, or removed another controller's entry.`,
    zh: `${story.zh}下列写入跑在了代理前面，或者删掉了别的控制器的条目。`,
  }).toEqual([]);

  const { version, isGranted, isAdmitted } = wanted;
  t.expect(
    ["a/", "a/pay", "a/blog"].map((url) => `${url}: ${rig.request(url)}`),
    {
      en: `${story.en} Afterward, the traffic is wrong.`,
      zh: `${story.zh}恢复之后，流量的去向不对。`,
    },
  ).toEqual([
    `a/: shop/${version}`,
    `a/pay: ${isGranted ? "pay/api" : "500"}`,
    `a/blog: ${isAdmitted ? "blog/web" : `shop/${version}`}`,
  ]);

  t.expect(rig.objects.routes.flatMap(parentsText), {
    en: `${story.en} Afterward, the status of shop/web or blog/web is wrong.`,
    zh: `${story.zh}恢复之后，shop/web 或 blog/web 的 status 不对。`,
  }).toEqual([
    "internal (mesh.example/controller): Accepted",
    `public: Accepted, ${isGranted ? "ResolvedRefs" : "RefNotPermitted"}`,
    `public: ${isAdmitted ? "Accepted" : "NotAllowedByListeners"}, ResolvedRefs`,
  ]);
}
