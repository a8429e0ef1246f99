import { createRoot } from "react-dom/client";
import "@/lib/ui/tokens.css";
import "@/lib/ui/base.css";
import { lensOf } from "@/labs/views";
import type { Locale } from "@/lib/i18n/locales";
import type { TestReport } from "@/lib/contract/report";
import { RunSummary } from "@/lib/ui/trace-viewer/run-summary";
import { TraceViewer } from "@/lib/ui/trace-viewer/trace-viewer";

/** What one picture of the gallery shows: a wrong solution, and the test that caught it. */
export interface GalleryEntry {
  readonly lab: string;
  readonly mistake: string;
  readonly title: string;
  readonly report: TestReport;
  readonly locale: Locale;
}

/** The room for a failure in the results of a laptop's window, in pixels. */
const resultsWidth = 418;

const place = document.getElementById("place");
if (place === null) throw new Error("The page has no place for the exhibit.");
const root = createRoot(place);

/** Shows one entry of the gallery. Resolves once its trace is painted. */
async function show(json: string): Promise<void> {
  const { lab, mistake, title, report, locale } = JSON.parse(json) as GalleryEntry;
  const lens = await lensOf(lab);
  const { failure, trace, traceFocus, schedule } = report;
  root.render(
    <article key={report.id + mistake} style={{ display: "grid", gap: 8, fontSize: 14 }}>
      <strong>{mistake}</strong>
      <span>{`✗ ${title}`}</span>
      <span>
        {[failure?.message?.[locale] ?? failure?.code, failure?.thrown].filter(Boolean).join(" · ")}
      </span>
      {failure?.expected !== undefined && (
        <code
          style={{ whiteSpace: "pre-wrap" }}
        >{`expected ${failure.expected}\nactual   ${failure.actual ?? ""}`}</code>
      )}
      {trace && (
        <div style={{ inlineSize: resultsWidth }}>
          <RunSummary run={report} trace={trace} locale={locale} lens={lens} isDrawn={false} />
        </div>
      )}
      {trace === undefined ? (
        <em>no trace</em>
      ) : (
        <TraceViewer
          trace={trace}
          focus={traceFocus}
          locale={locale}
          lens={lens}
          schedule={schedule}
        />
      )}
    </article>,
  );
  while (trace !== undefined && document.querySelector("[role=slider] canvas[width]") === null)
    await nextFrame();
  await nextFrame();
  await nextFrame();
}

function nextFrame(): Promise<number> {
  return new Promise((resolve) => requestAnimationFrame(resolve));
}

Object.assign(window, { show });
