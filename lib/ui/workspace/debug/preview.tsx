"use client";
import { MonitorPlay } from "lucide";
import { type ReactNode, useCallback, useEffect, useState } from "react";
import { thrownBesideMessage } from "@/lib/contract/causes";
import type { LabPreview } from "@/lib/contract/lab";
import { stageName, touchedStages } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { thrownMessage } from "@/lib/i18n/lab-message";
import type { Trace } from "@/lib/sim";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { FailureMessage } from "@/lib/ui/primitives/failure-message";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { Select } from "@/lib/ui/primitives/select";
import { useWorkspace } from "../context";
import { StopNotice } from "../results/stop-notice";
import { useLocale, useWords } from "../words";
import styles from "./debug.module.css";

/** The button for a lab's preview, if it has one. A preview is not graded and not stored. */
export function Preview(): ReactNode {
  const t = useWords().trace;
  const { lab, say } = useWorkspace();
  if (!lab.preview) return null;
  const title = say(lab.preview.title);
  return (
    <Dialog
      full
      title={title}
      closeLabel={t.close}
      trigger={
        <Button size="small">
          <Icon of={MonitorPlay} /> {title}
        </Button>
      }
    >
      <Scenarios preview={lab.preview} />
    </Dialog>
  );
}

/** A scenario's first and last moments are often empty, so the viewer opens between them. */
function middleOf({ events }: Trace): number {
  return Math.floor(events.length / 2);
}

function Scenarios({ preview }: { readonly preview: LabPreview }): ReactNode {
  const t = useWords().debug;
  const locale = useLocale();
  const { lab, services, files, say } = useWorkspace();
  const [scenario, setScenario] = useState(preview.scenes[0]?.id ?? "");
  const [text] = useState(files.get);
  const [own] = useState(() => touchedStages(lab, text));

  useEffect(() => services.debugging.closePreview, [services]);

  const loaded = useLoaded(
    useCallback(
      async (signal: AbortSignal) => {
        const [report, { TraceViewer }, lens] = await Promise.all([
          services.debugging.preview(text, { scenario, own, signal }),
          import("@/lib/ui/trace-viewer/trace-viewer"),
          services.loadLens?.(),
        ]);
        return { report, TraceViewer, lens };
      },
      [services, text, own, scenario],
    ),
  );

  const stages = lab.groups
    .filter(({ id }) => own.has(id))
    .map(({ title }) => stageName(say(title)));
  const ready = loaded.value;
  const { stop, seed = 0, engine = "" } = ready?.report ?? {};
  const { trace, failure, logs } = ready?.report.tests.find(({ id }) => id === scenario) ?? {};
  const error = failure?.thrown
    ? thrownBesideMessage(failure)
    : logs?.find(({ level }) => level === "error")?.text;

  return (
    <div className={styles.preview}>
      <div className={styles.previewHead}>
        <Select
          label={t.scenario}
          value={scenario}
          onValueChange={setScenario}
          options={preview.scenes.map(({ id, title }) => ({ value: id, label: say(title) }))}
        />
        <p>
          {stages.length > 0
            ? fill(t.previewOwn, { stages: new Intl.ListFormat(locale).format(stages) })
            : t.previewNone}{" "}
          {t.previewHelp}
        </p>
      </div>
      {!ready && !loaded.failure && <p role="status">{t.loadingPreview}</p>}
      {loaded.failure && <PartFailure retry={loaded.failure.retry} />}
      {stop && <StopNotice stop={stop} seed={seed} engine={engine} hasFinishedStages={false} />}
      {(failure || error) && (
        <Notice tone="warn" title={t.previewError}>
          {failure?.message && (
            <p>
              <FailureMessage text={say(failure.message)} />
            </p>
          )}
          {error && <code translate="no">{thrownMessage(error, locale, lab.messages)}</code>}
        </Notice>
      )}
      {ready && trace && (
        <ready.TraceViewer
          trace={trace}
          locale={locale}
          lens={ready.lens}
          openAt={middleOf(trace)}
        />
      )}
    </div>
  );
}
