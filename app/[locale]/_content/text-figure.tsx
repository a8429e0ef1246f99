import type { ReactNode } from "react";
import room from "@/labs/figure-room.json";
import { views } from "@/labs/views";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { LazyFigure } from "./lazy-figure.client";

/** Heights of the running figures, as scripts/commands/figure-heights/main.ts measured them. */
const rooms: Readonly<Record<string, Readonly<Record<Locale, readonly number[]>>>> = room;

interface Props {
  readonly name: string;
  readonly caption: string;
  readonly locale: Locale;
  /** The figure in words. */
  readonly children: ReactNode;
}

/** An interactive figure, with its height reserved until it loads. */
export function TextFigure(props: Props) {
  const { figureText, figureLoading } = messages[props.locale].lesson.mdx;
  return (
    <LazyFigure
      {...props}
      room={rooms[props.name]?.[props.locale]}
      isWide={views[props.name]?.wide ?? false}
      strings={{ text: figureText, loading: figureLoading }}
    />
  );
}
