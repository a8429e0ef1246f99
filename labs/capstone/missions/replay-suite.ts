import { suite, type TestContext } from "@/lib/grader/harness/api";
import type { Kit } from "../linker/kit";
import type { Module, Replacements } from "../linker/link";
import { replay, type Recording } from "../live/recording";
import { missionsFor } from "./missions";
import { isTooLong, longestReplay, recordingFile } from "./verification";

/** What lib/grader/compile/parts.ts hands over: the recording's text, and a module that has not run yet for each `<lab>/<file>`. */
type Submitted = Record<string, Module> & Record<typeof recordingFile, { text: string }>;

function partsOf(submitted: Submitted): Replacements {
  const parts: Record<string, Replacements[string]> = {};
  for (const [path, { code, imports }] of Object.entries<Module>(submitted).filter(([path]) =>
    path.includes("/"),
  )) {
    const [lab = "", id = ""] = path.split("/");
    parts[lab] = [...(parts[lab] ?? []), { id, code, imports }];
  }
  return parts;
}

async function verify(t: TestContext<Submitted>, kit: Kit, id: string): Promise<void> {
  const recording = JSON.parse(t.student[recordingFile].text) as Recording;
  if (isTooLong(recording))
    t.fail({
      en: `The server only replays runs of up to ${longestReplay} virtual minutes.`,
      zh: `服务器只重放虚拟时间不超过 ${longestReplay} 分钟的记录。`,
    });
  const stage = { kit, mission: id, newSimulation: t.sim };
  const { attempt } = await replay(stage, recording, partsOf(t.student));
  if (attempt?.grade.verdict === "passed") return;
  const { reached = 0, broken = -1 } = attempt?.grade ?? {};
  const { goals, rules } = missionsFor(recording.seed).find((one) => one.id === id)!;
  const [rule, goal] = [rules[broken]?.text, goals[reached]?.text];
  t.fail(
    rule
      ? { en: `The replay broke a rule: ${rule.en}`, zh: `重放时违反了规则：${rule.zh}` }
      : {
          en: `The replay didn't reach a goal: ${goal?.en}`,
          zh: `重放时没有达成目标：${goal?.zh}`,
        },
  );
}

/** One test for each mission. It runs in the server's sandbox, and judges the replay as the page judged the original. */
export const replaySuite = (kit: Kit) =>
  suite<Submitted>(({ group, test }) =>
    group("replay", { en: "Replay on the server", zh: "在服务器上重放" }, () => {
      for (const { id, title } of missionsFor(1)) test(id, title, (t) => verify(t, kit, id));
    }),
  );
