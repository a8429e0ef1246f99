import * as z from "zod";
import { publicMutation } from "@/lib/site/json-route";
import { findLinkOwner } from "@/lib/auth/password-reset";
import { database } from "@/lib/db";

/** Names the account of a reset link. The token comes in the body, which no proxy logs. */
export const POST = publicMutation(z.object({ token: z.string().max(1000) }), async ({ body }) => {
  const { email } = await findLinkOwner(database(), body.token);
  return { email };
});
