import { cookies, headers } from "next/headers";
import type { NextRequest } from "next/server";
import NextAuth, { type NextAuthOptions } from "next-auth";
import { endSessionOf, fitSessionExpiry, getViewer, knowThisDevice } from "@/lib/auth";
import { authOptions } from "@/lib/auth/next-auth";
import { database } from "@/lib/db";
import { checkedAuthRequest } from "@/lib/site/auth-request";
import { problemResponse } from "@/lib/site/json-route";
import { serverReady } from "@/lib/site/startup";
import { linkCookie } from "@/lib/site/link-cookie";

interface Context {
  readonly params: Promise<{ nextauth: string[] }>;
}

async function handle(request: NextRequest, context: Context): Promise<Response> {
  await serverReady();
  // next-auth would describe and renew any token that it can decrypt, even that of an ended session.
  if ((await context.params).nextauth[0] === "session" && !(await getViewer()))
    return Response.json({}, { headers: { "cache-control": "no-store" } });

  const endSession = async (): Promise<void> => endSessionOf(database(), await headers());
  const jar = await cookies();
  const cookie = (name: string): string | undefined => jar.get(name)?.value;
  const viewer = cookie(linkCookie) ? await getViewer() : null;
  const options: NextAuthOptions = {
    ...authOptions(viewer?.id === cookie(linkCookie) ? viewer : null, cookie),
    events: {
      signOut: endSession,
      signIn: async ({ user, account }) => {
        await endSession();
        if (account?.type === "credentials") await knowThisDevice(user.email ?? "");
      },
    },
  };
  const response = (await NextAuth(request, context, options)) as Response;
  await fitSessionExpiry(response.headers);
  return response;
}

export { handle as GET };

export function POST(request: NextRequest, context: Context): Promise<Response> {
  return checkedAuthRequest(request).then(
    (checked) => handle(checked, context),
    (error: unknown) => {
      const refusal = problemResponse(error, request);
      return new Response(refusal.body, refusal);
    },
  );
}
