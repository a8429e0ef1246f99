import { useEffect } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { longestReplay } from "@/lib/contract/recording";
import styles from "../common/console.module.css";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

/** What the server says about the mission that was just completed. */
export function VerificationNote({ store, state: { verification }, locale }: PanelProps) {
  const words = consoleWords[locale].verification;
  const again = (
    <Button size="small" onClick={() => store.verify()}>
      {words.again}
    </Button>
  );

  const isOffline = verification?.state === "refused" && verification.problem === "offline";
  useEffect(() => {
    if (!isOffline) return undefined;
    const verify = (): void => store.verify();
    addEventListener("online", verify);
    return () => removeEventListener("online", verify);
  }, [store, isOffline]);

  function content() {
    if (!verification || isStaticSite()) return null;
    if (verification.state === "too-long") return words.tooLong(longestReplay);
    if (verification.state === "unsent") {
      return (
        <>
          {words.unsent} {again}
        </>
      );
    }

    if (verification.state === "refused") {
      if (verification.problem !== "sign-in") {
        return (
          <>
            {words.problems[verification.problem]} {again}
          </>
        );
      }
      // In a new tab, so that this one can send the recording even if the browser stores nothing.
      return (
        <>
          <span>
            {words.guest}{" "}
            <a href={`/${locale}/sign-in`} target="_blank" rel="noreferrer">
              {words.signIn}
            </a>
          </span>
          {again}
        </>
      );
    }
    if (verification.state !== "graded")
      return <StatusMark status="running">{words.waiting}</StatusMark>;

    const { verdict, stop } = verification.report;
    if (stop?.code === "outdated") return <StatusMark status="error">{words.outdated}</StatusMark>;
    if (verdict === "passed") return <StatusMark status="verified">{words.passed}</StatusMark>;
    return (
      <>
        <StatusMark status={verdict}>{words[verdict]}</StatusMark>
        <Link href={`/${locale}/progress/submissions/${verification.id}`}>{words.report}</Link>
        {verdict === "error" && again}
      </>
    );
  }

  return (
    <div role="status" className={styles.verification}>
      {content()}
    </div>
  );
}
