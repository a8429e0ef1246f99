import { siteUrl } from "@/lib/browser/site-url";
import { studentPackageName } from "@/lib/config/student-package";
import { finales, listFinaleLabs, type FinaleId } from "@/lib/contract/finale";
import { toStageReference, type StageReference } from "@/lib/contract/split-stages";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { findOfferedLab } from "@/lib/site/labs";
import type { ClusterUrls } from "../services.client";
import { clusterUrls } from "../urls.server";
import { listFinaleTracks, listNeededStages } from "./finale-track";
import type { ProjectUrls } from "./project.client";

export interface LabOutline {
  readonly id: string;
  readonly title: string;
  readonly stages: readonly (StageReference & { readonly title: string })[];
  /** The ids of the stages that make the part the student's. */
  readonly needed: readonly string[];
  /** The minutes of those stages. */
  readonly minutes: number;
}

/** The data with which a browser finds, runs and downloads the student's code for a finale. */
export interface FinaleSetup {
  readonly locale: Locale;
  readonly urls: ClusterUrls;
  readonly project: ProjectUrls;
  readonly labs: readonly LabOutline[];
}

export async function readFinaleSetup(finale: FinaleId, locale: Locale): Promise<FinaleSetup> {
  const [track] = await listFinaleTracks(finale, locale);
  const labs = await Promise.all(listFinaleLabs(finale).map((id) => outlineLab(id, track, locale)));
  const project = {
    folders: siteUrl(`/${locale}${finales[finale].path}/folders.json`),
    commands: siteUrl(`/${studentPackageName}`),
  };
  return { locale, urls: await clusterUrls(locale), project, labs: labs.flat() };
}

/** The list is empty if the course lacks the lab. */
async function outlineLab(
  id: string,
  track: Track | undefined,
  locale: Locale,
): Promise<LabOutline[]> {
  const lab = await findOfferedLab(id, locale);
  if (!lab) return [];
  const stages = lab.groups.map((group) => ({
    ...toStageReference(group),
    title: group.title[locale],
  }));
  const needed = listNeededStages(lab, track);
  const minutes = needed.reduce((sum, stage) => sum + (lab.stages[stage] ?? 0), 0);
  return [{ id, title: lab.title[locale], stages, needed, minutes }];
}
