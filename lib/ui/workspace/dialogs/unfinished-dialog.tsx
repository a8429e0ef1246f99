"use client";
import { useTranslations } from "next-intl";
import { useEffect } from "react";
import { stageName } from "@/lib/contract/stages";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { useWorkspace } from "../context";
import { stagesLeft, viewReport } from "../results/view";
import { lastRun } from "../run-state";
import { inTrackOrder } from "../track-stages";

/** Submit was pressed part of the way through the lab: says what the verdict will be about before it comes. */
export function UnfinishedDialog() {
  const t = useTranslations("workspace");
  const { lab, say, viewer, run, dialog, showDialog, goToStage, submitAnyway } = useWorkspace();
  const last = lastRun(run.state);
  const left = last ? stagesLeft(viewReport(lab, last)) : [];
  const [next] = inTrackOrder(left, lab);
  // A run that was under way may finish the lab while the question is open.
  const isMoot = dialog === "unfinished" && !next;
  useEffect(() => {
    if (isMoot) showDialog(undefined);
  }, [isMoot, showDialog]);
  if (!next) return null;
  const goOn = () => {
    showDialog(undefined);
    run.moveOn();
    goToStage(next.id);
  };
  const submit = () => {
    showDialog(undefined);
    submitAnyway();
  };
  return (
    <Dialog
      title={t("submit.unfinishedTitle", { left: left.length, count: lab.groups.length })}
      description={t("submit.unfinished", {
        note: t(viewer.signedIn ? "submit.noteSignedIn" : "submit.noteGuest"),
      })}
      closeLabel={t("close")}
      open={dialog === "unfinished"}
      onOpenChange={(open) => showDialog(open ? "unfinished" : undefined)}
      actions={
        <>
          <Button onClick={submit}>{t("submit.anyway")}</Button>
          <Button kind="primary" onClick={goOn}>
            {t("stage.goOn", { stage: stageName(say(next.title)) })}
          </Button>
        </>
      }
    />
  );
}
