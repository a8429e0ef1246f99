"use client";
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { CountedSite } from "@/lib/contract/coverage";
import type { Totals } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { Scrollable } from "../primitives/scrollable";
import type { TestInspector } from "./test-inspector";
import { useInspectorState } from "./use-inspector";
import styles from "./values.module.css";
import { ProcessFilter, VisitFinder } from "./visit-controls";
import { VisitList } from "./visit-list";

interface Props {
  readonly inspector: TestInspector;
  readonly site: CountedSite;
  /** The process whose visits are listed. Default: all. */
  readonly process: string | undefined;
  readonly onProcess: (process: string | undefined) => void;
  readonly footer: ReactNode;
  readonly words: ValueWords;
}

/** This many visits fit into a pane without scrolling. */
const fewVisits = 4;

/** Records a site's visits, and more of them whenever the student asks. */
export function SiteVisits(props: Props): ReactNode {
  const { inspector, site, process, onProcess, footer, words } = props;
  const { answer } = useInspectorState(inspector);
  const [starts, setStarts] = useState<readonly number[]>([]);
  /** The rank of the visit that gets the focus as soon as it is listed. */
  const [wanted, setWanted] = useState<{ readonly rank: number }>();
  const siteAnswer = answer?.watch.site === site.id ? answer : undefined;
  const processes = siteAnswer?.totals?.processes;
  const total = process === undefined ? site.visits : countVisits(processes, process);
  const { id } = site;
  const hasRun = site.visits !== 0;
  useEffect(() => {
    if (hasRun) inspector.watch({ site: id, process, total, starts });
  }, [inspector, hasRun, id, process, total, starts]);

  const processAnswer = siteAnswer?.watch.process === process ? siteAnswer : undefined;
  const visits = processAnswer?.observations.filter((each) => each.type === "visit") ?? [];
  const list = useRef<HTMLDivElement>(null);
  const isListed = (rank: number): boolean => visits.some((visit) => visit.rank === rank);
  const listedWanted = wanted && isListed(wanted.rank) ? wanted : undefined;
  const focused = useRef<typeof wanted>(undefined);

  useEffect(() => {
    if (!listedWanted || listedWanted === focused.current) return;
    focused.current = listedWanted;
    const visit = list.current?.querySelector<HTMLElement>(`[data-rank="${listedWanted.rank}"]`);
    visit?.focus({ preventScroll: true });
    list.current?.scrollTo({ top: visit?.offsetTop });
  }, [listedWanted]);

  function showBatch(start: number, rank = start): void {
    if (!isListed(rank)) setStarts([...starts, start]);
    setWanted({ rank });
  }

  function filterByProcess(to: string | undefined): void {
    onProcess(to);
    setStarts([]);
    setWanted(undefined);
    list.current?.scrollTo({ top: 0 });
  }

  /** A visit's number is its rank among those of all processes. */
  function goToNumber(number: number): void {
    if (process === undefined) return showBatch(number);
    onProcess(undefined);
    setStarts([number]);
    setWanted({ rank: number });
  }

  function describeCount(): string {
    if (site.visits === undefined) return processAnswer?.report ? words.killed : words.recording;
    if (site.visits === 0) return words.neverRan;
    if (process !== undefined && total !== undefined) return words.ofAll(total, site.visits);
    return site.kind === "condition" ? words.checked(site.visits) : words.ran(site.visits);
  }

  const isWaiting = processAnswer?.watch.starts?.length !== starts.length;

  return (
    <>
      <div className={styles.count}>
        <p role="status">{describeCount()}</p>
        {hasRun && (
          <ProcessFilter
            processes={processes}
            process={process}
            words={words}
            onChange={filterByProcess}
          />
        )}
        {site.visits !== undefined && site.visits > fewVisits && (
          <VisitFinder
            max={site.visits}
            onFind={goToNumber}
            onLast={() => total && showBatch(total)}
            words={words}
          />
        )}
      </div>
      <div className={styles.listFrame}>
        <Scrollable ref={list} label={words.visits} className={styles.list}>
          {visits.length > 0 && (
            <VisitList visits={visits} total={total} words={words} onShow={showBatch} />
          )}
          {footer}
        </Scrollable>
        {isWaiting && Boolean(site.visits) && <p className={styles.waiting}>{words.recording}</p>}
      </div>
    </>
  );
}

function countVisits(
  processes: Totals["processes"] | undefined,
  process: string,
): number | undefined {
  return processes && (new Map(processes).get(process) ?? 0);
}
