import { scene } from "@/lib/contract/scene";
import { newRoute, newServices, newSnapshot } from "../play/fixtures";
import { responseTo } from "../play/requests";
import { controller, proxy } from "../solution";
import type { HTTPRoute } from "../starter/api";
import type { Outputs, Table } from "../starter/model";
import { rowsOf } from "./shared/table";

export default scene({
  layout: ["api controller", "client proxy"],
  places: {
    api: { kind: "store", label: { en: "The route", zh: "路由对象" } },
    controller: { kind: "process", label: { en: "Controller", zh: "控制器" } },
    proxy: { kind: "process", label: { en: "Proxy", zh: "代理" } },
    client: { kind: "process", label: { en: "Client", zh: "客户端" } },
  },
  links: ["api - controller", "controller > proxy", "client > proxy"],
  controls: {
    crashes: {
      label: { en: "The controller", zh: "控制器" },
      options: [
        { value: true, label: { en: "crashes", zh: "中途崩溃" } },
        { value: false, label: { en: "keeps running", zh: "一直运行" } },
      ],
    },
  },
  async run({ show }, { crashes }) {
    let route = newRoute("shop/web", ["/ -> v1"]);
    let table: Table | undefined;
    const outputs: Outputs = {
      program: async (tables) => void (table = tables[0]),
      updateStatus: async (updated: HTTPRoute) => (route = updated),
    };
    const services = newServices("shop/v1", "shop/v2");
    const sync = () => controller.sync(newSnapshot({ routes: [route], services }), outputs, "");

    const api = () => {
      const { reason, observedGeneration } = route.status?.parents[0]?.conditions[0] ?? {};
      const { generation } = route.metadata;
      const tone = observedGeneration === generation ? ("ok" as const) : ("warn" as const);
      return [
        `/ → ${route.spec.rules[0]!.backendRefs![0]!.name}`,
        `generation: ${generation}`,
        ...(reason ? [reason, { label: `observedGeneration: ${observedGeneration}`, tone }] : []),
      ];
    };

    const response = () => responseTo(proxy, table, "shop.example/");
    const request = { send: [{ from: "client", to: "proxy", label: "GET /" }] };
    const program = {
      send: [{ from: "controller", to: "proxy", label: { en: "table", zh: "路由表" } }],
    };
    const report = { send: [{ from: "controller", to: "api", label: "status" }] };

    show(
      {
        en: "The route is stored, but the proxy's table is empty.",
        zh: "路由已经存好，代理的路由表却还是空的。",
      },
      { api: api(), client: [{ label: response(), tone: "fail" }] },
      request,
    );

    await sync();
    show(
      { en: "The controller compiles the route into a row.", zh: "控制器把路由编译成一行表项。" },
      { proxy: rowsOf(table!.entries), client: [response()] },
      program,
    );
    show(
      { en: "Then it reports what it has done.", zh: "然后它报告处理结果。" },
      { api: api() },
      report,
    );

    const { spec } = newRoute("shop/web", ["/ -> v2"]);
    route = { ...route, metadata: { ...route.metadata, generation: 2 }, spec };
    show(
      crashes
        ? {
            en: "The controller crashes. You change the backend to v2.",
            zh: "控制器崩溃了。你把后端改成 v2。",
          }
        : { en: "You change the backend to v2.", zh: "你把后端改成 v2。" },
      {
        api: api(),
        ...(crashes && { controller: { tone: "fail", note: { en: "down", zh: "已停止" } } }),
      },
    );

    if (crashes) {
      return show(
        {
          en: `The route still says Accepted, and requests still reach ${response()}. Only observedGeneration gives it away.`,
          zh: `路由仍显示 Accepted，请求仍然到达 ${response()}。只有 observedGeneration 露出了破绽。`,
        },
        { client: [{ label: response(), tone: "warn" }] },
        request,
      );
    }

    await sync();
    show(
      { en: "The controller replaces the table.", zh: "控制器换上新的路由表。" },
      { proxy: rowsOf(table!.entries), client: [response()] },
      program,
    );
    show(
      { en: "The status catches up with the spec.", zh: "status 追上了 spec。" },
      { api: api() },
      report,
    );
  },
});
