import * as z from "zod";
import { terminalToken } from "@/lib/auth/terminal-token";
import { database } from "@/lib/db";
import { change } from "@/app/server/json-route";

/** Creates a token for the students' command line. */
export const POST = change(z.object({}), async ({ viewer }) => ({
  token: await terminalToken(database(), viewer),
}));
