"use client";
import { CircleCheckBig } from "lucide";
import { useTranslations } from "next-intl";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { AfterPass, usePassWords } from "../results/passed";
import styles from "../results/passed.module.css";
import header from "../workspace.module.css";

/** The header's button for a lab that was passed. It stays when the results show a later run, or none. */
export function PassedDialog() {
  const t = useTranslations("workspace");
  const { dialog, showDialog, stages } = useWorkspace();
  const words = usePassWords();
  if (!stages.pass) return null;
  return (
    <Dialog
      title={words.title}
      closeLabel={t("close")}
      open={dialog === "passed"}
      onOpenChange={(open) => showDialog(open ? "passed" : undefined)}
      trigger={
        <Button size="small" kind="quiet" className={styles.opener}>
          <Icon of={CircleCheckBig} />{" "}
          <span className={header.label}>
            {stages.rejected.length > 0 ? t("passed.earlier") : words.open}
          </span>
        </Button>
      }
    >
      <AfterPass />
    </Dialog>
  );
}
