import { createPublicKey } from "node:crypto";
import { generateKeyPair } from "jose";
import { expect, it } from "vitest";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import type { LmsUser } from "@/tests/helpers/lms/course";
import { actions } from "../actions";
import { listMembers } from "../actions/members";
import { listAssignments } from "../model/assignments";
import { attempt, enroll } from "../testing";
import { problemSetOf } from "../testing/problem-sets";
import { accountFor } from "./accounts";
import { spec } from "./claims";
import { ensureAssigned, enterCourse } from "./courses";
import { offersFor } from "./deep-link";
import { toolKey } from "./keys";
import { savePlatform } from "./platforms";
import { createRegistrationLink, register } from "./registration";
import { toolConfigurationClaim } from "./tool";
import { campus, origin, refused } from "@/tests/helpers/lms/campus";

onEachDatabase("LTI launches", (databases) => {
  it("refuses launches that are replayed, expired, wrongly signed or meant for someone else", async () => {
    const db = await databases.fresh();
    const { lms, admin, login, verify, launch } = await campus(db, "canvas");
    lms.course.members.push({ id: "student", role: "student" });
    const form = async (claims = {}, key?: CryptoKey) =>
      lms.authorize(await login("teacher"), claims, key);
    const invalid = (sent: URLSearchParams, reason: RegExp) =>
      refused(verify(sent), "lti-refused", reason);

    const good = await form();
    const twice = await Promise.allSettled([verify(good), verify(good)]);
    expect(twice.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    good.set("state", (await form()).get("state") ?? "");
    await invalid(good, /nonce/);
    await invalid(await form({ exp: Math.floor(Date.now() / 1000) - 6 * 60 }), /"exp"/);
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
    await refused(launch("stranger"), "lti-refused", /^login_required: Must have an active/);
    const elsewhere = ["http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"];
    await refused(verify(await form({ [`${spec}/lti/claim/roles`]: elsewhere })), "lti-role");
    await refused(launch("student", "deep-link"), "lti-role");

    const ids = Array.from({ length: 200 }, (_, n) => `${n}:${"f".repeat(40)}`);
    const fromLast = async () =>
      verify(await form({ [`${spec}/lti/claim/deployment_id`]: ids.at(-1) }));
    await refused(fromLast(), "lti-unregistered");
    await savePlatform(db, admin, { ...lms.registration, deployments: ids.join(", ") });
    expect((await fromLast()).role).toBe("instructor");

    const slow = await form();
    await db.ltiTicket.updateMany({ data: { expiresAt: new Date(0) } });
    await refused(verify(slow), "lti-expired");
  });

  it("links an existing account only while its owner is signed in", async () => {
    const db = await databases.fresh();
    const { teacher, lms, launch, connect } = await campus(db, "moodle");
    const joined = await enroll(teacher);
    lms.sharesNames = true;
    lms.course.members.push(
      { id: "new", role: "student" },
      { id: "joined", role: "student", email: joined.viewer.email },
    );
    await refused(accountFor(db, await launch("teacher"), null), "lti-sign-in");
    await accountFor(db, await launch("teacher"), teacher.viewer);
    expect((await accountFor(db, await launch("teacher"), null)).id).toBe(teacher.viewer.id);
    const viewer = await accountFor(db, await launch("new"), teacher.viewer);
    expect(viewer.id).not.toBe(teacher.viewer.id);
    await refused(enterCourse(teacher, viewer, await launch("new")), "lti-not-connected");
    await connect();
    await actions["lms-roster"](teacher, {});
    const otherAddress = { ...joined.viewer, email: "private@example.org" };
    expect(await accountFor(db, await launch("joined"), otherAddress)).toBe(otherAddress);
  });

  it("gives a student a separate account if somebody else has taken their address", async () => {
    const db = await databases.fresh();
    const { teacher, lms, launch, connect, open } = await campus(db, "moodle");
    const other = await person(db);
    const { email } = other;
    await actions.invite(teacher, { name: "Ada", email, section: "A", role: "student" });
    lms.sharesNames = true;
    lms.course.members.push({ id: "ada", role: "student", email });
    await connect();

    await refused(open("ada"), "lti-sign-in");
    const ada = await accountFor(db, await launch("ada"), null, { isDisowned: true });
    expect(ada.id).not.toBe(other.id);
    expect((await open("ada")).entry).toMatchObject({ userId: ada.id, email, section: "A" });
  });

  it("assigns a link's lab so that copying the opened reference earns nothing", async () => {
    const { teacher } = await campus(await databases.fresh(), "moodle");
    await ensureAssigned(teacher, teacher.classId, teacher.catalog.items.get("lab:other")!);
    expect(await listAssignments(teacher)).toContainEqual(
      expect.objectContaining({ item: "lab:other", withholdReference: true, latePenalty: 100 }),
    );
  });

  it("links to a problem set, whose score goes into the link's column", async () => {
    const { teacher, lms, connect, open, pick, send } = await campus(
      await databases.fresh(),
      "moodle",
    );
    lms.course.members.push({ id: "ada", role: "student" });
    await connect();
    const { examId, assignmentId } = await problemSetOf(teacher);
    await pick([`problem-set:${examId}`]);
    const ada = await open("ada", "0");
    expect(ada.path).toBe(`/classes/${teacher.classId}/problem-sets/${examId}`);

    await actions.override(teacher, {
      assignmentId,
      memberId: ada.memberId,
      score: 10,
      reason: "Oral",
    });
    await send();
    expect(lms.course.columns).toMatchObject([{ label: "Week 1", scoreMaximum: 10 }]);
    await actions.unassign(teacher, { assignmentId });
    expect((await open("ada", "0")).path).toBe(`/classes/${teacher.classId}`);
  });

  it("fills in names that the LMS used to hide, and merges the entries that this split", async () => {
    const db = await databases.fresh();
    const { teacher, lms, connect, open } = await campus(db, "canvas");
    const students = ["Ada", "Bo", "Cy"].map((name, n): LmsUser => ({
      id: `${n}`,
      role: "student",
      name: `\u202e${name}`,
      email: `${name}@example.org`,
    }));
    lms.course.members.push(...students);
    for (const name of ["Ada", "Cy"]) {
      await actions.invite(teacher, {
        name: `${name} L.`,
        email: `${name}@example.org`,
        section: "A",
        role: "student",
      });
    }
    await connect();
    const ada = await open("0");
    const bo = await open("1");
    await actions["lms-roster"](teacher, {});
    expect(ada.viewer).toMatchObject({ name: "0", email: expect.stringMatching(/@lti.invalid$/) });
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
    const cy = await db.classMember.findFirstOrThrow({ where: { ltiUserId: "2" } });
    await actions.excuse(teacher, { assignmentId, memberId: cy.id, reason: "Ill" });

    lms.sharesNames = true;
    expect((await open("0")).viewer).toMatchObject({
      id: ada.viewer.id,
      name: "Ada",
      email: "ada@example.org",
    });
    await actions["lms-roster"](teacher, {});
    expect(await db.user.findUnique({ where: { id: bo.viewer.id } })).toMatchObject({
      name: "Bo",
      email: "bo@example.org",
    });
    const entries = await db.classMember.findMany({
      where: { role: "student" },
      include: { adjustments: true },
      orderBy: { name: "asc" },
    });
    expect(entries).toMatchObject([
      { name: "Ada L.", ltiUserId: "0", userId: ada.viewer.id, section: "A" },
      { name: "Bo", ltiUserId: "1", email: "bo@example.org" },
      { name: "Cy L.", ltiUserId: "2", adjustments: [{ reason: "Ill" }] },
    ]);
  });

  it("tells Moodle's non-editing teachers and switched roles from real changes of role", async () => {
    const { teacher, lms, lmsTeacher, connect, open, launch } = await campus(
      await databases.fresh(),
      "moodle",
    );
    const colleague: LmsUser = { id: "colleague", role: "teacher" };
    lms.course.members.push({ id: "tutor", role: "assistant" }, colleague, {
      id: "ada",
      role: "student",
    });
    await refused(
      enterCourse(teacher, await person(teacher.db), await launch("tutor")),
      "lti-not-connected",
    );
    await connect();
    await actions["lms-roster"](teacher, {});
    expect((await open("tutor")).entry.role).toBe("assistant");
    await actions["lms-roster"](teacher, {});
    expect((await listMembers(teacher)).find(({ ltiUserId }) => ltiUserId === "tutor")?.role).toBe(
      "assistant",
    );

    colleague.switched = true;
    expect((await open("colleague")).entry.role).toBe("instructor");
    colleague.role = "student";
    lms.down = true;
    expect((await open("colleague")).entry.role).toBe("instructor");
    expect((await open("tutor")).entry.role).toBe("assistant");
    lms.down = false;
    expect((await open("colleague")).entry.role).toBe("student");
    lmsTeacher.role = "student";
    expect((await open("teacher")).entry.role).toBe("instructor");

    await actions.leave(await open("ada"), {});
    expect((await open("ada")).entry.leftAt).toBeNull();
  });

  it("lets Canvas's designers and admins add links, and gives neither them nor Student View a roster entry", async () => {
    const { teacher, lms, connect, open, launch, pick } = await campus(
      await databases.fresh(),
      "canvas",
    );
    for (const role of ["assistant", "designer", "admin", "test-student", "observer"] as const)
      lms.course.members.push({ id: role, role });
    await connect();
    await pick(["lab:queue"], "designer");
    await pick(["lab:other"], "admin");
    await refused(pick(["lab:queue", "lab:other"]), "bad-request");
    await refused(launch("test-student", "deep-link"), "lti-role");
    await refused(launch("observer"), "lti-role");
    expect(await launch("test-student", "0")).toMatchObject({
      role: null,
      visitor: "test-student",
    });
    expect((await open("assistant")).entry.role).toBe("assistant");
    await actions["lms-roster"](teacher, {});
    expect((await listMembers(teacher)).map(({ ltiUserId }) => ltiUserId).sort()).toEqual([
      "assistant",
      "teacher",
    ]);
  });

  it("links to a combined assignment, and does not grade its stages again", async () => {
    const db = await databases.fresh();
    const { teacher, lms, launch, connect, open, pick, send } = await campus(db, "moodle");
    const item = "lab:queue:one,two";
    lms.course.members.push({ id: "ada", role: "student" });
    await actions.assign(teacher, { item, points: 20 });
    await connect();
    await send();
    const offers = await offersFor(teacher, await launch("teacher", "deep-link"));
    expect(offers.filter(({ covered }) => covered)).toMatchObject([
      { id: "lab:queue", points: 0 },
      { id: "stage:queue:one", points: 0 },
      { id: "stage:queue:two", points: 0 },
    ]);

    await pick([item]);
    await pick(["stage:queue:one"]);
    expect((await open("ada", "1")).path).toBe("/labs/queue");
    const ada = await open("ada", "0");
    const assignments = await listAssignments(teacher);
    expect(assignments).toMatchObject([{ item }]);
    expect(ada.path).toBe(`/labs/queue#assignment-${assignments[0]?.id}`);
    await attempt(ada, "2020-01-01");
    await send();
    expect(lms.course.columns.map(({ scores }) => scores)).toEqual([{}, { ada: 20 }]);
  });

  it.each(["moodle", "canvas"] as const)(
    "registers %s through a link that works once",
    async (product) => {
      const db = await databases.fresh();
      const { teacher, admin, lms, connect } = await campus(db, product);
      await db.ltiPlatform.deleteMany();
      const newLink = async () =>
        lms.openRegistration((await createRegistrationLink(db, admin, origin)).url).searchParams;
      const use = (params: URLSearchParams) => register(db, params, origin);

      lms.claimedIssuer = "https://another.example";
      await refused(use(await newLink()), "lti-registration-failed", /claims to be the issuer/);
      lms.claimedIssuer = undefined;
      const wrongToken = await newLink();
      wrongToken.set("registration_token", "wrong");
      await refused(use(wrongToken), "lti-registration-failed", /missing_registration_token/);
      const link = await newLink();
      await refused(
        use(new URLSearchParams({ ticket: link.get("ticket") ?? "" })),
        "lti-registration-misused",
      );
      expect(await use(link)).toMatchObject({ deployments: product === "moodle" ? "d1" : "*" });
      await refused(use(link), "lti-registration-expired");
      const ofFormerAdmin = await newLink();
      await db.user.update({ where: { id: admin.id }, data: { role: "instructor" } });
      await refused(use(ofFormerAdmin), "forbidden");

      expect(lms.registrations).toMatchObject([{ redirect_uris: [`${origin}/api/lti/launch`] }]);
      const canvas = "https://canvas.instructure.com/lti";
      const messages = {
        moodle: [{ type: "LtiDeepLinkingRequest" }],
        canvas: [
          { type: "LtiResourceLinkRequest", [`${canvas}/display_type`]: "new_window" },
          { [`${canvas}/launch_width`]: 800, [`${canvas}/launch_height`]: 600 },
        ],
      }[product];
      expect(lms.registrations).toMatchObject([{ [toolConfigurationClaim]: { messages } }]);
      await connect();
      await actions["lms-roster"](teacher, {});
      const { publicPem, publicJwk } = await toolKey(teacher);
      expect(publicJwk).toMatchObject(createPublicKey(publicPem).export({ format: "jwk" }));
    },
  );
});
