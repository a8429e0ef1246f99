import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { drain } from "@/lib/sim/testing/drain";
import { builtKit } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

/** breakages.yaml describes these fields. */
interface Breakage {
  name: string;
  run: string[];
  ask: string[];
  names: string[];
  never?: string[];
  inconclusive?: boolean;
}

const kit = builtKit();
const breakages: Breakage[] = parse(readFileSync("cluster/tools/why/breakages.yaml", "utf8"));

it.each(breakages.map((one) => [one.name, one] as const))("%s", async (_name, breakage) => {
  const { run, ask, names, never = [], inconclusive = false } = breakage;
  const session = new Session({ kit, drain });
  const setup = await session.play(run);
  for (const question of ask) {
    session.why.asked = undefined;
    const transcript = setup + (await session.play([question]));
    const { result } = session.why.asked!;
    const summary = result.refusal ? [result.text] : result.explanation.summary;
    for (const locale of ["en", "zh"] as const) {
      const text = summary.map((one) => one[locale]).join("\n");
      for (const name of names) expect(text, transcript).toContain(name);
      for (const innocent of never) expect(text, transcript).not.toContain(innocent);
    }
    expect(!result.refusal && result.explanation.isComplete, transcript).toBe(!inconclusive);
  }
});
