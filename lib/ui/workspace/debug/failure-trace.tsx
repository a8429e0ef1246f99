"use client";
import { type ReactNode, useState } from "react";
import type { TestReport } from "@/lib/contract/report";
import { RunPicture } from "@/lib/ui/trace-viewer/run-picture";
import { useWorkspace } from "../context";
import { useLocale, useWords } from "../words";
import { useDebugTools } from "./context";
import { useTracedFailure } from "./use-traced-failure";

interface Props {
  readonly title: string;
  readonly result: TestReport;
}

/** The small picture of a failed test's trace. The whole trace opens in the dock. */
export function FailureTrace({ title, result }: Props): ReactNode {
  const t = useWords().trace;
  const locale = useLocale();
  const { services } = useWorkspace();
  const { shown } = useDebugTools();
  const [isExplored, setExplored] = useState(false);
  const { traced, isAwaited, obstacle, sourceOf } = useTracedFailure(result, shown, isExplored);
  if (obstacle) return obstacle;
  return (
    <RunPicture
      test={title}
      loadLens={services.loadLens}
      result={traced}
      isAwaited={isAwaited}
      isOptional
      sources={{ want: () => setExplored(true), render: sourceOf }}
      locale={locale}
      words={{ title: t.title, loading: t.loading, enlarge: t.enlarge, close: t.close }}
    />
  );
}
