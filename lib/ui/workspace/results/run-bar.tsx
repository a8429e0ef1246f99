"use client";
import { useTranslations } from "next-intl";
import { useEffect, useState } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { hasDebuggerStatement } from "@/lib/contract/debugging";
import { sameFiles } from "@/lib/contract/report";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useFiles, useWorkspace } from "../context";
import styles from "./results.module.css";

/** After this long even an endless loop has been stopped, unless the computer has little time for it. Milliseconds of real time. */
const usual = 8_000;

function Running({ mayPause }: { readonly mayPause: boolean }) {
  const t = useTranslations("workspace.run");
  const debug = useTranslations("workspace.debug");
  const [long, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), usual);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className={styles.bar} role="status">
      <StatusMark status="running">{mayPause ? debug("mayBePaused") : t("running")}</StatusMark>
      {long && !mayPause && !isStaticSite() && <p>{t("long")}</p>}
    </div>
  );
}

/** One line on how current the results are: a run is under way, was stopped, or is of older code. */
export function RunBar() {
  const t = useTranslations("workspace");
  const {
    run: { state },
    files,
  } = useWorkspace();
  const text = useFiles(files);
  if (state.phase === "running")
    return <Running key={state.id} mayPause={hasDebuggerStatement(text)} />;
  if (state.phase === "cancelled")
    return state.last ? (
      <p className={styles.bar}>
        <StatusMark status="warning">{t("results.cancelled")}</StatusMark>
      </p>
    ) : null;
  if (state.phase === "reported" && !sameFiles(state.last.files, text))
    return (
      <p className={styles.bar}>
        <StatusMark status="warning">{t("results.stale")}</StatusMark>
      </p>
    );
  return null;
}
