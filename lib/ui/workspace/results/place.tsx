"use client";
import { CornerDownRight } from "lucide";
import type { Position } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "../../primitives/icon";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import styles from "./results.module.css";

/** A button that goes to a position in the student's code. */
export function Place({ at }: { readonly at: Position }) {
  const t = useWords().results;
  const { goTo } = useWorkspace();
  const place = fill(t.place, { file: at.file, line: at.line });
  return (
    <Button size="small" kind="quiet" className={styles.place} onClick={() => goTo(at)}>
      <Icon of={CornerDownRight} /> {fill(t.goTo, { place })}
    </Button>
  );
}
