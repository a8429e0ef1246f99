import { useState } from "react";
import { swappableParts } from "../../live/swappable-parts";
import styles from "../common/console.module.css";
import { Drawing } from "./drawing";
import { FaultPanel } from "./fault-panel";
import { PartPanel } from "./part-panel";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

/** The drawing, with the controls that switch parts and inject faults. */
export function ClusterPanel({
  canSwitchParts,
  labs = [],
  firstSelected,
  ...panel
}: PanelProps & {
  readonly canSwitchParts: boolean;
  readonly labs?: readonly string[];
  readonly firstSelected?: string;
}) {
  const { parts, sources, status } = panel.state;
  const words = consoleWords[panel.locale];
  const [selected, select] = useState(firstSelected);
  const showsOnlySymptoms = status?.snapshot.showsOnlySymptoms;
  const ownPartCount = Object.values(sources).filter((source) => source === "mine").length;
  const canBuildPart = swappableParts.some(({ lab }) => labs.includes(lab));
  const noneYours = canBuildPart ? words.noneYours : words.allReferences;
  return (
    <div className={styles.stack}>
      {showsOnlySymptoms && <p className={styles.note}>{words.drawing.onlySymptoms}</p>}
      <Drawing {...panel} selected={selected} onSelect={canSwitchParts ? select : undefined} />
      {canSwitchParts && (
        <>
          <p role="status" className={styles.note}>
            {!parts
              ? words.compiling
              : Object.keys(parts.own).length > 0
                ? words.yours(ownPartCount, swappableParts.length)
                : noneYours}
          </p>
          <PartPanel {...panel} lab={selected} isInCourse={labs.includes(selected ?? "")} />
        </>
      )}
      {!showsOnlySymptoms && <FaultPanel {...panel} />}
    </div>
  );
}
