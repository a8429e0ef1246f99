import type { Capabilities, Etcd, Json, KeyValueCommand } from "@reconcile/api";
import { expect, it } from "vitest";
import { LeaseStore } from "@/labs/mvcc-store/solution/lease";
import { Raft } from "@/labs/raft-election/solution/raft";
import { FailoverClient } from "./failover-client";
import { paths } from "@/labs/world/etcd/protocol";
import {
  checkLinearizable,
  generateFaults,
  History,
  keyValue,
  Simulation,
  type KeyValueInput,
} from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { Server } from "@/labs/raft-log/solution/server";
import { defaultReplication, EtcdMember } from "./etcd-member";
import { operationOf, StoreMachine } from "./store-machine";

const servers = ["etcd-1", "etcd-2", "etcd-3"];
const everything = { key: "/", rangeEnd: "0" };
const put = (key: string, value: string) => ({ success: [{ requestPut: { key, value } }] });

function startEtcd({ seed = 1, snapshotCount = 40 } = {}) {
  const network = { delay: { kind: "uniform", min: 1, max: 3 } } as const;
  const sim = new Simulation({ seed, drain, network, trace: { limit: 0 } });
  const stores = new Map<string, Etcd>();
  const newMember = (capabilities: Capabilities) =>
    new EtcdMember(capabilities, {
      programs: { Raft, Server },
      config: { ...defaultReplication, servers, snapshotCount, catchUpEntries: 5 },
      newStore: () => new LeaseStore(capabilities),
      onProgress: (store) => stores.set(capabilities.name, store),
    });
  const members = servers.map((name) => sim.spawn(name, newMember));
  const connect = (name: string) =>
    sim.spawn(name, (capabilities) => {
      const client = new FailoverClient(capabilities, servers);
      const onMessage = (from: string, message: Json) => void client.onMessage(from, message);
      return { client, start() {}, onMessage };
    }).component!.client;
  const contentsOf = (name: string) => {
    const { header, kvs } = stores.get(name)!.range(everything);
    return { header, kvs: kvs.map(({ version: _, ...kv }) => kv) };
  };
  return { sim, members, connect, contentsOf };
}

it.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "is linearizable and converges under the faults of seed %i",
  async (seed) => {
    const { sim, connect, contentsOf } = startEtcd({ seed });
    const horizon = 40_000;
    const users = ["a", "b", "c"];
    const duration = { min: 1_000, max: 6_000 };
    const processes = servers;
    sim.inject(generateFaults({ seed, processes, horizon, duration, count: 14, maxDown: 3 }));
    const history = new History<KeyValueInput, string>(sim.clock);
    const acknowledged: string[] = [];
    const work = async (user: string) => {
      const etcd = connect(user);
      for (let i = 0; sim.now < horizon + 5_000; i++) {
        const key = sim.random.pick(["/x", "/y"]);
        const value = `${user}${i}`;
        const isWrite = i % 2 === 0;
        const end = history.begin(user, isWrite ? { op: "put", key, value } : { op: "get", key });
        const receipt = { requestPut: { key: `/receipts/${value}`, value } };
        await (
          isWrite
            ? etcd.txn({ success: [{ requestPut: { key, value } }, receipt] }).then(() => {
                acknowledged.push(receipt.requestPut.key);
                return "";
              })
            : etcd.range({ key }).then(({ kvs }) => kvs[0]?.value ?? "")
        ).then(end, () => {});
        await sim.clock.sleep(sim.random.int(100, 400));
      }
    };
    await sim.drive(() => Promise.all(users.map(work)));
    await sim.advance(2_000);

    expect(checkLinearizable(keyValue, history.operations())).toEqual({ kind: "linearizable" });
    expect(acknowledged.length).toBeGreaterThan(50);
    const [first, ...others] = servers.map(contentsOf);
    expect(first!.kvs.map(({ key }) => key)).toEqual(expect.arrayContaining(acknowledged));
    expect(others).toEqual([first, first]);
  },
);

it("serves no stale read from a leader that doesn't know it was replaced", async () => {
  const { sim, members, connect } = startEtcd();
  const reader = connect("reader");
  const writer = connect("writer");
  await sim.drive(() => writer.txn(put("/x", "old")));
  sim.partition(["etcd-1"], ["etcd-2", "etcd-3", "writer"]);
  await sim.drive(() => writer.range({ key: "/x" }));
  await sim.drive(() => writer.txn(put("/x", "new")));
  expect(members[0]!.component!.status.role).toBe("leader");
  expect((await sim.drive(() => reader.range({ key: "/x" }))).kvs[0]?.value).toBe("new");
});

it("resumes a watch on the next leader, with every event once", async () => {
  const { sim, members, connect } = startEtcd();
  const etcd = connect("client");
  const seen: string[] = [];
  void (async () => {
    for await (const { events } of etcd.watch({ ...everything, startRevision: 2 }))
      seen.push(...events.map(({ kv }) => kv.value));
  })();
  await sim.drive(() => etcd.txn(put("/x", "1")));
  await sim.advance(100);
  members[0]!.crash();
  await sim.advance(2_500);
  await sim.drive(() => connect("other").txn(put("/x", "2")));
  await sim.drive(() => etcd.range({ key: "/x" }));
  await sim.drive(() => etcd.txn(put("/x", "3")));
  await sim.advance(100);
  expect(seen).toEqual(["1", "2", "3"]);
});

it("bounds its log, and sends a snapshot to a member that is far behind", async () => {
  const { sim, members, connect, contentsOf } = startEtcd({ snapshotCount: 10 });
  const etcd = connect("client");
  members[2]!.crash();
  await sim.drive(async () => {
    for (let i = 0; i < 50; i++) await etcd.txn(put(`/${i % 7}`, String(i)));
  });
  const entries = Object.keys(members[0]!.durable()).filter((key) => key.startsWith("log/"));
  expect(entries.length).toBeLessThanOrEqual(15);
  members[2]!.restart();
  await sim.advance(1_000);
  expect(contentsOf("etcd-3")).toEqual(contentsOf("etcd-1"));
  expect(contentsOf("etcd-3").header.revision).toBe(51);
});

it("refuses a watch that would miss the last deletion before a snapshot", async () => {
  const sim = new Simulation({ seed: 1, drain });
  const machine = new StoreMachine(() => new LeaseStore(sim));
  const remove = { success: [{ requestDeleteRange: { key: "/x" } }] };
  for (const [i, txn] of [put("/x", "1"), remove].entries()) {
    const operation = operationOf(paths.txn, JSON.stringify(txn));
    const command: KeyValueCommand = { client: "", sequence: i, operation };
    machine.apply({ index: i + 1, term: 1, command });
  }
  machine.restore(machine.snapshot());
  expect(machine.store.range(everything)).toMatchObject({ header: { revision: 3 }, kvs: [] });
  const response = await sim.drive(() => machine.watch({ key: "/x", startRevision: 3 }).next());
  expect(response).toMatchObject({ canceled: true, compactRevision: 3 });
});
