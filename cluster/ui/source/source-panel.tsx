import { Suspense, useId, useState } from "react";
import { lazyPart } from "@/lib/ui/loading/lazy-part";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { createFileStore } from "@/lib/ui/workspace/file-store";
import { swappableParts } from "../../live/swappable-parts";
import { changedFrom } from "../store/kept-files";
import type { PanelProps } from "../store/store";
import type { OpenPart } from "./part-editor";
import type { SourceServices } from "./services";
import styles from "./source.module.css";
import { sourceWords } from "./words";

const PartEditor = lazyPart(async () => (await import("./part-editor")).PartEditor);

type Opened = OpenPart | { readonly refusal: string } | "failed" | undefined;

/** The source of the cluster's parts, for a mission with a bug. Key it by the state's `visit`: edits outlast "Start over". */
export function SourcePanel({
  source,
  ...panel
}: PanelProps & { readonly source: SourceServices }) {
  const { store, state, locale } = panel;
  const words = sourceWords[locale];
  const titleId = useId();
  const [lab, setLab] = useState("");
  const [parts, setParts] = useState<Readonly<Record<string, Opened>>>({});
  const part = parts[lab];

  async function open(chosen: string): Promise<void> {
    setLab(chosen);
    const known = parts[chosen];
    if (typeof known === "object" && "files" in known) return;
    const set = (opened: Opened) => setParts((all) => ({ ...all, [chosen]: opened }));
    set(undefined);
    const loaded = await source
      .load(chosen, state.variant?.bugs ?? [])
      .catch(() => "failed" as const);
    if (loaded === "failed" || "refusal" in loaded) return set(loaded);
    const readonly = new Set(Object.keys(loaded.given));
    // An attempt that is resumed may already have edits.
    const edited = state.notes.drafts[chosen] ?? store.deployedFiles(chosen);
    const files = createFileStore({ ...loaded.editable, ...edited, ...loaded.given }, readonly);
    files.subscribe(() => {
      if (source.scope) return;
      const draft = changedFrom({ ...loaded.editable, ...loaded.given }, files.get());
      store.note({ drafts: { ...store.state().notes.drafts, [chosen]: draft } });
    });
    set({ lab: chosen, original: loaded.editable, files, readonly });
  }

  return (
    <section className={styles.panel} aria-labelledby={titleId}>
      <div className={styles.row}>
        <h2 id={titleId}>{words.title}</h2>
        <select
          className={styles.select}
          aria-label={words.part}
          value={lab}
          onChange={({ target }) => void open(target.value)}
        >
          <option value="" disabled>
            {words.choose}
          </option>
          {[...new Set(swappableParts.map(({ box }) => box))].map((box) => (
            <optgroup key={box} label={words.boxes[box] ?? box}>
              {swappableParts
                .filter((one) => one.box === box)
                .map((one) => (
                  <option key={one.lab} value={one.lab}>
                    {one.name[locale]}
                  </option>
                ))}
            </optgroup>
          ))}
        </select>
      </div>
      <p className={styles.note}>
        {inlineMarkup(words.intro)} {words.spoiler}
      </p>
      {lab === "" ? null : part === undefined ? (
        <p role="status">{words.loading}</p>
      ) : part === "failed" ? (
        <Notice tone="fail" role="alert" title={words.unavailable}>
          <Button size="small" onClick={() => void open(lab)}>
            {words.retry}
          </Button>
        </Notice>
      ) : "refusal" in part ? (
        <Notice tone="warn" role="alert" title={part.refusal} />
      ) : (
        <Suspense fallback={<p role="status">{words.loading}</p>}>
          <PartEditor key={lab} part={part} source={source} {...panel} />
        </Suspense>
      )}
    </section>
  );
}
