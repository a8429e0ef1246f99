"use client";
import * as z from "zod";
import { createStored } from "./stored";
import { useMediaQuery } from "./use-media-query";

/** A touch screen of a phone's size, held either way. Monaco does not support phones. */
const phone = "(pointer: coarse) and (max-width: 559px), (pointer: coarse) and (max-height: 499px)";

const schema = z.object({
  editor: z.enum(["monaco", "plain"]).catch("monaco"),
  /** Whether Tab moves the focus. By default it does in the plain editor, and indents in Monaco. */
  tabLeaves: z
    .object({ monaco: z.boolean(), plain: z.boolean() })
    .catch({ monaco: false, plain: true }),
  fontSize: z.number().int().min(11).max(24).catch(13),
  wrap: z.boolean().catch(true),
});

export type EditorPreferences = z.infer<typeof schema>;

export const fontSizes = [12, 13, 14, 16, 18, 20, 24] as const;

/** The plain editor's smallest font, in px. An iPhone zooms into a field with a smaller one. */
export function useMinPlainFontSize(): number {
  return useMediaQuery(phone) ? 16 : 0;
}

export const editorPreferences = createStored<EditorPreferences>(
  "reconcile.editor",
  schema.parse({}),
  (stored) => schema.parse(stored),
  () => schema.parse({ editor: matchMedia(phone).matches ? "plain" : "monaco" }),
);
