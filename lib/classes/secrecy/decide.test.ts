import { expect, it } from "vitest";
import { decide, guestStanding, type Hold, type Standing, type Subject } from "./decide";

const thursday = 4;
const friday = 5;
const queue = new Set(["queue"]);
const outage = new Set(["outage"]);
const ownClass = { kind: "class", classId: "A" } as const;
const outsiders = { kind: "outsiders" } as const;

const solution = { kinds: ["solution"], ids: queue } as const;
const assigned: Hold[] = [
  { ...solution, reason: "assigned", audience: outsiders, until: "pass" },
  { ...solution, reason: "assigned", audience: ownClass, until: "pass-or-release" },
];
const author: Hold[] = [
  { ...solution, reason: "author", audience: { kind: "non-staff" }, until: "pass-or-release" },
];
const policy = { kinds: ["solution", "commands"], audience: { kind: "students" } } as const;
const afterPass: Hold[] = [{ ...policy, reason: "after-pass", until: "pass" }];
const never: Hold[] = [{ ...policy, reason: "never", until: Infinity }];
const running = { reason: "exam-running", kinds: ["hints", "debrief"], until: friday } as const;
const exam: Hold[] = [
  { ...running, audience: outsiders },
  { ...running, audience: ownClass },
];
const entry = { kind: "entry", entryId: "ada" } as const;
const drawn: Hold[] = [
  { reason: "withheld", kinds: ["debrief"], ids: outage, audience: entry, until: Infinity },
];
const lateDays: Hold[] = [
  { reason: "open", kinds: ["results"], audience: { kind: "everybody" }, until: friday },
];

const guest = guestStanding;
const student = (...work: Standing["work"]): Standing => ({
  ...guest,
  classIds: ["A"],
  entryIds: ["ada"],
  work,
  given: new Set(work.map(({ id }) => id)),
});
const lab = (state: "held" | "passed" | "released", ...stages: string[]) => ({
  id: "queue",
  classId: "A",
  state,
  canEarn: state === "held",
  ...(stages.length > 0 && { stages }),
});
const withPass = (standing: Standing) => ({ ...standing, passed: new Set(["queue", "outage"]) });
const fixing = (why: "homework" | "exam", standing: Standing) => ({
  ...standing,
  toFix: new Map([["queue", why]]),
});
const inOtherClass = { ...student(lab("released")), classIds: ["B"] };
const assistant = { ...guest, isStaff: true };
const instructor = { ...assistant, hasStaffAccount: true };
const tutor = { ...student(lab("held")), isStaff: true, hasStaffAccount: true };
const halfDone = student(lab("passed", "one"), lab("held", "two"));
const tooLate = student({ ...lab("held"), canEarn: false });
const repeating = student({ ...lab("released"), classId: "last term" });
const firstPart = student(lab("passed", "one"));

const stages = (...ids: string[]): Subject => ({ kind: "solution", id: "queue", stages: ids });
const whole = stages("one", "two");
const otherLab: Subject = { ...whole, id: "other" };
const hints: Subject = { kind: "hints", id: "outage" };
const debrief: Subject = { kind: "debrief", id: "outage" };
const commands: Subject = { kind: "commands", id: "outage" };
const results: Subject = { kind: "results", id: "set" };

// prettier-ignore
it.each<[string, Hold[], Standing, Subject, string, number?]>([
  ["a built-in lab that no class assigns", [], guest, whole, "open"],
  ["a lab beside an assigned one", assigned, guest, otherLab, "open"],
  ["an assigned lab, for a guest", assigned, guest, whole, "assigned elsewhere"],
  ["an assigned lab, for an outsider who has passed", assigned, withPass(guest), whole, "open"],
  ["an assigned lab, for a class that has released it", assigned, inOtherClass, whole, "open"],
  ["an assigned lab, for staff", assigned, assistant, whole, "open"],
  ["an assigned lab, for an instructor who takes the class", assigned, tutor, whole, "assigned"],
  ["an assigned lab, before a pass", assigned, student(lab("held")), whole, "assigned"],
  ["an assigned lab, at any later time", assigned, student(lab("held")), whole, "assigned", Infinity],
  ["an assigned lab, after a pass", assigned, withPass(student(lab("passed", "one", "two"))), whole, "open"],
  ["a pass that a re-grade has replaced", assigned, withPass(student(lab("held"))), whole, "assigned"],
  ["a passed part", assigned, halfDone, stages("one"), "open"],
  ["a part that can still earn points", assigned, halfDone, stages("two"), "assigned"],
  ["a file of both parts", assigned, halfDone, whole, "assigned"],
  ["a part that may be assigned later", assigned, firstPart, whole, "assigned"],
  ["a released part of an assigned lab", assigned, student(lab("released", "one"), lab("held")), stages("one"), "assigned"],
  ["a mission's source, after the assigned part", assigned, fixing("homework", firstPart), whole, "open"],
  ["a mission's source, before the assigned part", assigned, fixing("homework", halfDone), whole, "assigned"],
  ["a mission's source, in an exam", assigned, fixing("exam", tooLate), whole, "open"],
  ["a mission's source, in an exam during an extension", assigned, fixing("exam", halfDone), whole, "assigned"],
  ["a lab that an earlier term released", assigned, repeating, whole, "assigned"],
  ["an author's lab, for a guest", author, guest, whole, "author"],
  ["an author's lab, after a pass", author, withPass(guest), whole, "open"],
  ["an author's lab, for staff", author, assistant, whole, "open"],
  ["an author's lab, once released", author, student(lab("released")), whole, "open"],
  ["an author's lab, of which a part is released", author, student(lab("released", "one")), whole, "author"],
  ["after-pass, once released", afterPass, student(lab("released")), whole, "after-pass"],
  ["after-pass, after a pass", afterPass, withPass(guest), commands, "open"],
  ["after-pass, for a debrief", afterPass, guest, debrief, "open"],
  ["never, after a pass", never, withPass(guest), whole, "never"],
  ["never, in an exam", never, fixing("exam", student()), whole, "never"],
  ["never, for an assistant", never, assistant, whole, "never"],
  ["never, for an assistant whose class has the lab", never, { ...assistant, teaches: queue }, whole, "open"],
  ["never, for an instructor", never, instructor, whole, "open"],
  ["an exam, for its class", exam, withPass(student()), hints, "exam-running"],
  ["an exam, for a guest", exam, guest, debrief, "exam-running elsewhere"],
  ["an exam, for a class with that mission", exam, { ...guest, given: outage }, hints, "open"],
  ["an exam that is over", exam, student(), hints, "open", friday],
  ["a drawn mission, for its student", drawn, withPass(student()), debrief, "withheld"],
  ["a drawn mission, for a classmate", drawn, { ...student(), entryIds: ["bo"] }, debrief, "open"],
  ["a problem set that takes answers", lateDays, student(), results, "not closed"],
  ["a problem set that has closed", lateDays, student(), results, "open", friday],
])("decides about %s", (_name, holds, standing, subject, expected, now = thursday) => {
  const decision = decide(holds, standing, subject, now);
  const describe = ({ reason, audience }: Hold): string =>
    `${reason === "open" ? "not closed" : reason}${audience === outsiders ? " elsewhere" : ""}`;
  expect(decision === "open" ? decision : describe(decision)).toBe(expected);
});
