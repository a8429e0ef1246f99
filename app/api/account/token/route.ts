import * as z from "zod";
import { terminalToken } from "@/lib/auth/terminal-token";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Creates a token for the students' command line. */
export const POST = mutation(z.object({}), async ({ viewer }) => ({
  token: await terminalToken(database(), viewer),
}));
