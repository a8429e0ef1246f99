import { scene } from "@/lib/contract/scene";
import { clientAndLogs, emptyLogs, Logs, put } from "./shared/logs";

export default scene({
  ...clientAndLogs,
  controls: {
    read: {
      label: { en: "The leader reads", zh: "Leader 怎样读" },
      options: [
        { value: "memory", label: { en: "from its memory", zh: "直接读内存" } },
        { value: "majority", label: { en: "after asking a majority", zh: "先问多数派" } },
      ],
    },
  },
  run({ show }, { read }) {
    const logs = new Logs({ logs: emptyLogs });
    const cut = ["n1 - n2", "n1 - n3"];

    logs.elect("n1");
    logs.request("n1", put("1"));
    logs.settle();
    show({ en: "n1 leads, and `x` is 1.", zh: "n1 是 Leader，`x` 的值是 1。" }, logs.commands());

    logs.sim.partition(["n1"], ["n2", "n3"]);
    logs.elect("n2");
    show(
      {
        en: "n1 is cut off. It does not learn that the others elect n2.",
        zh: "n1 被隔离了，不知道另外两台已经选出 n2。",
      },
      logs.commands(),
      { cut },
    );

    logs.request("n2", put("2"));
    logs.settle();
    show({ en: "n2 and n3 commit `x=2`.", zh: "n2 和 n3 提交了 `x=2`。" }, logs.commands(), {
      cut,
    });

    show(
      {
        en: "The client can still reach n1, and asks it for `x`.",
        zh: "客户端仍然连得上 n1，向它读取 `x`。",
      },
      {},
      { send: [{ from: "client", to: "n1", label: "get x" }], cut },
    );
    if (read === "memory") {
      const label = `x=${logs.valueAt("n1", "x")}`;
      show(
        {
          en: `n1 answers \`${label}\`, although a later write has been confirmed.`,
          zh: `n1 回答 \`${label}\`，可是更新的写入早已确认。`,
        },
        { client: { note: label, tone: "fail" } },
        { send: [{ from: "n1", to: "client", label, tone: "fail" }], cut },
      );
      return;
    }

    logs.request("n1", { op: "get", key: "x" });
    logs.settle();
    show(
      {
        en: "n1 cannot reach a majority, so it does not answer. The client has to try another server.",
        zh: "n1 联系不上多数派，所以不作回答。客户端只能换一台服务器再试。",
      },
      {
        client: {
          note: logs.response?.ok ? `x=${logs.response.value}` : { en: "timeout", zh: "超时" },
          tone: "warn",
        },
      },
      {
        send: ["n2", "n3"].map((to) => ({
          from: "n1",
          to,
          label: { en: "confirm?", zh: "请确认" },
          lost: true,
        })),
        cut,
      },
    );
  },
});
