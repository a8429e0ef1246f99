import * as z from "zod";
import { endSessions } from "@/lib/auth";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Signs the account out everywhere. */
export const DELETE = mutation(z.object({}), async ({ viewer }) => endSessions(database(), viewer));
