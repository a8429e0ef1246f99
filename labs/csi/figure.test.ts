import { describe, expect, it } from "vitest";
import type { Json, Trace } from "@/lib/sim";
import { figureActions, runStorage } from "./figure";
import lens from "./view/lens";
import { storageOf, type ShownStorage } from "./view/storage-state";

const settled = () => new Promise<void>((resolve) => void setImmediate(resolve));

/** What the picture shows at a time of a story. */
async function shownAt(story: keyof typeof figureActions, time: number): Promise<ShownStorage> {
  const trace = await runStorage(figureActions[story], 5_000, settled);
  return storageOf(statesAt(trace, time));
}

function statesAt({ events }: Trace, time: number): ReadonlyMap<string, Json> {
  const states = new Map<string, Json>();
  for (const event of events) {
    if (event.kind === "state" && event.time <= time)
      states.set(event.process!, event.detail as Json);
  }
  return states;
}

const line = ({ ways, folders }: ShownStorage) => [
  ...ways.map(({ name, disk, node, staged, pods }) =>
    [name, disk?.id, node, staged > 0 ? "staged" : undefined, ...pods.map((pod) => pod.name)]
      .filter((part) => part !== undefined)
      .join(" > "),
  ),
  ...folders,
];

describe("the way of a volume, as the lesson's figure shows it", () => {
  it("fills station by station", async () => {
    const trace = await runStorage(figureActions.way, 1_000, settled);
    const seen = trace.events.flatMap(({ time }) => line(storageOf(statesAt(trace, time))));
    expect([...new Set(seen)]).toEqual([
      "data",
      "data > vol-1",
      "data > vol-1 > n1",
      "data > vol-1 > n1 > staged",
      "data > vol-1 > n1 > staged > web",
    ]);
  });

  it("leaves n1 before it comes to n2", async () => {
    expect(line(await shownAt("move", 480))).toEqual(["data > vol-1 > n1 > staged > web"]);
    const trace = await runStorage(figureActions.move, 2_000, settled);
    const nodes = trace.events.map(({ time }) =>
      storageOf(statesAt(trace, time)).ways.map(({ node }) => node),
    );
    expect(nodes.some((at) => at.length > 1)).toBe(false);
    expect(line(await shownAt("move", 2_000))).toEqual(["data > vol-1 > n2 > staged > web"]);
  });

  it("finds the disk again after the driver has crashed", async () => {
    expect(line(await shownAt("driver", 300))).toEqual(["data > vol-1"]);
    expect(line(await shownAt("driver", 5_000))).toEqual(["data > vol-1 > n1 > staged > web"]);
  });

  it("deletes a disk whose id got lost", async () => {
    expect(line(await shownAt("kubernetes", 340))).toEqual(["data > vol-1"]);
    expect(line(await shownAt("kubernetes", 5_000))).toEqual([]);
  });
});

describe("storage in a trace of a student's driver", () => {
  const node = (...mounts: Json[]) => ({ mounts, folders: [] });
  const cloud = { disks: [{ id: "vol-1", name: "data", sizeBytes: 2 ** 30, nodes: ["n1"] }] };
  const staged = { device: "/dev/disk/by-id/vol-1", path: "/staging", opts: [] };
  const bound = { device: "/staging", path: "/pods/web/data", opts: ["bind", "ro"] };

  it("counts mounts on top of each other", () => {
    const states = new Map<string, Json>([
      ["cloud", cloud],
      ["n1", node(staged, staged, bound)],
    ]);
    expect(storageOf(states).ways).toMatchObject([
      { name: "data", staged: 2, pods: [{ name: "web", readonly: true, mounts: 1 }] },
    ]);
  });

  it("shows a mount whose disk was detached", () => {
    const states = new Map<string, Json>([
      ["cloud", { disks: [{ ...cloud.disks[0], nodes: [] }] }],
      ["n1", node(staged)],
    ]);
    expect(storageOf(states).ways).toMatchObject([{ node: "n1", attached: false, staged: 1 }]);
  });

  it("names a pod's path that leads to the node's own disk", () => {
    const states = new Map<string, Json>([
      ["cloud", cloud],
      ["n1", node(bound)],
    ]);
    expect(storageOf(states).astray).toEqual(["n1:/pods/web/data"]);
  });

  it("takes whatever else a trace holds for no volumes", () => {
    for (const odd of [null, 3, "x", [], {}, { disks: 7 }, { mounts: null }]) {
      expect(
        storageOf(
          new Map<string, Json>([
            ["cloud", odd],
            ["n1", odd],
            ["kubernetes", odd],
          ]),
        ),
      ).toEqual({
        ways: [],
        folders: [],
        astray: [],
        accidents: [],
      });
    }
  });
});

describe("the words on a trace's arrows", () => {
  it("names calls, and tells their answers apart", () => {
    const word = (message: Json) => lens.message?.(message, "en");
    expect([
      word({
        http: "request",
        id: 1,
        request: { method: "POST", url: "/csi.v1.Node/NodeStageVolume" },
      }),
      word({ http: "response", id: 1, status: 200, headers: { "grpc-status": "NOT_FOUND" } }),
    ]).toEqual(["NodeStageVolume", "NOT_FOUND"]);
  });
});
