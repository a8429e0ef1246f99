import { useState } from "react";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import type { PodCard } from "../observe";
import { PodDetails, PodGroups } from "./picture";
import styles from "./picture.module.css";

/** The test's pods, grouped by the student's diagnoses. */
const lens: TraceLens = { Picture };
export default lens;

function Picture({ moment, locale }: PictureProps) {
  const [selected, setSelected] = useState("");
  const cards = fieldsOf(moment.states.get("doctor")).cards as PodCard[] | undefined;
  return (
    cards && (
      <div className={styles.picture}>
        <PodGroups
          cards={cards}
          groupBy="cause"
          selected={selected}
          onSelect={setSelected}
          locale={locale}
        />
        <PodDetails cards={cards} selected={selected} locale={locale} />
      </div>
    )
  );
}
