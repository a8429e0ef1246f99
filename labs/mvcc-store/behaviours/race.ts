import type { Json, StepComponent } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { storeStateJson } from "../observe";
import type { Context } from "./student";

/** What a client of the race sends. */
type Ask =
  | { readonly get: string }
  | { readonly swap: string; readonly modRevision: number; readonly value: string };

/**
 * Three clients each add 1 to the same counter, five times: read it, compute, and write it if nobody has written it meanwhile; otherwise begin
 * again. Requests and answers travel through the network.
 */
export async function race(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed, network: { delay: { kind: "uniform", min: 1, max: 8 } } });
  const clients = ["client-1", "client-2", "client-3"];
  const turns = 5;

  const store = sim.spawn(
    "etcd",
    ({ net, clock }) => {
      const store = new t.student.txn.TxnStore({ clock });
      return {
        store,
        onMessage(from: string, message: Json) {
          const ask = message as Ask;
          if ("get" in ask) {
            const [kv] = store.range({ key: ask.get }).kvs;
            net.send(from, { value: kv?.value ?? "0", modRevision: kv?.modRevision ?? 0 });
          } else {
            const { succeeded } = store.txn(
              frozen({
                compare: [
                  { key: ask.swap, target: "mod", result: "=", modRevision: ask.modRevision },
                ],
                success: [{ requestPut: { key: ask.swap, value: ask.value } }],
              }),
            );
            net.send(from, { succeeded });
          }
        },
      };
    },
    { observe: ({ store }) => storeStateJson(store) },
  ).component!.store;

  const done = new Map(clients.map((name) => [name, 0]));
  for (const name of clients) {
    sim.spawn(name, ({ net, timers, random, log }): StepComponent => {
      const begin = () => net.send("etcd", { get: "counter" });
      return {
        onStart: () => timers.set("begin", random.int(0, 5)),
        onTimer: begin,
        onMessage(_from, message) {
          const answer = message as { succeeded?: boolean; value: string; modRevision: number };
          if (answer.succeeded === undefined) {
            net.send("etcd", {
              swap: "counter",
              modRevision: answer.modRevision,
              value: String(Number(answer.value) + 1),
            });
          } else {
            const count = done.get(name)! + (answer.succeeded ? 1 : 0);
            done.set(name, count);
            log.info(
              answer.succeeded
                ? `added 1 (${count} of ${turns})`
                : "somebody was faster: once more",
            );
            if (count < turns) begin();
          }
        },
      };
    });
  }
  await sim.run({ until: 5_000 });

  t.expect(Object.fromEntries(done), {
    en: "Each client should complete all of its increments within 5 s. Successful increments by client",
    zh: "每个客户端都应在 5 s 内完成全部加一操作。各客户端成功的次数",
  }).toEqual(Object.fromEntries(clients.map((name) => [name, turns])));
  t.expect(store.range({ key: "counter" }).kvs[0]?.value, {
    en: "Three clients each incremented the counter five times. No update should be lost. Counter",
    zh: "三个客户端各把计数器加了五次，不应丢失任何更新。计数器的值",
  }).toBe(String(clients.length * turns));
}
