import { expect, it } from "vitest";
import { missionSchema } from "../schema/mission";
import { checkMission } from "./mission";

function issuesOf(minutes: number, rule = "true") {
  const mission = missionSchema.parse({
    title: "Down",
    summary: "The site is down.",
    minutes,
    goals: [{ text: "It is up", check: "true" }],
    rules: [{ text: "A rule", check: rule }],
    solution: ["kubectl get pods"],
  });
  return checkMission(mission, "mission.yaml", () => 1);
}

it("warns of a mission that takes nearly as long as an attempt can last", () => {
  expect(issuesOf(35)).toEqual([]);
  expect(issuesOf(36)).toMatchObject([
    { level: "warning", message: expect.stringContaining("can last only 45") },
  ]);
});

it("warns of a mission that takes longer than one of its rules allows", () => {
  expect(issuesOf(4, "elapsed <= 240")).toEqual([]);
  expect(issuesOf(5, "elapsed <= 240")).toMatchObject([
    { level: "warning", message: expect.stringContaining("allows 240 seconds") },
  ]);
  expect(issuesOf(5, 'elapsed <= 240 || found("pod", "web")')).toEqual([]);
});
