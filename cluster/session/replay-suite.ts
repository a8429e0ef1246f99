import { hasBug, type Mission } from "@/lib/contract/mission";
import { suite, type TestContext } from "@/lib/grader/harness/api";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Module, Replacements } from "@/cluster/live/linker/link";
import { replay } from "./recording";
import { resultOf } from "@/cluster/missions/result";
import {
  type Recording,
  isTooLong,
  longestReplay,
  missionFile,
  recordingFile,
  replayTest,
} from "@/lib/contract/recording";

/** The output of lib/grader/compile/parts.ts: the text of the recording and of the mission, and a module that has not run yet for each `<lab>/<file>`. */
type Submitted = Record<string, Module> &
  Record<typeof recordingFile | typeof missionFile, { text: string }>;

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

async function verify(t: TestContext<Submitted>, kit: ClusterBundle): Promise<void> {
  const recording = JSON.parse(t.student[recordingFile].text) as Recording;
  if (isTooLong(recording)) {
    t.fail({
      en: `The server only replays runs of up to ${longestReplay} virtual minutes.`,
      zh: `服务器只重放虚拟时间不超过 ${longestReplay} 分钟的记录。`,
    });
  }
  const mission = JSON.parse(t.student[missionFile].text) as Mission;
  const stage = { kit, mission, newSimulation: t.sim, tracesMessages: false };
  const { attempt } = await replay(stage, recording, partsOf(t.student));
  if (attempt) t.setResult(resultOf(attempt));
  // The server tests the source that was deployed last, so that must be the source that passed.
  if (attempt?.reviewer?.hasLaterDeployment && hasBug(mission)) {
    t.fail({
      en: "The recording deploys other source after the mission was complete.",
      zh: "这份记录在任务完成之后又部署了别的源码。",
    });
  }
  if (attempt?.grade.verdict === "passed") return;
  const { reached = 0, broken = -1, review } = attempt?.grade ?? {};
  const objection = review?.objections[0]?.text;
  if (objection && broken < 0) {
    t.fail({
      en: `The review refused the fix. ${objection.en}`,
      zh: `修复没有通过评审。${objection.zh}`,
    });
  }
  const { goals, rules } = attempt?.mission ?? mission;
  const rule = rules[broken]?.text;
  const goal = goals[reached]?.text;
  t.fail(
    rule
      ? { en: `The replay broke a rule: ${rule.en}`, zh: `重放时违反了规则：${rule.zh}` }
      : {
          en: `The replay didn't reach a goal: ${goal?.en}`,
          zh: `重放时没有达成目标：${goal?.zh}`,
        },
  );
}

/** Its one test runs in the server's sandbox, and judges the replay as the page judged the original. */
export const replaySuite = (bundle: ClusterBundle) =>
  suite<Submitted>(({ group, test }) =>
    group(replayTest.id, replayTest.title, () => {
      test(replayTest.id, replayTest.title, (t) => verify(t, bundle));
    }),
  );
