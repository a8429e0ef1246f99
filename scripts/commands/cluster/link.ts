/** `npm run cluster -- --link URL` continues a run that was shared from the page. */
import type { Stage } from "@/cluster/session/recording";
import { decodeLink, replaysAsShared, type SharedRun } from "@/cluster/session/timeline/link";
import { formatIssue } from "@/lib/content/check/issue";
import { linkPrefix } from "@/lib/contract/run-link";
import type { Locale } from "@/lib/i18n/locales";
import type { LocalRuns } from "./local-runs";
import { clusterMessages } from "./messages";

export interface OpenedLink {
  readonly run: SharedRun;
  readonly stage: Pick<Stage, "nodes" | "mission">;
}

/** Keeps line breaks and tabs. */
export const withoutControls = (text: string): string => text.replace(/[^\P{Cc}\n\t]/gu, "");

/** Reads the run from the URL's fragment, and requests nothing. Throws an error for the user if it can't be opened. */
export async function openLink(url: string, locale: Locale): Promise<OpenedLink> {
  const words = clusterMessages[locale].link;
  const start = url.indexOf(linkPrefix);
  const link = decodeLink(start < 0 ? "" : url.slice(start));
  if ("problem" in link) throw new Error(words.problems[link.problem]);
  const { run } = link;
  if (run.mission === undefined) return { run, stage: { nodes: run.nodes } };
  const { loadMissions } = await import("../../shared/missions/load");
  const [loaded] = await loadMissions((id) => id === run.mission);
  if (!loaded) throw new Error(words.noMission(withoutControls(run.mission)));
  if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
  return { run, stage: { mission: loaded.value.mission } };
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
