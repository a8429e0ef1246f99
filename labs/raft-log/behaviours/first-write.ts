import type { ClientResponse, KeyValueOperation } from "@reconcile/api";
import { Cluster } from "./cluster";
import type { Builder } from "./student";

/** In ms. It is long enough for an election or a request, and too short for any timeout. */
const step = 20;

export function firstWriteTest(lab: Builder): void {
  lab.test(
    "apply.first-write",
    {
      en: "Three of your servers store a client's write, and the client reads it back",
      zh: "你的三台服务器存下客户端的写入，客户端再把它读出来",
    },
    (t) => {
      const sim = t.sim();
      const cluster = new Cluster(sim, t.afresh, ["n1", "n2", "n3"], {
        electionTimeout: 10_000,
        heartbeatInterval: 10_000,
      });
      const client = sim.client("client");
      function ask(sequence: number, operation: KeyValueOperation): ClientResponse | undefined {
        client.send("n1", { type: "ClientRequest", sequence, operation });
        cluster.runUntil(sim.now + step);
        cluster.expectRules(t);
        return client.take()[0]?.message as ClientResponse | undefined;
      }

      cluster.servers[0]?.component?.campaign();
      cluster.runUntil(step);

      t.expect(ask(1, { op: "put", key: "x", value: "hello" }), {
        en: "n1 leads a cluster of three, without faults. A client put hello into x, so n1 should replicate, commit and apply that entry. The client's response",
        zh: "n1 是三节点集群的 Leader，没有任何故障。客户端向 x 写入 hello，n1 应复制、提交并应用这个条目。客户端收到的响应",
      }).toEqual({ type: "ClientResponse", sequence: 1, ok: true, value: "" });

      t.expect(ask(2, { op: "get", key: "x" }), {
        en: "The client then read x, which should hold hello. The client's response",
        zh: "客户端随后读取 x，应得到 hello。客户端收到的响应",
      }).toEqual({ type: "ClientResponse", sequence: 2, ok: true, value: "hello" });
    },
  );
}
