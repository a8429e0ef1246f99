import { scene, type Item } from "@/lib/contract/scene";
import { newGateway, newListener, newNamespace, newRoute } from "../play/fixtures";
import { newServices, newSnapshot } from "../play/fixtures";
import { responseTo } from "../play/requests";
import { attach, compile, proxy } from "../solution";
import { rowsOf } from "./shared/table";

const edge = { edge: "public" };

export default scene({
  layout: ["shop lab", "gateway gateway"],
  phone: ["shop", "gateway", "lab"],
  places: {
    shop: { kind: "set", label: "shop (edge=public)" },
    gateway: { kind: "process", label: "Gateway infra/public" },
    lab: { kind: "set", label: "lab" },
  },
  links: ["shop > gateway", "lab > gateway"],
  controls: { from: { label: "allowedRoutes", options: ["Selector", "Same", "All"] } },
  run({ show }, { from }) {
    const listener = newListener("http", from === "Selector" ? { matchLabels: edge } : from);
    const gateway = newGateway("infra/public", listener);
    const routes = [newRoute("shop/web", ["/ -> web"]), newRoute("lab/web", ["/login -> web"])];
    const snapshotWith = (count: number) =>
      newSnapshot({
        gateways: [gateway],
        routes: routes.slice(0, count),
        namespaces: [newNamespace("shop", edge)],
        services: newServices("shop/web", "lab/web"),
      });
    const note = from === "Selector" ? "Selector: edge=public" : from;
    const claims = ["/", "/login"].map((path) => `HTTPRoute ${path}`);
    show(
      {
        en: "Two namespaces each have a route for the shop's host.",
        zh: "两个命名空间各有一条路由，用的都是商店的主机名。",
      },
      { shop: [claims[0]!], lab: [claims[1]!], gateway: { note } },
    );
    for (const [i, route] of routes.entries()) {
      const snapshot = snapshotWith(i + 1);
      const team = route.metadata.namespace;
      const { reason } = attach.attach(route, route.spec.parentRefs![0]!, snapshot)!;
      const isAccepted = reason === "Accepted";
      const verdict: Item = { id: team, label: reason, tone: isAccepted ? "ok" : "fail" };
      const items = rowsOf(compile.compile(gateway, snapshot).entries);
      show(
        {
          en: `The route in ${team} asks to attach. The listener ${isAccepted ? "admits" : "refuses"} its namespace.`,
          zh: `${team} 里的路由申请挂载，监听器${isAccepted ? "接纳" : "拒绝"}了它的命名空间。`,
        },
        { [team]: [claims[i]!, verdict], gateway: { note, items } },
        { send: [{ from: team, to: "gateway", label: "parentRefs" }] },
      );
    }
    const table = compile.compile(gateway, snapshotWith(2));
    const response = responseTo(proxy, table, "shop.example/login");
    const matched = proxy.entryFor(table, { host: "shop.example", port: 80, path: "/login" });
    show(
      {
        en: `With allowedRoutes from ${from}, a request for /login ${matched ? "reaches" : "gets"} ${response}.`,
        zh: `allowedRoutes 为 ${from} 时，对 /login 的请求${matched ? "到达了" : "得到"} ${response}。`,
      },
      { gateway: { note, items: rowsOf(table.entries, matched) } },
    );
  },
});
