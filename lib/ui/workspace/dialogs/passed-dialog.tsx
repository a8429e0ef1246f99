"use client";
import type { ReactNode } from "react";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { useWorkspace } from "../context";
import { CardBody } from "../success/success-card";
import { usePassWords } from "../success/use-card-contents";
import { useWords } from "../words";

/** The card of a passed lab, for when the results show a later run, or none. */
export function PassedDialog(): ReactNode {
  const t = useWords();
  const { dialog, showDialog } = useWorkspace();
  const words = usePassWords();
  return (
    <Dialog
      title={words.title}
      closeLabel={t.close}
      open={dialog === "passed"}
      onOpenChange={(open) => showDialog(open ? "passed" : undefined)}
    >
      <CardBody success={{ kind: "lab", onServer: false }} />
    </Dialog>
  );
}
