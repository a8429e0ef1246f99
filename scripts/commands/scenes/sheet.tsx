/** The contact sheet of one scene. This file runs in the browser. */
import type { CSSProperties } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { scriptIn } from "@/lib/contract/scene-script";
import type { Locale } from "@/lib/i18n/locales";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import { MovingPicture } from "@/lib/ui/scene/moving-picture";
import { SceneFrame } from "@/lib/ui/scene/scene";
import { SceneView } from "@/lib/ui/scene/scene-view";
import "@/lib/ui/tokens.css";
import "@/lib/ui/fonts.css";
import "@/lib/ui/base.css";

export interface Sheet {
  readonly name: string;
  /** The JSON of the scene's script, in both languages. */
  readonly json: string;
  /** The steps to draw, counted from 1. */
  readonly steps?: readonly number[];
}

/** The widths are those of a lesson's column on a laptop and on a phone of 390 pixels. */
const views = [
  { locale: "en", theme: "light", width: 612 },
  { locale: "zh", theme: "dark", width: 358 },
] as const;

function Step({ sheet, locale, run, step }: Record<"run" | "step", number> & StepProps) {
  const script = scriptIn(sheet.json, locale);
  const { chosen, frames } = script.runs[run]!;
  return (
    <SceneFrame caption={sheet.name}>
      <SceneView
        script={script}
        strings={lessonMessages[locale].mdx.scene}
        position={{ chosen, step, playing: false }}
      >
        <MovingPicture script={script} frame={frames[step]!} previous={undefined} />
      </SceneView>
    </SceneFrame>
  );
}

interface StepProps {
  readonly sheet: Sheet;
  readonly locale: Locale;
}

/** Draws the first and the last combination of options side by side, with a row for each step. */
function ContactSheet({ sheet }: { readonly sheet: Sheet }) {
  const { runs } = scriptIn(sheet.json, "en");
  const columns = [...new Set([0, runs.length - 1])].map((run) => {
    const count = runs[run]!.frames.length;
    const steps = new Set(sheet.steps ?? [2, Math.ceil((count + 2) / 2), count]);
    return { run, steps: [...steps].filter((step) => step <= count) };
  });
  return (
    <div id="sheet" style={{ display: "flex", width: "max-content" }}>
      {columns.flatMap(({ run, steps }) =>
        views.map(({ locale, theme, width }) => (
          <div
            key={`${run} ${locale}`}
            lang={locale}
            data-theme={theme}
            style={
              {
                width: width + 16,
                paddingInline: 8,
                background: "var(--surface-0)",
                color: "var(--ink-1)",
                "--space-6": "8px",
              } as CSSProperties
            }
          >
            {steps.map((step) => (
              <Step key={step} sheet={sheet} locale={locale} run={run} step={step - 1} />
            ))}
          </div>
        )),
      )}
    </div>
  );
}

const root = createRoot(document.body.appendChild(document.createElement("div")));
Object.assign(window, {
  drawSheet: (sheet: Sheet) =>
    flushSync(() => root.render(<ContactSheet key={sheet.name} sheet={sheet} />)),
});
