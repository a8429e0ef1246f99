import { expect, it } from "vitest";
import { Player } from "@/cluster/session/player";
import type { Mission } from "@/lib/contract/mission";
import { rerunOf, type Prevention } from "@/lib/contract/mission-prevention";
import { variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "../cluster/built";
import { preventionFindings } from "./prove-prevention";
import { playable } from "./testing";

const options = { kit: readClusterBundle(), drain };
const deploy = await playable("deploy");

const mission: Mission = {
  ...deploy.mission,
  cluster: { nodes: 1, addons: [] },
  traffic: {},
  rules: [],
  review: undefined,
  trigger: ["kubectl create configmap flood"],
  goals: [{ text: { en: "goal", zh: "目标" }, check: '!found("cm", "flood")' }],
};
const quota: Prevention = {
  run: ["kubectl create quota few --hard=configmaps=0", "sleep 2"],
  outage: 'found("cm", "flood")',
  watch: "2s",
  expectedErrors: ["exceeded quota"],
  text: { en: [], zh: [] },
};

it.each<[string, Partial<Prevention>, (string | undefined)[]]>([
  ["works", {}, [undefined, undefined]],
  ["does nothing", { run: ["ls"] }, [undefined, "`outage` became true"]],
  [
    "hides an error, and has nothing to prevent",
    { outage: "false", expectedErrors: [] },
    ["`outage` never became true", "a hidden command failed"],
  ],
  [
    "comes too late",
    { outage: "true" },
    ["`outage` is true before the trigger", "`outage` is true before the trigger"],
  ],
])("judges a prevention that %s", async (_name, change, problems) => {
  const answer = { ...deploy.answer, prevention: { ...quota, ...change } };
  const findings = await preventionFindings(options, { mission, answer }, variantOf(mission, 1));
  expect(findings.map(({ problem }) => problem?.split(/[\n:]/)[0])).toEqual(problems);
});

it("hides the trigger in the mission, and shows it in a rerun, which never passes", async () => {
  const original = await Player.start(options, variantOf(mission, 1));
  await original.wait(1_000);
  expect([original.isOpen, original.transcript]).toEqual([true, ""]);

  const rerun = await Player.start(options, variantOf(rerunOf(mission, quota, true), 1));
  await rerun.wait(12_000);
  expect(rerun.attempt.expressions.holds(mission.goals[0]!.check!)).toBe(true);
  expect(rerun.attempt.grade).toEqual({ verdict: "open", reached: 0, rerun: "quiet" });
  expect(rerun.transcript).toMatch(/create quota few[^]*create configmap flood[^]*exceeded quota/);
});
