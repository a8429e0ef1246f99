"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { begin, change, mostLayers, ownLayer, sizesOf, type Deed } from "../figure";
import { lineOf, linesOf } from "../file-lines";
import { strings } from "./figure.words";
import { LayerPicture } from "./layer-picture";
import shared from "@/lib/ui/figure/figure.module.css";
import styles from "./figure.module.css";

/** The lesson's image: the reader changes a container's files, and the lab's reference solution makes layers of the changes. */
export default function Layers({ locale }: FigureProps) {
  const words = strings[locale];
  const [stack, setStack] = useState(begin);
  const own = ownLayer(stack);
  const sizes = sizesOf(stack);
  const canSave = own.length > 0 && stack.layers.length < mostLayers;
  const act = (deed: Deed) => setStack((before) => change(before, deed));

  return (
    <FigureLayout
      panel={
        <>
          <p className={styles.news} role="status">
            {words
              .news(stack.last, sizes)
              .split("`")
              .map((part, i) =>
                i % 2 ? (
                  <code translate="no" key={i}>
                    {part}
                  </code>
                ) : (
                  part
                ),
              )}
          </p>
          <div className={styles.foot}>
            <button
              type="button"
              className={shared.main}
              data-save
              aria-disabled={!canSave}
              onClick={() => canSave && act({ kind: "save" })}
            >
              {words.save}
            </button>
            <button
              type="button"
              className={shared.button}
              onClick={() => act({ kind: "restart" })}
            >
              {words.restart}
            </button>
            <button type="button" className={shared.button} onClick={() => setStack(begin)}>
              {words.reset}
            </button>
            <dl className={styles.sizes}>
              <div>
                <dt>{words.download}</dt>
                <dd>{sizes.download} MB</dd>
              </div>
              <div>
                <dt>{words.seen}</dt>
                <dd>{sizes.seen} MB</dd>
              </div>
            </dl>
          </div>
        </>
      }
    >
      <LayerPicture
        locale={locale}
        layers={[...stack.layers, own].map((layer) => layer.map(lineOf))}
        own
        tree={linesOf(stack.container)}
        actions={(path, kind) => (
          <span className={styles.actions}>
            {kind === "file" && (
              <button
                type="button"
                aria-label={words.write(path)}
                onClick={() => act({ kind: "write", path })}
              >
                {words.writeShort}
              </button>
            )}
            <button
              type="button"
              aria-label={words.delete(path)}
              onClick={({ currentTarget }) => {
                neighbourOf(currentTarget)?.focus();
                act({ kind: "delete", path });
              }}
            >
              {words.deleteShort}
            </button>
          </span>
        )}
      />
    </FigureLayout>
  );
}

/** The button that takes the focus when a path is gone, with all that is below it. */
function neighbourOf(button: HTMLElement): HTMLElement | null | undefined {
  const row = button.closest("li");
  return (
    row?.previousElementSibling?.querySelector<HTMLElement>("button:last-of-type") ??
    row?.closest("[data-split]")?.querySelector<HTMLElement>("[data-save]")
  );
}
