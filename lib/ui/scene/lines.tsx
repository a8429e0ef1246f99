import { useLayoutEffect, useRef } from "react";
import type { Frame, SceneScript, ScriptMessage } from "@/lib/contract/scene-script";
import { animateMessage } from "./animate";
import {
  getPointAlong,
  labelBox,
  lengthOf,
  lineBetween,
  type Box,
  type Line,
  type Point,
} from "./geometry";
import { boxOf, type Spots } from "./measure";
import { Mark } from "./picture";
import styles from "./picture.module.css";

export interface LinesProps {
  readonly script: SceneScript;
  readonly frame: Frame;
  readonly spots: Spots;
  /** Whether the frame's messages are on their way. */
  readonly traveling: boolean;
}

type Ends = Pick<ScriptMessage, "from" | "to">;

/** The links between a scene's places, and the messages of one frame. */
export function Lines({ script, frame, spots, traveling }: LinesProps) {
  const labels = useRef<HTMLDivElement>(null);
  const { send = [], cut = [] } = frame;
  const lineOf = ({ from, to }: Ends, shift = 0) =>
    lineBetween(spots.get(from)!.box, spots.get(to)!.box, shift);
  const messages = send.map((message) => {
    const answered = send.some(({ from, to }) => from === message.to && to === message.from);
    return { ...message, line: lineOf(message, answered ? 9 : 0) };
  });
  const isIn = (list: readonly Ends[], link: Ends) =>
    list.some(({ from, to }) => [from, to].every((end) => end === link.from || end === link.to));

  useLayoutEffect(() => {
    const picture = labels.current?.parentElement;
    if (!picture) return;

    const whole = { x: 0, y: 0, width: picture.offsetWidth, height: picture.offsetHeight };
    const places = script.places.map(({ id }) => spots.get(id)!.box);
    const contents = picture.querySelectorAll<HTMLElement>(
      `[data-text], [data-items] > *, .${styles.meter}:not([data-room])`,
    );
    const obstacles: Box[] = [
      ...[...contents].map((content) => boxOf(content, picture)),
      ...messages.map(({ line, lost }) => around(lost ? getPointAlong(line, 0.5) : line.end)),
      // A label would hide most of a short arrow, or of a lost message's half line.
      ...messages.flatMap(({ line, lost }) => (lost ? around(getPointAlong(line, 0.25)) : [])),
      ...messages.flatMap(({ line }) =>
        lengthOf(line) < 70 ? around(getPointAlong(line, 0.5)) : [],
      ),
    ];

    messages.forEach(({ line, lost = false }, index) => {
      const label = labels.current?.children[index] as HTMLElement;
      const size = { width: label.offsetWidth, height: label.offsetHeight };
      const box = labelBox(line, size, obstacles, places, whole);
      obstacles.push(box);
      label.style.left = `${box.x}px`;
      label.style.top = `${box.y}px`;
      if (traveling && label.getAnimations().length === 0) animateMessage(label, line, box, lost);
    });
  });

  return (
    <>
      <svg className={styles.lines} aria-hidden>
        {script.links
          .filter((link) => !isIn([...send, ...cut], link))
          .map((link, index) => (
            <g key={index} className={styles.line}>
              <Stroke line={lineOf(link)} end={link.arrow ? "arrow" : "plain"} />
            </g>
          ))}
        {cut
          .filter((link) => !isIn(send, link))
          .map((link, index) => (
            <g key={index} className={styles.line} data-tone="fail">
              <Stroke line={lineOf(link)} end="plain" />
              <Cross at={getPointAlong(lineOf(link), 0.5)} />
            </g>
          ))}
        {messages.map(({ line, lost, tone }, index) => (
          <g key={index} className={styles.sent} data-tone={lost ? "fail" : tone}>
            <Stroke
              line={lost ? { ...line, end: getPointAlong(line, 0.5) } : line}
              end={lost ? "cross" : "arrow"}
            />
          </g>
        ))}
      </svg>
      <div ref={labels} style={{ display: "contents" }}>
        {send.map(({ label, tone, lost }, index) => (
          <div
            key={index}
            className={styles.message}
            data-message
            data-tone={lost ? "faded" : tone}
          >
            <Mark tone={lost ? "fail" : tone} />
            {label}
          </div>
        ))}
      </div>
    </>
  );
}

function around({ x, y }: Point): Box {
  return { x: x - 7, y: y - 7, width: 14, height: 14 };
}

function Stroke({ line, end: kind }: { line: Line; end: "plain" | "arrow" | "cross" }) {
  const { start, end } = line;
  const degrees = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  return (
    <>
      <path d={`M${start.x} ${start.y}L${end.x} ${end.y}`} />
      {kind === "cross" && <Cross at={end} />}
      {kind === "arrow" && (
        <path d="M-6 -4L0 0L-6 4" transform={`translate(${end.x} ${end.y}) rotate(${degrees})`} />
      )}
    </>
  );
}

function Cross({ at }: { at: Point }) {
  return <path d={`M${at.x - 5} ${at.y - 5}l10 10m0 -10l-10 10`} strokeWidth={2} />;
}
