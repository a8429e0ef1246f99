import * as z from "zod";
import { clientAddress, countHere, limits } from "@/lib/auth";
import { listDeletedAccounts } from "@/lib/auth/audit";
import { database } from "@/lib/db";
import { publicMutation } from "@/lib/site/json-route";

const schema = z.object({ ids: z.array(z.string().regex(/^[\w-]{1,100}$/)).max(900) });

/** Which of these accounts were deleted. A browser asks about those whose work it has. */
export const POST = publicMutation(schema, async ({ request, body }) => {
  countHere(limits.deletedAccounts, clientAddress(request.headers));
  return { ids: await listDeletedAccounts(database(), body.ids) };
});
