import { newConflict, newServiceUnavailable } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { newGateway, newListener, newRoute, newServices, newSnapshot } from "../play/fixtures";
import { parentsText } from "../play/requests";
import { Rig } from "../play/rig";
import type { HTTPRoute } from "../starter/api";
import type { Outputs } from "../starter/model";
import { gatewayGroup, keyOf } from "../starter/objects";
import { shopRoute, survivesIncidents, twoTeams } from "./incidents";
import type { Builder, Context } from "./student";

const now = "2026-02-03T00:00:00Z";

function ownParents(t: Context, route: HTTPRoute) {
  const snapshot = newSnapshot({
    gateways: [newGateway("infra/public", newListener("http"), newListener("admin", "Same"))],
    services: newServices("shop/web"),
  });
  return t.student.controller.ownParents(frozen(route), snapshot, now);
}

async function started(t: Context) {
  const sim = t.sim();
  const rig = new Rig(sim, () => t.afresh(), twoTeams());
  await sim.advance(2_000);
  return { sim, rig };
}

export function controllerTests(lab: Builder): void {
  lab.test(
    "controller.parents",
    { en: "Each of our parents gets a verdict", zh: "属于我们的每个父引用都有结论" },
    (t) => {
      const parents = ["infra/public#http", "mesh/other", "infra/public#admin"];
      const entries = ownParents(t, newRoute("shop/web", ["/ -> web"], { parents }));
      t.expect(parentsText({ status: { parents: entries } }), {
        en: "A route names an open listener, another controller's Gateway, and a closed listener. `ownParents` returned the wrong entries.",
        zh: "路由引用了一个开放的监听器、别的控制器的 Gateway，以及一个不开放的监听器。`ownParents` 返回的条目不对。",
      }).toEqual([
        "public#admin: NotAllowedByListeners, ResolvedRefs",
        "public#http: Accepted, ResolvedRefs",
      ]);
      t.expect(entries[0]?.conditions[0]?.lastTransitionTime, {
        en: "A new condition should have the time `now`.",
        zh: "新 condition 的时间应当是 `now`。",
      }).toBe(now);
    },
  );

  lab.test(
    "controller.refs",
    { en: "ResolvedRefs covers all rules", zh: "ResolvedRefs 覆盖所有规则" },
    (t) => {
      const route = newRoute("shop/web", ["/ -> web", "/closed", "/pay -> web pay/api*0"]);
      t.expect(parentsText({ status: { parents: ownParents(t, route) } }), {
        en: "The last backend of a route's last rule has no grant. `ownParents` returned the wrong reasons.",
        zh: "路由最后一条规则的最后一个后端没有授权。`ownParents` 返回的原因不对。",
      }).toEqual(["public: Accepted, RefNotPermitted"]);
    },
  );

  lab.test(
    "controller.serves",
    { en: "Traffic follows the objects", zh: "流量跟随对象变化" },
    async (t) => {
      const { sim, rig } = await started(t);
      const observe = () => [rig.request("a/"), ...parentsText(rig.route("shop/web"))];
      t.expect(observe(), {
        en: "After two seconds, the route should be served, and its status should say so.",
        zh: "两秒之后，路由应当已经生效，status 也应当如实反映。",
      }).toEqual(["shop/v1", "public: Accepted, ResolvedRefs"]);
      rig.apply(shopRoute("v2"));
      await sim.advance(2_000);
      const { observedGeneration } = rig.route("shop/web").status?.parents[0]?.conditions[0] ?? {};
      expectEach(
        t,
        [rig.request("a/"), observedGeneration],
        {
          en: "The route's second generation sends / to v2",
          zh: "路由的第二代把 / 发往 v2",
        },
        [{ en: "The backend", zh: "后端" }, "`observedGeneration`"],
      ).toEqual(["shop/v2", 2]);
      rig.change({ gateways: [] });
      await sim.advance(2_000);
      t.expect(observe(), {
        en: "The Gateway was deleted. Its table and our entry in the route's status should both be gone.",
        zh: "Gateway 被删除了。它的路由表，以及我们在路由 status 里的条目，都应当消失。",
      }).toEqual(["404"]);
    },
  );

  lab.test(
    "controller.honest",
    { en: "The status never runs ahead of the proxy", zh: "status 从不跑在代理前面" },
    async (t) => {
      const { sim, rig } = await started(t);
      rig.emptyPromises.length = 0;
      rig.setOutage("proxy");
      rig.apply(shopRoute("v2"));
      await sim.advance(3_000);
      const backend = rig.request("a/");
      t.expect(rig.emptyPromises, {
        en: `The proxy was unreachable when the route moved to v2, so requests still go to ${backend}. Yet the status says that the change is done. A pipeline that waits for it would now delete v1.`,
        zh: `路由改指 v2 时代理无法连接，请求仍然发往 ${backend}。status 却说变更已经完成，等待它的流水线此时就会删掉 v1。`,
      }).toEqual([]);
    },
  );

  lab.test(
    "controller.revocation",
    {
      en: "A revoked grant stops traffic, even if writes fail",
      zh: "即使写入失败，撤销授权也要切断流量",
    },
    async (t) => {
      const { sim, rig } = await started(t);
      rig.change({ grants: [] });
      rig.setOutage("status");
      await sim.advance(3_000);
      t.expect(rig.request("a/pay"), {
        en: "pay deleted its grant, and then the API server refused all writes. Three seconds later, /pay should no longer reach pay/api.",
        zh: "pay 删除了 ReferenceGrant，随后 API Server 开始拒绝所有写入。三秒之后，/pay 不应再到达 pay/api。",
      }).toBe("500");
    },
  );

  lab.test(
    "controller.proxy-restart",
    { en: "A restarted proxy gets its table again", zh: "代理重启后重新拿到路由表" },
    async (t) => {
      const { sim, rig } = await started(t);
      rig.restartProxy();
      await sim.advance(2_000);
      t.expect(rig.request("a/"), {
        en: "The proxy restarted with an empty table, and no object changed. The next round should restore the traffic.",
        zh: "代理重启后路由表是空的，对象没有任何变化。下一轮应当恢复流量。",
      }).toBe("shop/v1");
    },
  );

  lab.test(
    "controller.others",
    { en: "Another controller's entry stays", zh: "保留其他控制器的条目" },
    async (t) => {
      const { sim, rig } = await started(t);
      rig.writeAsOther("shop/web");
      rig.change({ grants: [] });
      await sim.advance(2_000);
      const other = "internal (mesh.example/controller): Accepted";
      t.expect(parentsText(rig.route("shop/web")), {
        en: "Another controller added its entry to the route, and then the grant was deleted. The status has the wrong entries.",
        zh: "另一个控制器给路由加了自己的条目，随后 ReferenceGrant 被删除。status 里的条目不对。",
      }).toEqual([other, "public: Accepted, RefNotPermitted"]);
      rig.apply(newRoute("shop/web", ["/ -> v1"], { parents: [] }));
      await sim.advance(2_000);
      t.expect(parentsText(rig.route("shop/web")), {
        en: "The route then dropped its reference to our Gateway. Only the other controller's entry should remain.",
        zh: "随后路由去掉了对我们 Gateway 的引用。应当只剩下另一个控制器的条目。",
      }).toEqual([other]);
    },
  );

  lab.test(
    "controller.quiet",
    { en: "Nothing is written if nothing changed", zh: "没有变化就不写入" },
    async (t) => {
      const { sim, rig } = await started(t);
      rig.writes.length = 0;
      rig.apply(newRoute("mesh/web", ["/ -> web"], { parents: ["internal"] }));
      rig.writeAsOther("shop/web");
      await sim.advance(3_000);
      t.expect(rig.writes, {
        en: "Another controller put its entry after ours in shop/web, and mesh/web names none of our Gateways. Our entries are still right, yet these routes were written. Each write would wake both controllers again.",
        zh: "另一个控制器在 shop/web 里把自己的条目放到了我们后面，mesh/web 则没有引用我们的任何 Gateway。我们的条目依然正确，下列路由却被写入了。每次写入都会再次唤醒两个控制器。",
      }).toEqual([]);
    },
  );

  lab.test(
    "controller.second-parent",
    { en: "A change of any entry is written", zh: "任何一个条目变了都要写入" },
    async (t) => {
      const { sim, rig } = await started(t);
      const gateways = [...rig.objects.gateways, newGateway("shop/own", newListener("http"))];
      rig.change({ gateways });
      rig.apply(newRoute("blog/web", ["/ -> web"], { parents: ["infra/public", "shop/own"] }));
      await sim.advance(2_000);
      rig.change({ gateways: [gateways[0]!, newGateway("shop/own", newListener("http", "Same"))] });
      await sim.advance(2_000);
      t.expect(parentsText(rig.route("blog/web")), {
        en: "A route has two parents, and the second has stopped admitting its namespace. The status is wrong.",
        zh: "路由有两个父对象，第二个不再接纳它的命名空间。status 不对。",
      }).toEqual(["own: NotAllowedByListeners, ResolvedRefs", "public: Accepted, ResolvedRefs"]);
    },
  );

  lab.test(
    "controller.any-failure",
    { en: "One failed write blocks no other route", zh: "一次写入失败不影响其他路由" },
    (t) => {
      let failures = 0;
      const error = () =>
        failures++ % 2 === 0
          ? newServiceUnavailable("try again")
          : newConflict({ group: gatewayGroup, resource: "httproutes" }, "web", "it has changed");
      return t.failEachCall(async (calls) => {
        const programmed: string[] = [];
        const written: string[] = [];
        const outputs: Outputs = {
          program: async (tables) =>
            void programmed.push(...tables.map((one) => keyOf(one.gateway))),
          updateStatus: async (route) => written.push(keyOf(route)),
        };
        const flaky = calls.wrap("outputs", outputs, error);
        const teams = twoTeams();
        const gateways = [...teams.gateways, newGateway("lab/empty", newListener("http"))];
        const outcome = await t.student.controller
          .sync(frozen({ ...teams, gateways }), flaky, now)
          .then(
            () => "resolved",
            () => "rejected",
          );
        const isProgrammed = !calls.failed?.includes("program");
        t.expect(
          { outcome, programmed: programmed.sort(), statuses: written.length },
          {
            en: "Two Gateways need a table, and two routes need a status. `sync` should do all that it safely can, and reject if a call failed, so that it is called again.",
            zh: "两个 Gateway 需要路由表，两条路由需要 status。`sync` 应当做完所有能安全完成的事，并在有调用失败时抛出错误，以便再次被调用。",
          },
        ).toEqual({
          outcome: calls.failed ? "rejected" : "resolved",
          programmed: isProgrammed ? ["infra/public", "lab/empty"] : [],
          statuses: !calls.failed ? 2 : isProgrammed ? 1 : 0,
        });
      });
    },
  );

  lab.test(
    "controller.random",
    {
      en: "Traffic and status recover from any incident",
      zh: "无论发生什么故障，流量和 status 都能恢复",
    },
    (t) => t.seeds(2, (seed) => survivesIncidents(t, seed)),
  );
}
