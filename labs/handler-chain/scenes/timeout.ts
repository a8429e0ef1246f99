import { scene } from "@/lib/contract/scene";
import { defaultRequestTimeout } from "../solution/chain";
import { client, handler } from "./shared/positions";
import { podsPath, Server } from "./shared/server";

/** The duration of the first write, in ms. */
const slowWrite = 70_000;

export default scene({
  layout: ["client timeout", "etcd handler"],
  places: {
    client,
    timeout: { kind: "process", label: { en: "Timeout", zh: "超时" } },
    handler,
    etcd: { kind: "store", label: "etcd" },
  },
  links: ["client > timeout", "timeout > handler", "handler > etcd"],
  controls: {
    name: {
      label: { en: "The pod's name", zh: "Pod 的名称" },
      options: [
        { value: "generated", label: { en: "generated", zh: "自动生成" } },
        { value: "fixed", label: { en: "fixed", zh: "固定" } },
      ],
    },
  },
  async run({ show, drain }, { name }) {
    const stored = new Set<string>();
    const suffixes = ["x7k2p", "9qd4m"];
    let writes = 0;
    const server = new Server(["timeout"], async () => {
      const pod = name === "fixed" ? "pay" : `pay-${suffixes[writes]}`;
      if (writes++ === 0) await server.clock.sleep(slowWrite);
      const status = stored.has(pod) ? 409 : 201;
      stored.add(pod);
      return { status, headers: {}, body: "{}" };
    });

    const advanceTo = async (time: number) => {
      server.clock.advanceTo(time);
      await drain();
      return { time };
    };

    const pods = () => [...stored].map((label) => ({ label, from: "handler" }));

    const first = server.send("ci", "POST", podsPath);
    show(
      { en: "The script creates a pod.", zh: "脚本创建一个 Pod。" },
      { client: ["POST"] },
      await advanceTo(0),
    );

    show(
      {
        en: "The handler has sent the write, and etcd is slow.",
        zh: "处理器已经发出写入，但 etcd 很慢。",
      },
      { client: [], handler: ["POST"] },
      { time: 0, send: [{ from: "handler", to: "etcd", label: "put" }] },
    );

    let now = await advanceTo(defaultRequestTimeout);
    show(
      {
        en: `The timeout filter answers ${first.status}. It cannot take back the write.`,
        zh: `超时过滤器返回 ${first.status}，但发出去的写入它收不回来。`,
      },
      { client: [{ label: String(first.status), tone: "fail", from: "timeout" }] },
      now,
    );

    now = await advanceTo(slowWrite);
    show(
      {
        en: "The write succeeds after all, and nobody tells the script.",
        zh: "写入最终成功了，却没有人通知脚本。",
      },
      { handler: [], etcd: pods() },
      now,
    );

    const second = server.send("ci", "POST", podsPath);
    await drain();
    show(
      { en: "The script tries again.", zh: "脚本重试。" },
      { client: [], handler: [{ label: "POST", from: "client" }] },
      now,
    );

    show(
      second.status === 409
        ? {
            en: "The name is taken. AlreadyExists tells the script that its first attempt worked.",
            zh: "名称已被占用。脚本收到 AlreadyExists，就知道第一次其实成功了。",
          }
        : {
            en: "The retry creates a pod with a new name, so the payment job now runs twice.",
            zh: "重试又建了一个名称不同的 Pod，付款任务就这样跑了两遍。",
          },
      {
        client: [{ label: String(second.status), from: "handler" }],
        handler: [],
        etcd: { items: pods(), tone: stored.size > 1 ? "fail" : "ok" },
      },
      now,
    );
    return { statuses: [first.status, second.status], pods: [...stored] };
  },
});
