import { scene, type Item } from "@/lib/contract/scene";
import { drawChain, furthest, positionLinks, positions, responseOf } from "./shared/positions";
import { podsPath, Server } from "./shared/server";

const orders = {
  last: ["authn", "authz", "audit"],
  first: ["audit", "authn", "authz"],
  between: ["authn", "audit", "authz"],
} as const;

export default scene({
  layout: ["client log handler", "f1 f2 f3"],
  phone: ["client f1", "log f2", "handler f3"],
  places: { ...positions, log: { kind: "store", label: { en: "Audit log", zh: "审计日志" } } },
  links: positionLinks,
  controls: {
    position: {
      label: { en: "Audit comes", zh: "审计的位置" },
      options: [
        { value: "last", label: { en: "last", zh: "最后" } },
        { value: "first", label: { en: "first", zh: "最前" } },
        { value: "between", label: { en: "in between", zh: "中间" } },
      ],
    },
  },
  async run({ show, drain }, { position }) {
    const order = orders[position];
    const server = new Server(order);
    const completed = () => server.auditLog.filter(({ stage }) => stage === "ResponseComplete");
    const log = (): Item[] =>
      completed().map(({ user, code }) => ({
        label: `user=${user || "?"} ${code}`,
        tone: user ? undefined : "warn",
        from: `f${order.indexOf("audit") + 1}`,
      }));

    show(
      {
        en: "Two users will try to delete the pods. Only admin is allowed to.",
        zh: "两个用户先后尝试删除 Pod，只有 admin 有权限。",
      },
      drawChain(order, "audit"),
    );
    for (const user of ["admin", "alice"]) {
      const before = completed().length;
      const journey = server.send(user, "DELETE", podsPath);
      await drain();

      show(
        journey.reached.includes("handler")
          ? { en: `${user}'s request reaches the handler.`, zh: `${user} 的请求到达处理器。` }
          : {
              en: `${user}'s request ends at authorization.`,
              zh: `${user} 的请求被授权拦下。`,
            },
        drawChain(order, "audit", { [furthest(journey)]: [{ label: user, from: "client" }] }),
      );

      const event = completed()[before];
      const captions = {
        missing: {
          en: "Authorization refused the request before it got to audit. The log has no trace of the attempt.",
          zh: "请求还没走到审计就被授权拒绝了，这次尝试在日志里没有留下任何痕迹。",
        },
        nameless: {
          en: `Audit logs the ${journey.status}, but when the request came in, the user was not known yet.`,
          zh: `审计记下了 ${journey.status}，可请求进来的时候，还不知道用户是谁。`,
        },
        complete: {
          en: `The ${journey.status} passes audit on its way out, and is logged with ${user}'s name.`,
          zh: `${journey.status} 返回时经过审计，连同用户名 ${user} 一起写进日志。`,
        },
      };
      show(captions[event === undefined ? "missing" : event.user ? "complete" : "nameless"], {
        ...drawChain(order, "audit", { client: [responseOf(journey, user)] }),
        log: { items: log(), tone: event === undefined ? "fail" : undefined },
      });
    }
    return { logged: completed().map(({ user }) => user) };
  },
});
