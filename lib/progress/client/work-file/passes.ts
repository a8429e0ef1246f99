import { type EvidenceByLab, groupEvidence, wholeLab } from "@/lib/contract/evidence";
import { isMissionLab, missionLab, missionStages } from "@/lib/contract/mission";
import { toStageRecord } from "../../stage-records";
import type { Work } from "./format";

/** A file cannot prove a grade, so the server's passes go into it as a browser's. */
export function listPasses(...sources: EvidenceByLab[]): Pick<Work, "stages" | "passes"> {
  const entries = sources.flatMap((all) => Object.entries(all));
  const joined = groupEvidence(
    entries.map(([lab, all]) => {
      const passes = all.map((pass) => ({ ...pass, source: "browser" as const }));
      if (!isMissionLab(lab)) return [lab, passes];
      const stage = lab.slice(missionLab("").length);
      const completions = passes.filter((pass) => pass.stage === wholeLab);
      return [missionStages, completions.map((pass) => ({ ...pass, stage, labVersion: "" }))];
    }),
  );
  const records = Object.entries(joined).flatMap(([lab, passes]) =>
    passes.map((pass) => toStageRecord(lab, pass)),
  );
  const wholeLabs = records.filter(({ stage }) => stage === wholeLab);
  return {
    stages: records.filter(({ stage }) => stage !== wholeLab),
    passes: wholeLabs.map(({ lab, labVersion = "", doneAt }) => ({
      lab,
      labVersion,
      passedAt: doneAt,
    })),
  };
}
