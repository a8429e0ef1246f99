import { cookies } from "next/headers";
import * as z from "zod";
import { linkCookie } from "@/lib/site/link-cookie";
import { mutation } from "@/lib/site/json-route";

/** For the next five minutes, a sign-in with another provider is linked to this account. */
export const POST = mutation(z.object({}), async ({ viewer }) => {
  (await cookies()).set(linkCookie, viewer.id, {
    httpOnly: true,
    sameSite: "lax",
    path: "/api/auth",
    maxAge: 300,
  });
});
