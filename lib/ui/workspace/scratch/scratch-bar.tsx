"use client";
import { X } from "lucide";
import type { ReactNode } from "react";
import { scratchFile } from "@/lib/contract/scratch-test";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { IconButton } from "@/lib/ui/primitives/icon-button";
import { useWorkspace } from "../context";
import styles from "../experiment/experiment.module.css";
import { useWords } from "../words";

/** Says above the editor which test the open scratch test is a copy of. */
export function ScratchBar(): ReactNode {
  const t = useWords().scratch;
  const { scratch, partial, activePath, say } = useWorkspace();
  if (!scratch.test || activePath !== scratchFile) return null;

  function close(): void {
    document.getElementById("workspace-editor")?.focus();
    if (partial.current?.selection.kind === "scratch") partial.close();
    scratch.close();
  }
  return (
    <section aria-label={t.title} className={styles.bar}>
      <p>{fill(t.about, { test: say(scratch.test.title) })}</p>
      <Button size="small" onClick={scratch.reset}>
        {t.reset}
      </Button>
      <IconButton icon={X} label={t.close} onClick={close} />
    </section>
  );
}
