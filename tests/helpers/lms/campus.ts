/** Fixtures for the tests of LTI. */
import { expect, onTestFinished, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import type { Product } from "./column";
import type { LmsCourse, LmsUser } from "./course";
import { LtiPlatform } from "../lti-platform";
import { actions } from "@/lib/classes/actions";
import { newClass } from "@/lib/classes/testing";
import { accountFor } from "@/lib/classes/lti/accounts";
import { connectCourse, enterCourse } from "@/lib/classes/lti/courses";
import { deepLinkResponse } from "@/lib/classes/lti/deep-link";
import { toolKey } from "@/lib/classes/lti/keys";
import { beginLogin, verifyLaunch } from "@/lib/classes/lti/launch";
import { savePlatform } from "@/lib/classes/lti/platforms";
import { issueTicket } from "@/lib/classes/lti/tickets";

export const origin = "https://learn.example";

export const refused = (answer: Promise<unknown>, code: string, reason?: RegExp) =>
  expect(answer).rejects.toMatchObject({
    code,
    ...(reason && { details: { reason: expect.stringMatching(reason) } }),
  });

/** Generating an RSA key takes longer than most tests, so later databases get the first one's. */
let keyRow: { id: string; privateKey: string } | undefined;

/** A class, and a registered LMS in whose courses its instructor teaches. */
export async function campus(db: Database, product: Product) {
  const teacher = await newClass(db);
  if (keyRow) await db.ltiKey.upsert({ where: { id: keyRow.id }, create: keyRow, update: {} });
  await toolKey(teacher);
  keyRow ??= await db.ltiKey.findFirstOrThrow();
  const lms = await new LtiPlatform(product, origin, async () => ({
    keys: [(await toolKey(teacher)).publicJwk],
  })).start();
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => {
    vi.useRealTimers();
    lms.close();
  });
  const lmsTeacher: LmsUser = { id: "teacher", role: "teacher", email: teacher.viewer.email };
  for (const course of [lms.course, lms.secondCourse]) course.members.push(lmsTeacher);
  const admin = await person(db, "admin");
  await savePlatform(db, admin, lms.registration);

  const login = (...args: Parameters<LtiPlatform["login"]>) =>
    beginLogin(db, lms.login(...args), origin, "browser");
  const verify = async (form: URLSearchParams) => (await verifyLaunch(db, form, origin)).launch;
  const launch = async (...args: Parameters<LtiPlatform["login"]>) =>
    verify(await lms.authorize(await login(...args)));

  async function connect(course?: LmsCourse): Promise<void> {
    const path = await enterCourse(
      teacher,
      teacher.viewer,
      await launch("teacher", "course", course),
    );
    const ticket = path.split("=")[1] ?? "";
    await connectCourse(teacher, teacher.viewer, { ticket, classId: teacher.classId });
  }

  /** Opens a link as someone from the LMS. */
  async function open(...args: Parameters<LtiPlatform["login"]>) {
    const launched = await launch(...args);
    const viewer: Viewer =
      args[0] === "teacher"
        ? teacher.viewer
        : await accountFor(db, launched, null, { isNewToClass: true });
    const path = await enterCourse(teacher, viewer, launched);
    const entry = await db.classMember.findFirstOrThrow({
      where: { classId: teacher.classId, userId: viewer.id },
    });
    return { ...teacher, viewer, path, entry, memberId: entry.id };
  }

  async function pick(items: string[], user = "teacher"): Promise<void> {
    const ticket = await issueTicket(db, "pick", { launch: await launch(user, "deep-link") });
    const { returnUrl, jwt } = await deepLinkResponse(teacher, ticket, items, origin);
    const answer = await fetch(returnUrl, {
      method: "POST",
      body: new URLSearchParams({ JWT: jwt }),
    });
    expect(await answer.text()).toBe(`Links added: ${items.length}`);
  }

  /** A minute later, presses "Send scores now". */
  async function send(): Promise<void> {
    vi.advanceTimersByTime(60_000);
    await actions["lms-grades"](teacher, {});
  }

  return { teacher, admin, lms, lmsTeacher, login, verify, launch, connect, open, pick, send };
}
