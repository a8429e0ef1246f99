import { Pause, Play, RotateCcw } from "lucide";
import { useMemo, type ReactNode } from "react";
import type { Snapshot } from "@/cluster/live/snapshot";
import type { Decision } from "@/cluster/session/demonstration/activity";
import { draw, type PictureName } from "@/cluster/session/demonstration/picture";
import { jsonIn, type Frame, type SceneScript } from "@/lib/contract/scene-script";
import type { Locale } from "@/lib/i18n/locales";
import { classNames } from "@/lib/ui/primitives/class-names";
import { IconButton } from "@/lib/ui/primitives/icon-button";
import { MovingPicture } from "@/lib/ui/scene/moving-picture";
import stage from "@/lib/ui/tour/stage.module.css";
import styles from "./decision-picture.module.css";
import { cropDrawing, pictureScripts } from "./picture-scripts";
import type { Playback } from "./use-playback";
import { demonstrationWords } from "./words";

/** Keeps one language of the data. Each status is a new copy, which must not restart a movement. */
function useLocalized<T>(data: unknown, locale: Locale): T {
  const json = JSON.stringify(data);
  return useMemo(() => jsonIn(json, locale) as T, [json, locale]);
}

interface Props {
  readonly name: PictureName;
  readonly decisions: readonly Decision[];
  readonly snapshot: Snapshot;
  readonly playback: Playback;
  readonly locale: Locale;
}

/** The cluster at one of the decisions, or at present. The lists say all that it shows. */
export function DecisionPicture({ name, decisions, snapshot, playback, locale }: Props): ReactNode {
  const words = demonstrationWords[locale].picture;
  const { shownId, isPlaying, show, play } = playback;
  const drawings = [
    ...decisions.map(({ id, drawing }) => ({ places: {}, ...drawing, say: String(id) })),
    { ...draw(name, snapshot), say: "" },
  ].map((drawing) => cropDrawing(name, drawing));
  const position = decisions.findIndex(({ id }) => id === shownId);
  const index = position < 0 ? decisions.length : position;

  const setting = useLocalized<SceneScript>(pictureScripts[name], locale);
  const frames = useLocalized<Frame[]>(drawings, locale);
  const frame = useLocalized<Frame>(drawings[index], locale);
  const previous = useLocalized<Frame>(drawings[Math.max(0, index - 1)], locale);
  const script = { ...setting, runs: [{ chosen: [], frames: frames.with(index, frame) }] };

  const control =
    shownId === undefined
      ? { icon: RotateCcw, label: words.replay, onClick: play }
      : isPlaying
        ? { icon: Pause, label: words.pause, onClick: () => show(shownId) }
        : { icon: Play, label: words.play, onClick: play };
  return (
    <figure className={classNames(stage.stage, styles.picture)} data-picture={name}>
      <figcaption>
        <span>{position < 0 ? words.now : words.atDecision(position + 1, decisions.length)}</span>
        {decisions.length > 0 && <IconButton {...control} />}
      </figcaption>
      <div className={classNames("notranslate", stage.canvas)} translate="no" aria-hidden>
        <MovingPicture script={script} frame={frame} previous={previous} />
      </div>
    </figure>
  );
}
