import * as z from "zod";

/** The target of "Report a problem", in course.yaml or REPORT_URL. */
export const reportAddress = z
  .string()
  .regex(
    /^(https?:\/\/|mailto:)\S+$/,
    "must start with https://, http:// or mailto:, and have no spaces",
  );
