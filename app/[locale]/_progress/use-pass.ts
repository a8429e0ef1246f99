import type { EvidenceByLab } from "@/lib/contract/evidence";
import type { PassStatus } from "@/lib/contract/stage-status";
import { useReader } from "@/lib/progress/client/use-reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";

/** Returns the reader's pass. Only a reader with progress loads the rule, which keeps it out of a lesson's script budget. */
export function usePass<Rule extends object>(
  loadRule: () => Promise<Rule>,
  findPass: (rule: Rule, evidence: EvidenceByLab) => PassStatus | undefined,
): PassStatus | undefined {
  const { evidence } = useReader();
  const rule = useLoaded(loadRule, Object.keys(evidence).length > 0).value;
  return rule && findPass(rule, evidence);
}
