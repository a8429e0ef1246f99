import { expect, it } from "vitest";
import type { RosterRow } from "../spreadsheets/roster";
import { planRoster } from "./roster-plan";

it("corrects an ID that was imported without its leading zeros, if the name is the same", () => {
  const ada = { name: "Ada", email: "", studentNumber: "1234", section: "" };
  const row = (name: string) => ({ ...ada, name, studentNumber: "001234", line: 2 }) as RosterRow;
  const members = [{ ...ada, id: "ada", role: "student" as const }];
  expect(planRoster([row("Ada")], members)).toMatchObject([
    { change: "update", memberId: "ada", studentNumber: "001234" },
  ]);
  expect(planRoster([row("Bo")], members)).toMatchObject([{ change: "add" }]);
});
