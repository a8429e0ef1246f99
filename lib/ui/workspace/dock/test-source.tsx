"use client";
import { type ReactNode, useCallback, useState } from "react";
import { hasDebuggerStatement } from "@/lib/contract/debugging";
import type { TestReport } from "@/lib/contract/report";
import { declarationOf, testLines } from "@/lib/contract/test-sources";
import { fill } from "@/lib/i18n/fill";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { useWorkspace } from "../context";
import type { ShownRun } from "../debug/context";
import { useLayout } from "../use-layout";
import { useWords } from "../words";
import styles from "./dock.module.css";

interface Props {
  readonly result: TestReport;
  readonly run: ShownRun;
}

/** A visible test's source, at the line where it failed. The test runs once more to find that line. */
export function TestSource({ result, run: { files, seed, tools } }: Props): ReactNode {
  const t = useWords().debug;
  const { services } = useWorkspace();
  const debugging = tools ?? services.debugging;

  // With a `debugger` statement in the code, the extra run would pause again, so it is skipped.
  const wouldPause = hasDebuggerStatement(files);
  const { value: found, failure } = useLoaded(
    useCallback(async () => {
      const [{ SourceLines }, sources, stack] = await Promise.all([
        import("./source-lines"),
        debugging.testSources(),
        result.failure && !wouldPause ? debugging.locate(files, result.id, seed) : [],
      ]);
      const calls = testLines(sources, stack).map((at, index) => ({
        ...at,
        role: index === 0 ? ("failedAt" as const) : ("calledFrom" as const),
      }));
      const start = declarationOf(sources, result.id);
      const places = [...calls, ...(start ? [{ ...start, role: "startsAt" as const }] : [])];
      return { SourceLines, sources, places, isLocated: calls.length > 0 };
    }, [debugging, files, seed, result, wouldPause]),
  );

  // A change of layout resets the scroll position, so the lines are made again.
  const layout = useLayout();
  const [chosen, choose] = useState<object>();

  if (failure) return <PartFailure retry={failure.retry} />;
  if (found === undefined) {
    return (
      <p role="status" className={styles.note}>
        {t.loadingTest}
      </p>
    );
  }

  const { SourceLines, sources, places, isLocated } = found;
  const at = places.find((place) => place === chosen) ?? places[0];
  const file = sources.files.find(({ path }) => path === (at?.path ?? "tests.ts"));

  return (
    <div className={styles.source}>
      {result.failure && !isLocated && (
        <p className={styles.note}>{wouldPause ? t.lineWouldPause : t.lineUnknown}</p>
      )}
      <div className={styles.places}>
        {places.map((place, index) => (
          <button
            key={index}
            type="button"
            aria-pressed={place === at}
            onClick={() => choose(place)}
          >
            {fill(t[place.role], { place: `${place.path}:${place.line}` })}
          </button>
        ))}
      </div>
      {file && (
        <SourceLines key={layout} file={file} line={at?.line} isFailure={at?.role !== "startsAt"} />
      )}
    </div>
  );
}
