import type { messages } from "@/lib/i18n/messages";

type Messages = (typeof messages)["en"];

/** The opening's words. They are handed over ready, because lesson pages do not load the message formatter. */
export type OpeningMessages = Messages["lesson"]["opening"] &
  Pick<Messages["grading"], "status" | "stop" | "failure" | "expected" | "actual"> & {
    readonly run: string;
    readonly cancel: string;
    readonly code: string;
    readonly stale: string;
    /** With `{passed}` and `{total}`. */
    readonly progress: string;
    /** With `{file}` and `{line}`. */
    readonly place: string;
  };
