import * as z from "zod";
import { classScope } from "@/lib/site/classes";
import { mutation } from "@/lib/site/json-route";
import { wakeQueue } from "@/lib/site/startup";
import { actions, isAction } from "@/lib/classes/actions";
import { Problem } from "@/lib/i18n/problem";

/** Room for a 2 MB roster in base64. */
const maxBytes = 2_800_000;

const uploads = ["preview-roster", "import-roster", "preview-marks", "import-marks"];

export const POST = mutation(
  z.unknown(),
  async ({ viewer, body, param }) => {
    const name = param("action");
    if (!isAction(name)) throw new Problem("not-found");
    const result = await actions[name](await classScope(viewer, param("id")), body);
    if (name === "regrade" || name === "verify-again") await wakeQueue();
    return result;
  },
  maxBytes,
  (param) => (uploads.includes(param("action")) ? new Problem("roster-too-large") : undefined),
);
