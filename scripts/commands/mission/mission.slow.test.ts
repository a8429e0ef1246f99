import { afterEach, expect, it, vi } from "vitest";
import { playable } from "../../shared/missions/testing";
import main from "./main";

afterEach(() => vi.restoreAllMocks());

async function printed(id: string, commands: string[], options: object): Promise<string> {
  const lines: string[] = [];
  vi.spyOn(console, "log").mockImplementation((line: string) => void lines.push(line));
  await main(id, commands, { seed: 1, ...options });
  return lines.join("\n");
}

it("plays commands on a seed that has the named cause, and then evaluates an expression", async () => {
  const { mission } = await playable("host-not-found");
  const cause = mission.causes.at(-1)!.id;
  const options = { cause, eval: ['get("cm", "note").data.a'] };
  const output = await printed(
    "host-not-found",
    ["kubectl create cm note --from-literal=a=b"],
    options,
  );
  expect(output).toMatch(new RegExp(`^host-not-found, seed \\d+ \\(${cause}\\)`));
  expect(output).toContain(`get("cm", "note").data.a = 'b'`);
});

it("has the outage only in the rerun without the prevention", async () => {
  const outage = "traffic.pages.failed >= 3";
  const rerun = (how: string) =>
    printed("down-after-upgrade", ["sleep 15s"], { rerun: how, eval: [outage] });
  expect(await rerun("without")).toContain(`${outage} = true`);
  expect(await rerun("with")).toContain(`${outage} = false`);
});
