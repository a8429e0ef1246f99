/** `npm run cluster -- --link URL` continues a run that was shared from the page. */
import { decodeLink, replaysAsShared, type SharedRun } from "@/cluster/session/timeline/link";
import { linkPrefix } from "@/lib/contract/run-link";
import type { Locale } from "@/lib/i18n/locales";
import type { LocalRuns } from "./local-runs";
import { clusterMessages } from "./messages";
import { loadSolution } from "./mission";
import { missionSource, type OpenMission } from "./mission-source";

export interface OpenedLink {
  readonly run: SharedRun;
  readonly mission?: OpenMission;
}

/** Keeps line breaks and tabs. */
export const withoutControls = (text: string): string => text.replace(/[^\P{Cc}\n\t]/gu, "");

/** Reads the run from the URL's fragment, and never requests that URL. Throws an error for the user if it can't be opened. */
export async function openLink(url: string, locale: Locale): Promise<OpenedLink> {
  const words = clusterMessages[locale].link;
  const start = url.indexOf(linkPrefix);
  const link = decodeLink(start < 0 ? "" : url.slice(start));
  if ("problem" in link) throw new Error(words.problems[link.problem]);
  const { run } = link;
  if (run.mission === undefined) return { run };
  const mission = await missionSource.open(run.mission, locale);
  if (!mission) throw new Error(words.noMission(withoutControls(run.mission)));

  // As on the page, somebody else's run of a mission counts as its solution.
  await loadSolution(mission);
  return { run, mission };
}

/** Replays the whole run as the original, and branches at the link's moment. Returns what to print. */
export async function replayLink(runs: LocalRuns, run: SharedRun, locale: Locale): Promise<string> {
  const output = await runs.current.replay(run.recording);
  const { moment } = run;
  const remarks = [
    !replaysAsShared(run, runs.current.past) && clusterMessages[locale].link.differs,
    moment &&
      runs.current.past.moments.length > 0 &&
      (await runs.branchAt(Math.min(moment.at, run.recording.end), moment.inputs)),
  ];
  return [
    ...output.map(({ kind, text }) => (kind === "command" ? `$ ${text}` : text)),
    ...remarks.map((remark) => (remark ? `\n${remark}\n` : "")),
  ].join("");
}
