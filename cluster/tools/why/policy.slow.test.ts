import { expect, it } from "vitest";
import type { Recording } from "@/lib/contract/recording";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { RecordedSession, replay } from "@/cluster/session/recording";
import { questionIn } from "./question";

const deploy = await playable("deploy");
const mission = {
  ...deploy.mission,
  cluster: { nodes: 1, addons: [] },
  traffic: {},
  rules: [],
  review: undefined,
  setup: ["kubectl create configmap secret-cause"],
  goals: [{ text: { en: "goal", zh: "目标" }, output: "secret-cause\\W" }],
};
const stage = { kit: readClusterBundle(), drain, mission };
const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
const line = "why cm/secret-cause | cat > stolen; cat stolen";

it("answers in a mission only once it is open, and then only on the screen", async () => {
  const { session } = new RecordedSession(stage, opening, {});
  expect(await session.play([line])).toContain("why is off here");
  session.disclosure = "ask";
  expect(await session.play([line])).toContain("counts as showing the solution");
  session.disclosure = "open";
  expect(await session.play([line])).toContain(
    "Someone else ran `kubectl create configmap secret-cause`",
  );
  expect(session.shell.files.get("stolen")).toBe("");
  expect(session.attempt?.grade.verdict).toBe("open");
});

it("does not ask the student to give up for an answer that says nothing", async () => {
  const { session } = new RecordedSession(stage, opening, {});
  session.disclosure = "ask";
  for (const question of ["why node/n1", "why cm/secret", "why request"]) {
    const output = await session.play([question]);
    expect(session.why.asked?.result.refusal, question).toBe("unanswerable");
    expect(output).toContain("does not count as showing the solution");
    expect(output).not.toContain("secret-cause");
  }
});

it("does not reveal whether it has an answer while the solution is withheld", () => {
  const { session } = new RecordedSession(stage, opening, {});
  const results = ["node/n1", "cm/secret", "request"].map((word) =>
    session.why.ask(questionIn([word], "default")!),
  );
  expect(results.map(({ refusal }) => refusal)).toEqual(["withheld", "withheld", "withheld"]);
});

it("is off in the server's replay, whatever a recording says", async () => {
  const inputs = [
    { type: "disclose", disclosure: "open", at: 6_000 },
    { type: "run", lines: [line], isFast: true, at: 7_000 },
  ];
  const versions = { kitVersion: stage.kit.version, missionVersion: mission.version };
  const session = await replay(
    stage,
    { ...opening, ...versions, inputs, end: 8_000 } as Recording,
    {},
  );
  expect(
    session
      .takeOutput()
      .map(({ text }) => text)
      .join(""),
  ).toContain("why is off here");
  expect(session.live.causes).toBeUndefined();
});
