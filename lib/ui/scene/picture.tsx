import { Fragment, type CSSProperties, type ReactNode, type Ref } from "react";
import type {
  Frame,
  Grid,
  SceneScript,
  ScriptItem,
  ScriptPlace,
  ScriptState,
  Tone,
} from "@/lib/contract/scene-script";
import styles from "./picture.module.css";

export interface PictureProps {
  readonly script: SceneScript;
  readonly frame: Frame;
  readonly ref?: Ref<HTMLDivElement>;
  /** The lines and messages, which only a browser can position. */
  readonly children?: ReactNode;
}

/** One frame of a scene. Every place has room for its fullest state, so the picture's size is the same in all frames. */
export function Picture({ script, frame, ref, children }: PictureProps) {
  const frames = script.runs.flatMap((run) => run.frames);
  const style = { ...gridStyle("wide", script.layout), ...gridStyle("phone", script.phone) };
  return (
    <div
      ref={ref}
      className={styles.picture}
      style={style}
      data-lines={frames.some(({ send }) => send?.length) ? "messages" : script.links.length > 0}
    >
      {script.places.map((place) => (
        <Place
          key={place.id}
          place={place}
          state={frame.places[place.id] ?? { items: [] }}
          all={frames.flatMap(({ places }) => places[place.id] ?? [])}
        />
      ))}
      {children}
    </div>
  );
}

function gridStyle(name: string, grid: Grid): CSSProperties {
  const area = (id: string) => (id === "." ? id : `p-${id}`);
  return {
    [`--${name}-areas`]: grid.map((row) => `"${row.map(area).join(" ")}"`).join(" "),
    [`--${name}-columns`]: grid[0]?.length,
  };
}

interface PlaceProps {
  readonly place: ScriptPlace;
  readonly state: ScriptState;
  /** Its states in all frames. */
  readonly all: readonly ScriptState[];
}

function Place({ place, state, all }: PlaceProps) {
  const note = longest(all, (each) => textWidth(each.note ?? ""))?.note;
  const fullest = new Set([
    longest(all, ({ items }) => items.length),
    longest(all, ({ items }) => items.reduce((sum, item) => sum + itemWidth(item) + 3, 0)),
  ]);

  const everyItem = all.flatMap(({ items }) => items);
  const slots = Math.max(place.slots ?? 1, ...all.map(({ items }) => items.length));
  const most = Math.max(0, ...everyItem.map(({ value = 0 }) => value));

  const style = {
    gridArea: `p-${place.id}`,
    "--slots": slots,
    "--item-width": `${Math.max(1, ...everyItem.map(itemWidth))}ch`,
  };
  const items = (shown: readonly ScriptItem[]) =>
    shown.map((item) => <Item key={item.id} item={item} most={place.kind === "chart" && most} />);

  return (
    <div
      className={styles.place}
      style={style}
      data-place={place.id}
      data-kind={place.kind}
      data-tone={state.tone}
    >
      <div className={styles.name}>
        <span data-text>
          <Mark tone={state.tone} />
          {place.label}
        </span>
      </div>
      {note && (
        <div className={styles.note}>
          <div>{state.note && <span data-text>{state.note}</span>}</div>
          <div data-room>{note}</div>
        </div>
      )}
      {all.some(({ meter }) => meter !== undefined) && (
        <div className={styles.meter} data-room={state.meter === undefined || undefined}>
          <div style={{ inlineSize: `${(state.meter ?? 0) * 100}%` }} />
        </div>
      )}
      {(everyItem.length > 0 || place.kind === "queue") && (
        <div className={styles.contents}>
          {place.kind === "queue" ? (
            <div className={styles.slots} aria-hidden>
              {Array.from({ length: slots }, (_, slot) => (
                <span key={slot} />
              ))}
            </div>
          ) : (
            [...fullest].map((each, index) => (
              <div key={index} className={styles.items} data-room>
                {items(each?.items ?? [])}
              </div>
            ))
          )}
          <div className={styles.items} data-items>
            {items(state.items)}
          </div>
        </div>
      )}
    </div>
  );
}

/** `most` is the value of a full bar, or false if the item is not in a chart. */
function Item({ item, most }: { readonly item: ScriptItem; readonly most: number | false }) {
  return (
    <div className={styles.item} data-item={item.id} data-tone={item.tone}>
      <span>
        <Mark tone={item.tone} />
        {withBreaks(item.label)}
      </span>
      {most !== false && (
        <span className={styles.bar}>
          <span style={{ inlineSize: `${((item.value ?? 0) / (most || 1)) * 100}%` }} />
        </span>
      )}
    </div>
  );
}

/** Lets a name that does not fit break before a dot or a slash, instead of inside a word. */
function withBreaks(label: string): ReactNode {
  return label.split(/(?=[./][a-z])/).map((part, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ));
}

const marks: Partial<Record<Tone, string>> = { ok: "✓", warn: "!", fail: "✕" };

/** Repeats a tone's meaning for readers who cannot tell its color. */
export function Mark({ tone }: { readonly tone: Tone | undefined }) {
  const mark = tone && marks[tone];
  return mark ? <span className={styles.mark}>{mark}</span> : null;
}

/** The width of a text in Latin letters. A Chinese character is as wide as two. */
export function textWidth(text: string): number {
  return text.length + (text.match(/[\u2e80-\uffef]/g)?.length ?? 0);
}

function itemWidth({ label, tone }: ScriptItem): number {
  return textWidth(label) + (tone && marks[tone] ? 2 : 0);
}

function longest<T>(all: readonly T[], size: (each: T) => number): T | undefined {
  return all.toSorted((a, b) => size(b) - size(a))[0];
}
