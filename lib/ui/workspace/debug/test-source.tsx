"use client";
import { useTranslations } from "next-intl";
import { type ReactNode, useCallback, useState } from "react";
import { declarationOf, testLines } from "@/lib/contract/test-sources";
import { Button } from "@/lib/ui/primitives/button";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useWorkspace } from "../context";
import { useDebugTools } from "./context";
import styles from "./debug.module.css";
import { useLoaded } from "./use-loaded";

function centerInView(line: HTMLElement | null): void {
  line?.scrollIntoView({ block: "center" });
}

/** A visible test's source, at the line where it failed. The test runs once more to find that line. */
export function TestSource({ test }: { readonly test: string }): ReactNode {
  const t = useTranslations("workspace.debug");
  const { debugging } = useWorkspace().services;
  const { files, seed } = useDebugTools().shown ?? {};
  const [chosen, choose] = useState(0);
  const found = useLoaded(
    useCallback(async () => {
      const [sources, stack] = await Promise.all([
        debugging.testSources(),
        files && seed !== undefined ? debugging.locate(files, test, seed) : [],
      ]);
      const calls = testLines(sources, stack).map((at, index) => ({
        ...at,
        role: index === 0 ? ("failedAt" as const) : ("calledFrom" as const),
      }));
      const start = declarationOf(sources, test);
      const places = [...calls, ...(start ? [{ ...start, role: "startsAt" as const }] : [])];
      return { sources, places, isLocated: calls.length > 0 };
    }, [debugging, files, seed, test]),
  );
  if (found === undefined) return <p role="status">{t("loadingTest")}</p>;
  if (found === "failed") return <p role="alert">{t("loadFailed")}</p>;
  const { sources, places, isLocated } = found;
  const at = places[chosen];
  const file = sources.files.find(({ path }) => path === (at?.path ?? "tests.ts"));
  return (
    <div className={styles.source}>
      {!isLocated && <p>{t("lineUnknown")}</p>}
      <div className={styles.actions}>
        {places.map(({ path, line, role }, index) => (
          <Button
            key={index}
            size="small"
            kind={index === chosen ? "primary" : "quiet"}
            aria-pressed={index === chosen}
            onClick={() => choose(index)}
          >
            {t(role, { place: `${path}:${line}` })}
          </Button>
        ))}
      </div>
      <Scrollable label={file?.path ?? ""} className={styles.code} translate="no">
        <ol key={file?.path}>
          {file?.text.split("\n").map((text, index) => (
            <li
              key={index}
              {...(index + 1 === at?.line && { "aria-current": "location", ref: centerInView })}
            >
              {text}
            </li>
          ))}
        </ol>
      </Scrollable>
    </div>
  );
}
