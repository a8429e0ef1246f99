"use client";

import { type ReactNode, useState } from "react";
import headerStyles from "@/lib/ui/shell/header.module.css";

interface Props {
  readonly label: string;
  readonly busyLabel: string;
  readonly failure: string;
}

export function SignOut({ label, busyLabel, failure }: Props): ReactNode {
  const [state, setState] = useState<"idle" | "busy" | "failed">("idle");
  async function press(): Promise<void> {
    setState("busy");
    try {
      // Every page has this button, so its code is loaded only when it is pressed.
      await (await import("./auth-routes.client")).signOut();
    } catch {
      setState("failed");
    }
  }
  return (
    <>
      <button
        type="button"
        className={headerStyles.choice}
        disabled={state === "busy"}
        onClick={press}
      >
        {state === "busy" ? busyLabel : label}
      </button>
      {state === "failed" && (
        <p role="alert" className={headerStyles.failure}>
          {failure}
        </p>
      )}
    </>
  );
}
