import { expect, it, vi } from "vitest";
import { signInHere, viewerOfRequest } from "@/lib/auth";
import { hashPassword } from "@/lib/auth/password";
import { issueTicket } from "@/lib/classes/lti/tickets";
import { enroll } from "@/lib/classes/testing";
import { processState } from "@/lib/config/process-state";
import { classSite } from "@/lib/site/classes";
import type { RunningServer } from "@/lib/site/startup";
import { onSqlite } from "@/tests/helpers/databases";
import { campus, origin } from "@/tests/helpers/lms/campus";
import { GET, POST } from "./route";

vi.mock(import("@/lib/auth"), async (original) => ({
  ...(await original()),
  signInHere: vi.fn(),
  viewerOfRequest: vi.fn(),
}));
vi.mock(import("@/lib/site/classes"), async (original) => ({
  ...(await original()),
  classSite: vi.fn(),
}));

const databases = onSqlite();
// Settings are read once, so set them before the first call.
vi.stubEnv("NEXTAUTH_URL", "https://learn.example");

const cookie = "reconcile-lti=the-browser";

async function post(fields: Record<string, string>) {
  const request = new Request(`${origin}/api/lti/enter`, {
    method: "POST",
    headers: { origin, cookie },
    body: new URLSearchParams(fields),
  });
  const response = await POST(request, { params: Promise.resolve({}) });
  return { status: response.status, html: await response.text() };
}

const ticketIn = (page: string, name = "whose") =>
  new RegExp(`name="${name}" value="([^"]+)"`).exec(page)?.[1] ?? "";

/** Fay opens a link for the first time, and somebody has joined the class with its code. */
async function openLink(isSignedIn: boolean, isOwnBrowser = true) {
  const db = await databases.fresh();
  const { teacher, lms, connect, launch } = await campus(db, "moodle");
  lms.course.members.push({ id: "fay", role: "student" });
  await connect();
  const enrolled = await enroll(teacher);
  const viewer = { ...enrolled.viewer, hasPassword: true };
  const passwordHash = await hashPassword("the owner's");
  await db.user.update({ where: { id: viewer.id }, data: { passwordHash } });
  processState.database = db;
  processState.server = Promise.resolve({} as RunningServer);
  vi.mocked(classSite).mockResolvedValue(teacher);
  vi.mocked(viewerOfRequest).mockResolvedValue(isSignedIn ? viewer : null);

  const launched = await launch("fay");
  const fields: Record<string, string> = isOwnBrowser
    ? { own: await issueTicket(db, "enter-own", { launch: launched }) }
    : { ticket: await issueTicket(db, "enter", { launch: launched, browser: "another" }) };
  return { db, viewer, ...(await post(fields)) };
}

const pageAfterSignIn = (html: string) =>
  new URL(
    /href="([^"]+)"/.exec(html)![1]!.replaceAll(/&(amp|#38);/g, "&"),
    origin,
  ).searchParams.get("next");

it("continues the launch after a sign-in", async () => {
  const { viewer, html } = await openLink(false);
  vi.mocked(viewerOfRequest).mockResolvedValue(viewer);

  const headers = { cookie, "sec-fetch-dest": "document" };
  const request = new Request(`${origin}${pageAfterSignIn(html)}`, { headers });
  const response = await GET(request, { params: Promise.resolve({}) });
  expect(await response.text()).toContain(`Is ${viewer.email} your account?`);
});

it("does not lead a sign-in to a launch that another browser has started", async () => {
  expect(pageAfterSignIn((await openLink(false, false)).html)).toBeNull();
});

it("admits a student who says that they have not joined with the code", async () => {
  const { db, html } = await openLink(false);
  expect(html).toContain("Have you already joined this class?");
  expect((await post({ new: ticketIn(html, "new") })).status).toBe(303);
  expect(await db.classMember.count({ where: { ltiUserId: "fay" } })).toBe(1);
});

it.each([true, false])("uses the signed-in account if the student owns it: %s", async (isMine) => {
  const { db, viewer, html } = await openLink(true);
  expect(html).toContain(`Is ${viewer.email} your account?`);
  const again = await post({ whose: ticketIn(html), mine: "yes", password: "a classmate's guess" });
  expect(again.html).toContain("Incorrect password.");
  const answer = isMine && { mine: "yes", password: "the owner's" };
  const reply = await post({ whose: ticketIn(again.html), ...answer });
  // Their own account may be another of the unmatched ones.
  const last = isMine ? reply : await post({ new: ticketIn(reply.html, "new") });
  expect(last.status).toBe(303);

  const entered = vi.mocked(signInHere).mock.lastCall?.[1];
  expect(entered?.id === viewer.id).toBe(isMine);
  const entry = await db.classMember.findFirstOrThrow({ where: { ltiUserId: "fay" } });
  expect(entry.userId).toBe(entered?.id);
});
