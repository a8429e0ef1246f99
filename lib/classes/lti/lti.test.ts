import { generateKeyPair } from "jose";
import { expect, it, onTestFinished } from "vitest";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { courseRole, LtiPlatform } from "@/tests/helpers/lti-platform";
import { actions } from "../actions";
import { listMembers } from "../members/members";
import { attempt, enroll, newClass } from "../testing";
import { accountFor } from "./accounts";
import { spec } from "./claims";
import { connectCourse, enterCourse, getConnection } from "./courses";
import { deepLinkResponse } from "./deep-link";
import { sendDueGrades } from "./grades";
import { toolKey } from "./keys";
import { beginLogin, verifyLaunch } from "./launch";
import { savePlatform } from "./platforms";
import { issueTicket } from "./tickets";

const origin = "https://learn.example";
const refused = (answer: Promise<unknown>, code: string) =>
  expect(answer).rejects.toMatchObject({ code });

async function setUp(db: Database) {
  const teacher = await newClass(db);
  const lms = await new LtiPlatform(origin, async () => ({
    keys: [(await toolKey(teacher)).publicJwk],
  })).start();
  onTestFinished(() => lms.close());
  lms.members.push(
    { user_id: "teacher", email: teacher.viewer.email, roles: courseRole("Instructor") },
    { user_id: "anonymous", roles: courseRole("Learner") },
  );
  await savePlatform(db, await person(db, "admin"), lms.registration);
  const login = (user: string, message?: string) =>
    beginLogin(db, lms.login(user, message), origin, "browser");
  const verify = async (form: URLSearchParams) => (await verifyLaunch(db, form, origin)).launch;
  const launch = async (user: string, message?: string) =>
    verify(await lms.authorize(await login(user, message)));
  async function connect() {
    const ticket =
      (await enterCourse(teacher, teacher.viewer, await launch("teacher"))).split("=")[1] ?? "";
    await connectCourse(teacher, teacher.viewer, { ticket, classId: teacher.classId });
  }
  return { teacher, lms, login, verify, launch, connect };
}

onEachDatabase("LTI 1.3", (databases) => {
  it("refuses launches that are replayed, expired, wrongly signed or meant for someone else", async () => {
    const db = await databases.fresh();
    const { lms, login, verify, launch } = await setUp(db);
    const form = async (claims = {}, key?: CryptoKey) =>
      lms.authorize(await login("teacher"), claims, key);
    const invalid = (sent: URLSearchParams, reason: RegExp) =>
      expect(verify(sent)).rejects.toMatchObject({
        code: "lti-refused",
        details: { reason: expect.stringMatching(reason) },
      });

    const good = await form();
    const twice = await Promise.allSettled([verify(good), verify(good)]);
    expect(twice.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    good.set("state", (await form()).get("state") ?? "");
    await invalid(good, /nonce/);
    await invalid(await form({ exp: 1_600_000_000 }), /"exp"/);
    await invalid(await form({}, (await generateKeyPair("RS256")).privateKey), /signature/);
    await invalid(await form({ aud: "another tool" }), /"aud"/);
    await invalid(await form({ iss: "another platform" }), /"iss"/);
    await invalid(await form({ [`${spec}/lti/claim/version`]: "1.1" }), /version/);
    const unsigned = await form();
    unsigned.set(
      "id_token",
      `${Buffer.from('{"alg":"none"}').toString("base64url")}.${unsigned.get("id_token")?.split(".")[1]}.`,
    );
    await invalid(unsigned, /"alg"/);
    await refused(
      verify(await form({ [`${spec}/lti/claim/deployment_id`]: "d2" })),
      "lti-unregistered",
    );
    const elsewhere = ["http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"];
    await refused(verify(await form({ [`${spec}/lti/claim/roles`]: elsewhere })), "lti-role");
    await refused(launch("anonymous", "deep-link"), "lti-role");
    const slow = await form();
    await db.ltiTicket.updateMany({ data: { expiresAt: new Date(0) } });
    await refused(verify(slow), "lti-expired");
  });

  it("links accounts safely, and turns a deep link into an assignment with a column", async () => {
    const db = await databases.fresh();
    const { teacher, lms, launch, connect } = await setUp(db);
    await refused(accountFor(db, await launch("teacher"), null), "lti-sign-in");
    await accountFor(db, await launch("teacher"), teacher.viewer);
    expect((await accountFor(db, await launch("teacher"), null)).id).toBe(teacher.viewer.id);
    const viewer = await accountFor(db, await launch("anonymous"), teacher.viewer);
    expect(viewer.id).not.toBe(teacher.viewer.id);
    await refused(enterCourse(teacher, viewer, await launch("anonymous")), "lti-not-connected");
    await connect();

    const ticket = await issueTicket(db, "pick", { launch: await launch("teacher", "deep-link") });
    const { returnUrl, jwt } = await deepLinkResponse(teacher, ticket, "stage:queue:one", origin);
    await fetch(returnUrl, { method: "POST", body: new URLSearchParams({ JWT: jwt }) });
    expect(await enterCourse(teacher, viewer, await launch("anonymous", "0"))).toBe("/labs/queue");
    await attempt({ db, viewer }, "2020-01-01", { "two.a": "" });
    await actions["lms-grades"](teacher, {});
    expect(lms.columns).toMatchObject([
      { resourceId: "stage:queue:one", scores: { anonymous: 5 } },
    ]);
  });

  it("imports every page of the roster, and sends each score until the LMS has it", async () => {
    const { teacher, lms, connect, launch } = await setUp(await databases.fresh());
    const [dropout, late] = [await enroll(teacher), await enroll(teacher)];
    lms.members.push(
      { user_id: "inactive", roles: ["Learner"], status: "Inactive" },
      { user_id: "late", roles: ["Learner"], email: late.viewer.email },
      { user_id: "dropout", roles: ["Learner"], email: dropout.viewer.email },
    );
    await connect();
    await actions["lms-roster"](teacher, {});
    expect((await listMembers(teacher)).map((each) => each.ltiUserId).sort()).toEqual([
      "anonymous",
      "dropout",
      "late",
      "teacher",
    ]);
    const { id: assignmentId } = await actions.assign(teacher, {
      item: "lab:queue",
      due: "2020-01-01T00:00",
      latePenalty: 50,
    });
    await attempt(late, "2020-01-01");

    const start = Date.now();
    async function scoresAt(minute: number) {
      await sendDueGrades(teacher, start + minute * 60_000);
      return lms.columns[0]?.scores;
    }
    lms.down = true;
    await scoresAt(1);
    expect((await getConnection(teacher))?.error).toContain("503");
    lms.down = false;
    expect(await scoresAt(2)).toBeUndefined();
    expect(await scoresAt(3)).toEqual({ late: 5 });
    await scoresAt(4);
    expect(lms.scoreRequests).toBe(1);

    lms.members.pop();
    await attempt(dropout, "2020-01-01");
    await actions.extend(teacher, { ...late, assignmentId, due: "2020-01-05T00:00" });
    expect(await scoresAt(5)).toEqual({ late: 10 });
    expect((await getConnection(teacher))?.error).toContain(`${dropout.viewer.name}: HTTP 422`);

    await actions.assign(teacher, { item: "lab:other" });
    await Promise.allSettled([1, 2].map(() => actions["lms-grades"](teacher, {})));
    expect(lms.columns).toHaveLength(2);
    const otherAddress = { ...late.viewer, email: "private@example.org" };
    expect(await accountFor(teacher.db, await launch("late"), otherAddress)).toBe(otherAddress);
  });
});
