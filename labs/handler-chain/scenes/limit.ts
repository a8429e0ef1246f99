import { scene, type Item } from "@/lib/contract/scene";
import { drawChain, furthest, positionLinks, positions, responseOf } from "./shared/positions";
import { podsPath, Server, slots } from "./shared/server";

const orders = {
  first: ["limit", "authn", "authz"],
  last: ["authn", "authz", "limit"],
  between: ["authn", "limit", "authz"],
} as const;

/** The number of requests that arrive once the server is full. */
const flood = 100;

export default scene({
  layout: ["client webhook handler", "f1 f2 f3"],
  phone: ["client f1", "webhook f2", "handler f3"],
  places: {
    ...positions,
    webhook: { kind: "process", label: { en: "Authorization webhook", zh: "授权 webhook" } },
  },
  links: positionLinks,
  controls: {
    position: {
      label: { en: "The limit comes", zh: "限流的位置" },
      options: [
        { value: "first", label: { en: "first", zh: "最前" } },
        { value: "last", label: { en: "last", zh: "最后" } },
        { value: "between", label: { en: "in between", zh: "中间" } },
      ],
    },
  },
  async run({ show, drain }, { position }) {
    const order = orders[position];
    // The writes of `ci` outlast the scene, so they keep their slots.
    const server = new Server(order, async (_request, { user }) => {
      if (user?.username === "ci") await server.clock.sleep(30_000);
      return { status: 200, headers: {}, body: "{}" };
    });

    const sendMany = async (count: number) => {
      const journeys = Array.from({ length: count }, () => server.send("ci", "POST", podsPath));
      await drain();
      return journeys;
    };

    const draw = (items: Record<string, Item[]>) => {
      const calls = server.authorizations;
      return {
        ...drawChain(order, "limit", items),
        webhook: {
          note: { en: `${calls} calls`, zh: `${calls} 次调用` },
          meter: calls / (flood + slots + 1),
          tone: calls > flood ? "fail" : undefined,
        },
      } as const;
    };

    show(
      {
        en: `This server has only ${slots} slots for writes.`,
        zh: `这台服务器只有 ${slots} 个写请求名额。`,
      },
      draw({}),
    );

    const handler: Item[] = (await sendMany(slots)).map((_, index) => ({
      id: `ci-${index}`,
      label: "ci",
      from: "client",
    }));
    show(
      {
        en: "A runaway job, the user `ci`, takes all of them.",
        zh: "一个失控的任务以用户 ci 的身份占满了名额。",
      },
      draw({ handler }),
    );

    const refused = (await sendMany(flood)).filter(({ status }) => status === 429).length;
    const wasted = server.authorizations - slots;
    const limit = `f${order.indexOf("limit") + 1}`;

    show(
      wasted > 0
        ? {
            en: `It sends ${flood} more. The server calls the webhook ${wasted} times, only to refuse them all.`,
            zh: `它又发来 ${flood} 个请求。服务器白白调用了 ${wasted} 次 webhook，最后还是全部拒绝。`,
          }
        : {
            en: `It sends ${flood} more. The limit refuses them before they cost a webhook call.`,
            zh: `它又发来 ${flood} 个请求，还没调用 webhook 就被限流拒绝了。`,
          },
      draw({ handler, [limit]: [{ label: `429 ×${refused}`, tone: "warn", from: "client" }] }),
    );

    const rescue = server.send("admin", "DELETE", "/apis/batch/v1/namespaces/shop/jobs/ci");
    await drain();
    const stop = furthest(rescue);
    const admin = { label: "admin", from: "client" };
    show(
      { en: "An administrator tries to delete the job.", zh: "管理员想删掉这个任务。" },
      draw({ handler, [stop]: stop === "handler" ? [...handler, admin] : [admin] }),
    );
    show(
      rescue.status === 429
        ? {
            en: "The limit cannot know who is asking, so the administrator is locked out too.",
            zh: "限流还不知道请求来自谁，于是管理员也被挡在了门外。",
          }
        : {
            en: "The limit knows that this is an administrator, and lets the request through.",
            zh: "限流知道这是管理员，于是放行。",
          },
      draw({ handler, client: [responseOf(rescue, "admin")] }),
    );
    return { wasted, admin: rescue.status };
  },
});
