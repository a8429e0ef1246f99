/**
 * The one rule that says what is withheld. It reads only plain data: the holds that the course and
 * its classes produce (./holds.ts), and the viewer's standing (./standing.ts).
 */

/**
 * - `solution`: a lab's reference solution, or the files of some of its stages
 * - `hidden-tests`: a lab's hidden tests, to run and to read
 * - `hints`, `debrief`: those of a mission
 * - `commands`: the commands that solve a mission, which come with its debrief
 * - `setup`: a mission itself, with its possible causes
 * - `answer`: the answer of a question that readers practice with
 * - `results`: the answers and solutions of an exam or a problem set
 * - `help`: a class's questions, replies and notes
 */
export type SubjectKind =
  | "solution"
  | "hidden-tests"
  | "hints"
  | "debrief"
  | "commands"
  | "setup"
  | "answer"
  | "results"
  | "help";

export interface Subject {
  readonly kind: SubjectKind;
  /** The id of a question or an exam, or the id under which a lab or a mission is submitted. */
  readonly id: string;
  /** The stages whose code a solution shows. */
  readonly stages?: readonly string[];
}

export type Audience =
  | { readonly kind: "everybody" }
  /** Guests and students' accounts, except the staff of a class that has assigned the subject. */
  | { readonly kind: "students" }
  /** Everybody who is not staff in any class. */
  | { readonly kind: "non-staff" }
  | { readonly kind: "class"; readonly classId: string }
  | { readonly kind: "entry"; readonly entryId: string }
  /**
   * Anybody can sign out, or sign up again. So a class withholds from the whole site, except from
   * staff, and from students whose own class has given them that work.
   */
  | { readonly kind: "outsiders" };

export type Reason =
  | "never"
  | "after-pass"
  | "author"
  | "author-tests"
  | "assigned"
  | "exam-running"
  | "exam-ahead"
  | "sitting"
  | ResultsReason;

/**
 * - `withheld`: no instructor has released them
 * - `open`: the exam has not ended in every section
 * - `make-up`: a make-up has not ended
 * - `absentee`: a student has missed the exam, and may still get a make-up
 */
export type ResultsReason = "withheld" | "open" | "make-up" | "absentee";

export interface Hold {
  readonly reason: Reason;
  readonly audience: Audience;
  readonly kinds: readonly SubjectKind[];
  /** Without it, the hold covers every subject of its kinds. */
  readonly ids?: ReadonlySet<string>;
  /** A time, the viewer's pass of the whole lab or mission, or what {@link hasEarned} accepts. */
  readonly until: number | "pass" | "pass-or-release";
}

/** One of the viewer's own assignments of a lab or a mission. */
export interface OwnWork {
  readonly id: string;
  readonly classId: string;
  /** Without it, the assignment covers the whole lab or mission. */
  readonly stages?: readonly string[] | undefined;
  readonly state: "held" | "passed" | "released";
  /** Whether it is held, and a pass would still earn points. */
  readonly canEarn: boolean;
}

/** The sets hold the ids of subjects. */
export interface Standing {
  readonly hasStaffAccount: boolean;
  /** Whether they have a staff account, or are staff in a class. */
  readonly isStaff: boolean;
  /** The work of the classes in which they are staff, unless they also have it as a student. */
  readonly teaches: ReadonlySet<string>;
  /** The classes in which they are a student. */
  readonly classIds: readonly string[];
  /** Their roster entries as a student, including those from which they were removed. */
  readonly entryIds: readonly string[];
  /** The labs and missions that the server has verified as a whole. */
  readonly passed: ReadonlySet<string>;
  readonly work: readonly OwnWork[];
  /** The work that their own class has given them, and the labs whose solution that work shows. */
  readonly given: ReadonlySet<string>;
  /** The labs whose solution they must fix in a mission: as homework, or in a running exam. */
  readonly toFix: ReadonlyMap<string, "homework" | "exam">;
}

export const guestStanding: Standing = {
  hasStaffAccount: false,
  isStaff: false,
  teaches: new Set(),
  classIds: [],
  entryIds: [],
  passed: new Set(),
  work: [],
  given: new Set(),
  toFix: new Map(),
};

/** `open`, or the hold that explains why not. */
export type Decision = "open" | Hold;

export function decide(
  holds: readonly Hold[],
  standing: Standing,
  subject: Subject,
  now: number,
): Decision {
  const applying = holds.filter(
    (hold) =>
      covers(hold, subject, now) &&
      isInAudience(hold.audience, standing, subject) &&
      !isLifted(hold, standing, subject),
  );
  // A hold of the viewer's own class tells them more than one of another class.
  return applying.find(({ audience }) => audience.kind !== "outsiders") ?? applying[0] ?? "open";
}

/** Whether a hold withholds the subject from somebody now. */
export function covers({ kinds, ids, until }: Hold, subject: Subject, now: number): boolean {
  const isOver = typeof until === "number" && now >= until;
  return kinds.includes(subject.kind) && (ids?.has(subject.id) ?? true) && !isOver;
}

function isInAudience(audience: Audience, standing: Standing, { id }: Subject): boolean {
  switch (audience.kind) {
    case "everybody":
      return true;
    case "students":
      return !standing.hasStaffAccount && !standing.teaches.has(id);
    case "non-staff":
      return !standing.isStaff;
    case "class":
      return standing.classIds.includes(audience.classId);
    case "entry":
      return standing.entryIds.includes(audience.entryId);
    case "outsiders":
      return !standing.isStaff && !standing.given.has(id);
  }
}

function isLifted({ until, audience }: Hold, standing: Standing, subject: Subject): boolean {
  if (until === "pass") return standing.passed.has(subject.id);
  return until === "pass-or-release" && hasEarned(standing, subject, audience);
}

/** Whether the subject shows only work that the viewer has passed, or that their class has released. */
function hasEarned(standing: Standing, { id, stages }: Subject, audience: Audience): boolean {
  const { passed, toFix } = standing;
  const overlapping = standing.work.filter(
    (each) =>
      each.id === id &&
      (!stages || !each.stages || each.stages.some((stage) => stages.includes(stage))),
  );
  // Nobody can pass a lab during an exam, and an exam cannot be repeated.
  if (toFix.get(id) === "exam") return !overlapping.some(({ canEarn }) => canEarn);
  if (overlapping.some(({ state }) => state === "held")) return false;
  if (passed.has(id)) return true;

  // An earlier term's release does not lift the hold of this term's class.
  const granting = overlapping.filter(
    ({ classId }) => audience.kind !== "class" || classId === audience.classId,
  );
  if (granting.length === 0) return false;

  // The stages that are not assigned may be assigned later, so they open only if a mission needs them.
  const isAssigned = (stage: string): boolean =>
    granting.some((each) => each.stages?.includes(stage) ?? true);
  return toFix.has(id) || (stages?.every(isAssigned) ?? true);
}
