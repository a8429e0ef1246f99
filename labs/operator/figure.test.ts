import { describe, expect, it } from "vitest";
import type { Json } from "@/lib/sim";
import { figureActions, runOperator } from "./figure";
import { worldOf, type ShownWorld } from "./view/cluster-state";
import lens from "./view/lens";

const settled = () => new Promise<void>((resolve) => void setImmediate(resolve));

interface Moment extends ShownWorld {
  readonly time: number;
}

/** Everything that the picture shows in a story, in order. */
async function shown(story: keyof typeof figureActions): Promise<Moment[]> {
  const { events } = await runOperator(figureActions[story], 5_000, settled);
  return events
    .filter(({ kind, process }) => kind === "state" && process === "etcd")
    .map(({ time, detail }) => ({ time, ...worldOf(new Map([["etcd", detail as Json]])) }));
}

const line = ({ members }: ShownWorld) =>
  members.map(({ name, etcd, pod, version }) => `${name} ${etcd} ${pod} ${version}`);
const distinct = (lines: readonly string[]) => lines.filter((one, i) => one !== lines[i - 1]);
const member = (moments: readonly Moment[], name: string) =>
  moments.map(({ members }) => members.find((one) => one.name === name));

describe("the operator at work, as the lesson's figure shows it", () => {
  it("tells etcd of a member before its disk and pod are there, and gives it a vote in the end", async () => {
    const second = member(await shown("start"), "db-1").filter((one) => one !== undefined);
    expect(distinct(second.map(({ etcd, disk, pod }) => `${etcd} ${disk} ${pod}`))).toEqual([
      "expected undefined undefined",
      "expected empty undefined",
      "expected empty starting",
      "learner data ready",
      "follower data ready",
    ]);
  });

  it("goes on where it was killed", async () => {
    const moments = await shown("killed");
    const down = moments.filter(({ time }) => time < 900).at(-1);
    expect(down?.members[1]).toMatchObject({ etcd: "expected", pod: undefined, disk: undefined });
    expect(line(moments.at(-1)!)).toEqual([
      "db-0 leader ready 3.5.21",
      "db-1 follower ready 3.5.21",
      "db-2 follower ready 3.5.21",
    ]);
  });

  it("replaces a lost disk while clients go on reading", async () => {
    const moments = (await shown("disk")).filter(({ time }) => time >= 990);
    expect(new Set(moments.map(({ clients }) => clients))).toEqual(new Set(["the data"]));
    expect(distinct(member(moments, "db-1").map((one) => one?.etcd ?? "none"))).toEqual([
      "follower",
      "down",
      "none",
      "expected",
      "learner",
      "follower",
    ]);
  });

  it("upgrades one pod at a time, the leader's last", async () => {
    const moments = (await shown("upgrade")).filter(({ time }) => time >= 990);
    const downAtOnce = moments.map(
      ({ members }) => members.filter(({ etcd }) => etcd === "down").length,
    );
    expect(Math.max(...downAtOnce)).toBe(1);
    const ended = moments.flatMap(({ members }) =>
      members.filter(({ pod }) => pod === "ending").map(({ name }) => name),
    );
    expect([...new Set(ended)]).toEqual(["db-1", "db-2", "db-0"]);
    expect(moments.at(-1)?.members.map(({ version }) => version)).toEqual(
      Array.from({ length: 3 }, () => "3.6.1"),
    );
  });

  it("saves the data before the cluster goes", async () => {
    const moments = await shown("delete");
    expect(moments.find(({ backups }) => backups > 0)?.cluster?.isDeleted).toBe(true);
    expect(moments.at(-1)).toMatchObject({ cluster: undefined, members: [], backups: 1 });
  });
});

describe("a cluster in a trace of a student's operator", () => {
  it("takes whatever else a trace holds for no cluster", () => {
    for (const odd of [null, 3, "x", [], {}, { members: 7, cluster: [] }]) {
      expect(worldOf(new Map<string, Json>([["etcd", odd]]))).toMatchObject({
        cluster: undefined,
        members: [],
      });
    }
  });

  it("names requests, events and etcd's calls on the arrows", () => {
    const word = (message: Json) => lens.message?.(message, "en");
    const request = (method: string, url: string) => ({
      http: "request",
      request: { method, url },
    });
    expect([
      word(request("POST", "/api/v1/namespaces/default/pods")),
      word(request("POST", "/etcdserverpb.Cluster/MemberPromote")),
      word({ http: "data", text: '{"type":"ADDED","object":{"metadata":{"name":"db-1"}}}' }),
      word({ http: "response", status: 200, headers: { "grpc-status": "UNAVAILABLE" } }),
    ]).toEqual(["POST pods", "MemberPromote", "ADDED db-1", "UNAVAILABLE"]);
  });
});
