import { expect, it } from "vitest";
import type { Mission } from "@/lib/contract/mission";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { RecordedSession } from "./recording";
import { measuredTraffic } from "@/cluster/missions/measured-traffic";
import { IncidentMonitor } from "./incident";
import { Playback } from "./worker/playback";

const text = { en: "", zh: "" };
const goal = (check: string) => ({ text, check });

it.each([
  ["requests", { a: { url: "a" }, b: { command: "b" } }, ["a"]],
  ["checks", { b: { command: "b" }, blog: { url: "a" } }, ["b"]],
  ["pods", { blog: { url: "a" } }, []],
])("measures %s, without the traffic that must be refused", (measure, traffic, names) => {
  const goals = [goal("traffic.blog.failed >= 1")];
  const rules = [goal("traffic.a.failed < 5")];
  expect(measuredTraffic({ traffic, goals, rules })).toEqual({ measure, names });
});

const mission: Mission = {
  id: "outage",
  kind: "mission",
  lesson: "",
  module: "",
  title: text,
  summary: text,
  minutes: 1,
  difficulty: "easy",
  version: "1",
  story: { en: [], zh: [] },
  cluster: { nodes: 1, addons: [] },
  standardFiles: false,
  causes: [],
  causesAtOnce: 1,
  parameters: {},
  files: {},
  events: [],
  rules: [],
  goals: [goal("false")],
  setup: ["kubectl run hidden --image=web -n kube-system"],
  traffic: { visitors: { url: "web" } },
};

it("a playback in steps ends in the same cluster, and fills the graph on its way", async () => {
  const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const open = () => new RecordedSession({ kit: readClusterBundle(), drain, mission }, opening, {});
  const played = open();
  await played.apply({ type: "save", files: { "note.txt": "mine" } });
  await played.session.tick(10_300);
  const lines = [
    "kubectl run web --image=web",
    "kubectl expose pod web --port=80 --target-port=8080",
  ];
  await played.apply({ type: "run", lines, isFast: false });
  await played.session.tick(8_450);
  await played.apply({ type: "interrupt" });

  const again = open();
  const { session } = again;
  const playback = new Playback(again, played.recording);
  let monitor: IncidentMonitor | undefined;
  while (!playback.isDone) {
    await playback.step();
    if (session.attempt)
      (monitor ??= new IncidentMonitor(session.attempt, session.live.stored)).observe();
  }
  expect(again.recording).toEqual(played.recording);
  expect(session.live.stored.dump()).toEqual(played.session.live.stored.dump());
  expect(session.takeOutput()).toEqual(played.session.takeOutput());
  const { samples = [], pods } = monitor?.incident ?? {};
  expect(pods).toEqual([{ name: "web", namespace: "default", state: "ready" }]);
  const signs = samples.map(({ good, bad }) => "-".repeat(bad) + "+".repeat(good));
  expect(signs.join("")).toMatch(/^-+\++$/);
});
