import * as z from "zod";
import { claimAdmin } from "@/lib/auth";
import { database } from "@/lib/db";
import { mutation } from "@/lib/site/json-route";

/** Makes the account the admin, with the one-time token of the first start. */
export const POST = mutation(
  z.object({ token: z.string().max(200) }),
  async ({ viewer, body }) => ({
    viewer: await claimAdmin(database(), viewer, body.token),
  }),
);
