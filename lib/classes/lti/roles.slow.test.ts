import { expect, it } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { campus, refused } from "@/tests/helpers/lms/campus";
import type { LmsUser } from "@/tests/helpers/lms/course";
import { accountFor } from "./accounts";
import { enterCourse } from "./courses";

onOneDatabase("Moodle's teachers", (databases) => {
  it("are assistants without its roster, until they connect the course or add content", async () => {
    const { lms, connect, open, pick } = await campus(await databases.fresh(), "moodle");
    lms.sharesRoster = false;
    lms.course.members.push({ id: "tutor", role: "assistant" }, { id: "peer", role: "teacher" });
    await connect();
    expect((await open("teacher")).entry.role).toBe("instructor");
    expect((await open("tutor")).entry.role).toBe("assistant");
    expect((await open("peer")).entry.role).toBe("assistant");
    await refused(pick(["lesson:intro"], "tutor"), "lti-role");
    await pick(["lesson:intro"], "peer");
    expect((await open("peer")).entry.role).toBe("instructor");
  });

  it("cannot connect a course while its roster fails", async () => {
    const { teacher, lms, launch } = await campus(await databases.fresh(), "moodle");
    lms.course.members.push({ id: "tutor", role: "assistant" });
    lms.down = true;
    const launched = await launch("tutor");
    const tutor = await accountFor(teacher.db, launched, null);
    await refused(enterCourse(teacher, tutor, launched), "lti-unreachable", /HTTP 503/);
  });

  it("become assistants when they may no longer edit the course", async () => {
    const { lms, connect, open } = await campus(await databases.fresh(), "moodle");
    const peer: LmsUser = { id: "peer", role: "teacher" };
    lms.course.members.push(peer);
    await connect();
    expect((await open("peer")).entry.role).toBe("instructor");
    peer.role = "assistant";
    expect((await open("peer")).entry.role).toBe("assistant");
  });
});
