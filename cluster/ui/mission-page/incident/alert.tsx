import { Bell, BellRing, CircleCheck, CircleX } from "lucide";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import type { Status } from "@/cluster/session/worker/protocol";
import type { PanelProps } from "../../store/store";
import styles from "./incident.module.css";
import { incidentWords } from "./words";

const icons = {
  firing: BellRing,
  open: Bell,
  reviewing: Bell,
  resolved: CircleCheck,
  failed: CircleX,
};

/** An alert fires while any of the last five samples with data has a failure. */
function phaseOf({ grade, incident }: Partial<Status> = {}): keyof typeof icons {
  if (grade?.verdict === "passed") return "resolved";
  if (grade?.verdict === "failed") return "failed";
  // The review causes failures of its own.
  if (grade?.review?.state === "running") return "reviewing";
  const recent = incident?.samples.filter(({ good, bad }) => good + bad > 0).slice(-5);
  return recent?.some(({ bad }) => bad > 0) ? "firing" : "open";
}

/** The mission's symptom, as a pager would show it. */
export function Alert({ state: { status, variant }, locale }: Omit<PanelProps, "store">) {
  const words = incidentWords[locale].alert;
  const phase = phaseOf(status);
  return (
    <div className={styles.alert} data-phase={phase}>
      <Icon of={icons[phase]} size={18} />
      <strong>{words[phase]}</strong>
      <p>{inlineMarkup(variant?.summary[locale] ?? "")}</p>
    </div>
  );
}
