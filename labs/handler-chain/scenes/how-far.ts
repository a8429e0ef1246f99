import { scene } from "@/lib/contract/scene";
import { client, handler } from "./shared/positions";
import { podsPath, Server } from "./shared/server";

export default scene({
  layout: ["client . handler", "info authn authz"],
  phone: ["client info", ". authn", "handler authz"],
  places: {
    client,
    info: { kind: "process", label: { en: "Request info", zh: "请求信息" } },
    authn: { kind: "process", label: { en: "Authentication", zh: "认证" } },
    authz: { kind: "process", label: { en: "Authorization", zh: "授权" } },
    handler,
  },
  links: ["client > info", "info > authn", "authn > authz", "authz > handler"],
  controls: {
    token: {
      label: { en: "Token", zh: "令牌" },
      options: [
        "alice",
        "admin",
        { value: "expired", label: { en: "expired", zh: "已过期" } },
        { value: "none", label: { en: "none", zh: "不带" } },
      ],
    },
  },
  async run({ show, drain }, { token }) {
    const server = new Server(["authn", "authz"]);
    const journey = server.send(token === "none" ? undefined : token, "DELETE", podsPath);
    await drain();
    const { context, reached, status } = journey;
    const verb = context.info?.verb;
    const user = context.user?.username;
    const request = [{ id: "request", label: "DELETE" }];
    const response = [
      { id: "request", label: String(status), tone: status === 200 ? "ok" : "fail" },
    ] as const;

    show(
      {
        en: "The script sends its `DELETE` for all pods in `shop`.",
        zh: "脚本发出 `DELETE`，要删除 `shop` 里的所有 Pod。",
      },
      { client: request },
    );

    show(
      {
        en: `The path names no pod, so the verb is \`${verb}\`.`,
        zh: `路径里没有 Pod 的名称，所以动词是 \`${verb}\`。`,
      },
      { client: [], info: { items: request, note: verb } },
    );

    const parsed = { info: { note: verb } };
    if (!reached.includes("authz")) {
      show(
        { en: "The token is not valid, so there is no user.", zh: "令牌无效，确定不了用户。" },
        { ...parsed, authn: { items: request, tone: "fail" } },
      );
      show(
        {
          en: `Authentication answers ${status}. Nobody has looked at any permissions.`,
          zh: `认证直接返回 ${status}，根本没有走到检查权限这一步。`,
        },
        { authn: { tone: "fail" }, client: response },
      );
      return { status };
    }

    show(
      token === "none"
        ? {
            en: `A missing token is not an error. The request continues as \`${user}\`.`,
            zh: `不带令牌不算错误，请求以 \`${user}\` 的身份继续。`,
          }
        : { en: `The token belongs to ${user}.`, zh: `这是 ${user} 的令牌。` },
      { ...parsed, authn: { items: request, note: user } },
    );

    show(
      {
        en: `Authorization uses both results: may ${user} use \`${verb}\` on pods in \`shop\`?`,
        zh: `授权用上前两步的结果：${user} 能对 \`shop\` 里的 Pod 执行 \`${verb}\` 吗？`,
      },
      { authn: { note: user }, authz: request },
    );

    if (reached.includes("handler")) {
      show(
        {
          en: `Yes. The handler deletes the pods, and answers ${status}.`,
          zh: `能。处理器删除这些 Pod，返回 ${status}。`,
        },
        { authz: { tone: "ok" }, handler: response },
      );
    } else {
      show(
        {
          en: `No rule allows the request. Authorization answers ${status}, and the handler never runs.`,
          zh: `没有规则允许这个请求。授权返回 ${status}，处理器没有执行。`,
        },
        { authz: { tone: "fail" }, client: response },
      );
    }
    return { status };
  },
});
