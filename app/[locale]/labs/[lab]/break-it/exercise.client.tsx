"use client";
import { type ReactNode, useState, useSyncExternalStore } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { breakItId } from "@/lib/contract/break-it";
import { evidenceOf } from "@/lib/contract/evidence";
import { findPass } from "@/lib/contract/stage-status";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as challenges from "@/lib/i18n/messages/challenges";
import { useReader } from "@/lib/progress/client/use-reader";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Select } from "@/lib/ui/primitives/select";
import { Page } from "@/lib/ui/shell/page";
import { mainId } from "@/lib/ui/shell/skip-link";
import { createStored, useStored } from "@/lib/ui/workspace/stored";
import labStyles from "../lab.module.css";
import styles from "./break-it.module.css";
import { useFaultyVersion } from "./use-faulty-version";
import { BreakItWorkspace, type BreakItWorkspaceProps } from "./workspace.client";

interface Props extends Pick<BreakItWorkspaceProps, "locale" | "grader" | "setup"> {
  readonly title: string;
  /** The lab whose component has the bug. */
  readonly parent: { readonly id: string; readonly title: string };
  readonly ownUrl: string;
  readonly bugs: readonly { readonly number: number; readonly url: string }[];
  /** The instructions. */
  readonly children: ReactNode;
}

const own = "own";

const neverChanges = () => () => {};
const bugInUrl = (): string | null => new URLSearchParams(location.search).get("bug");

/** Asks before it fetches the faulty version, because the server records that as a view of the reference solution. */
export function BreakItExercise(props: Props): ReactNode {
  const { locale, title, parent, bugs } = props;
  const words = breakIt[locale];
  const { viewer, evidence } = useReader();
  const passOf = (lab: string) => findPass(evidenceOf(evidence, lab));
  // The stored value names the reader who has agreed, because several may share a browser.
  const [stored] = useState(() => createStored(`reconcile.break-it.${parent.id}`, "", String));
  const [agreed, agree] = useStored(stored);
  const reader = viewer?.id ?? "guest";
  const isReaderKnown = viewer !== undefined;
  const hasStarted = isReaderKnown && (agreed === reader || passOf(parent.id) === "verified");
  const linked = useSyncExternalStore(neverChanges, bugInUrl, () => null);
  const [picked, pick] = useState<string>();
  const chosen = picked ?? linked;
  const url = bugs.find(({ number }) => String(number) === chosen)?.url ?? props.ownUrl;
  const [loaded, retry] = useFaultyVersion(hasStarted ? url : undefined);

  function choose(value: string): void {
    pick(value);
    history.replaceState(history.state, "", value === own ? location.pathname : `?bug=${value}`);
  }

  if (typeof loaded === "object") {
    const isExposed = (bug?: number) => passOf(breakItId(parent.id, bug)) !== undefined;
    const option = (name: string, bug?: number) => ({
      value: String(bug ?? own),
      label: isExposed(bug) ? words.bugs.exposed(name) : name,
    });
    const left = bugs.filter(({ number }) => number !== loaded.bug && !isExposed(number));
    const next = left.find(({ number }) => number > (loaded.bug ?? 0)) ?? left[0];
    const { nextBug, others } = challenges[locale].breakIt;
    const nextSteps = (
      <p className={styles.row}>
        {next && (
          <Button size="small" kind="primary" onClick={() => choose(String(next.number))}>
            {nextBug}
          </Button>
        )}
        <LinkButton size="small" href={`/${locale}/course#challenges`}>
          {others}
        </LinkButton>
      </p>
    );
    const isOwn = loaded.bug === undefined;
    const options = [
      ...(viewer || isOwn ? [option(words.bugs.own)] : []),
      ...bugs.map(({ number }) => option(words.bugs.numbered(number), number)),
    ];
    return (
      <main id={mainId} tabIndex={-1} className={labStyles.page}>
        <BreakItWorkspace
          key={loaded.lab.id}
          lab={loaded.lab}
          parentId={parent.id}
          locale={locale}
          grader={props.grader}
          setup={props.setup}
          afterChallenge={nextSteps}
        >
          <Select
            label={words.bugs.label}
            options={options}
            value={String(loaded.bug ?? own)}
            onValueChange={choose}
          />
          <p className={styles.note}>
            {!isStaticSite() && (isOwn ? words.bugs.ownNote : words.bugs.practiceNote)}
          </p>
          {props.children}
        </BreakItWorkspace>
      </main>
    );
  }

  return (
    <Page narrow>
      <h1>{title}</h1>
      <p>{words.lead}</p>
      <p>{words.start.spoiler(parent.title)}</p>
      {!hasStarted && !isStaticSite() && <p>{words.start.recorded}</p>}
      {hasStarted && loaded === undefined && <p role="status">{words.start.loading}</p>}
      {loaded !== undefined && (
        <Notice tone={loaded === "failed" ? "warn" : "info"} role="alert">
          {loaded === "failed" ? words.start.failed : words.refusals[loaded]}
        </Notice>
      )}
      <p className={styles.row}>
        {!hasStarted && (
          <Button kind="primary" disabled={!isReaderKnown} onClick={() => agree(reader)}>
            {words.start.button}
          </Button>
        )}
        {loaded === "failed" && <Button onClick={retry}>{words.start.retry}</Button>}
        <LinkButton href={`/${locale}/labs/${parent.id}`}>{words.start.toLab}</LinkButton>
      </p>
    </Page>
  );
}
