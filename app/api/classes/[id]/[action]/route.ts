import * as z from "zod";
import { classScope } from "@/app/server/classes";
import { change } from "@/app/server/json-route";
import { wakeQueue } from "@/app/server/startup";
import { actions, isAction } from "@/lib/classes/actions";
import { Problem } from "@/lib/i18n/problem";

/** Room for a 2 MB roster in base64. */
const maxBytes = 2_800_000;

export const POST = change(
  z.unknown(),
  async ({ viewer, body, param }) => {
    const name = param("action");
    if (!isAction(name)) throw new Problem("not-found");
    const result = await actions[name](await classScope(viewer, param("id")), body);
    if (name === "regrade") await wakeQueue();
    return result;
  },
  maxBytes,
);
