/**
 * Finds or creates the account of a person who arrives by a launch, which is a signed link from an
 * LMS. A platform is an LMS that an admin has registered.
 */
import { hash } from "node:crypto";
import { type UserRow, type Viewer, viewerOf } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { createPersonIndex } from "../basics/person";
import { entriesThatAre } from "../model/entry-status";
import { personColumns } from "../model/member-pages";
import { cleanText, type Launch, type LmsPerson } from "./claims";
import { type Platform, platformOf } from "./platforms";

type Issuer = Pick<Platform, "issuer" | "clientId">;

/**
 * The key leaves out the platform's row id, so people keep their accounts if an admin registers it
 * again.
 */
const keyOf = ({ issuer, clientId }: Issuer, { ltiUserId }: LmsPerson) => ({
  provider: `lti:${issuer} ${clientId}`,
  providerAccountId: ltiUserId,
});

/**
 * An LMS can hide a person's e-mail address and name. Their account then gets a made-up address in
 * this domain, and has their LMS user id as its name.
 */
const placeholderDomain = "@lti.invalid";
export const isRealEmail = (email: string): boolean =>
  email !== "" && !email.endsWith(placeholderDomain);
export const isRealName = (name: string, { ltiUserId }: LmsPerson): boolean =>
  name !== cleanText(ltiUserId);

/** When {@link accountFor} cannot tell whose an account is, a page asks. This is the reply. */
export interface Answer {
  /** The person says that the account that was found for them is somebody else's. */
  readonly isDisowned?: boolean;
  /** The person has confirmed that this signed-in account is theirs. */
  readonly ownAccountId?: string;
  /** The person says that they have not joined this class in another way. */
  readonly isNewToClass?: boolean;
}

/**
 * Returns the account of the person who launched, and creates it if they are new. Many platforms
 * let people edit their e-mail address, so a matching address does not prove who owns an account.
 * An existing account is therefore linked only while its owner is signed in to it.
 *
 * A second account would split a student's work. So it throws `lti-sign-in` if they seem to have
 * one, `lti-whose-account` if the one that is signed in may be theirs, and `lti-joined-before` if
 * it cannot tell. Anybody can sign up with their address or type their name, so a person who disowns
 * that account is always admitted.
 */
export async function accountFor(
  db: Database,
  launch: Launch,
  signedIn: Viewer | null,
  { isDisowned = false, ownAccountId, isNewToClass = false }: Answer = {},
): Promise<Viewer> {
  const { person, locale } = launch;
  const platform = await platformOf(db, launch);
  const key = keyOf(platform, person);
  const linked = await repairAccount(db, platform, person);
  if (linked?.disabledAt) throw new Problem("forbidden");

  const search = {
    launch,
    provider: key.provider,
    linkedId: linked?.id,
    signedIn,
    ownAccountId,
    isNewToClass,
  };
  const existing = isDisowned ? null : await findExistingAccount(db, search);
  if (existing) {
    // A linked account keeps its link, which may be the only way to sign in to it.
    if (!linked) await db.account.create({ data: { ...key, userId: existing.id } });
    return existing;
  }
  if (linked) return viewerOf(linked);

  const hasEmail = person.email !== "" && (!isDisowned || (await isEmailFree(db, person.email)));
  const alias = hash("sha256", JSON.stringify(key)).slice(0, 20);
  const email = hasEmail ? person.email : alias + placeholderDomain;
  try {
    const user = await db.user.create({
      data: { email, name: person.name, locale, accounts: { create: key } },
    });
    return viewerOf(user);
  } catch (error) {
    // Another account has this address. Its owner has to sign in first, so that it can be linked.
    throw isUniqueViolation(error) ? new Problem("lti-sign-in") : error;
  }
}

interface Search {
  readonly launch: Launch;
  /** The platform, as its linked accounts name it. */
  readonly provider: string;
  /** The account that an earlier launch has linked to the person. */
  readonly linkedId: string | undefined;
  readonly signedIn: Viewer | null;
  readonly ownAccountId: string | undefined;
  readonly isNewToClass: boolean;
}

/**
 * Returns the signed-in account if the person must use it instead of a linked or a new one. On a
 * shared computer, it may be a classmate's. So it needs their e-mail address, a roster entry with
 * their LMS user id, or their word. Throws the questions of {@link accountFor}.
 */
async function findExistingAccount(db: Database, search: Search): Promise<Viewer | null> {
  const { launch, linkedId, signedIn } = search;
  const { person, platformId } = launch;
  if (!linkedId && signedIn?.email === person.email) return signedIn;

  // A match in any class can link an account. After that, it counts only in its own class.
  const course = linkedId ? courseOf(launch) : { platformId };
  const matched = await db.classMember.findMany({
    where: {
      ltiUserId: person.ltiUserId,
      userId: { not: null },
      class: { ltiCourses: { some: course } },
    },
    select: { userId: true },
  });
  if (matched.some(({ userId }) => userId === linkedId)) {
    await checkForOtherAccount(db, search);
    return null;
  }
  if (matched.some(({ userId }) => userId === signedIn?.id)) return signedIn;
  if (matched.length > 0) throw new Problem("lti-sign-in");
  return launch.role === "student" ? findUnmatchedAccount(db, search) : null;
}

const courseOf = ({ platformId, course: { contextId } }: Launch) => ({ platformId, contextId });

const inClassOf = (launch: Launch) => ({
  class: { archivedAt: null, ltiCourses: { some: courseOf(launch) } },
});

/** A query filter for the class's students whom nothing has matched to a person in the LMS yet. */
const unmatchedStudents = ({ launch, provider }: Search) => ({
  ...inClassOf(launch),
  role: "student",
  ltiUserId: null,
  user: { accounts: { none: { provider } } },
  ...entriesThatAre.listedOrWaiting,
});

/** Throws if the launch would sign out an account that may have the rest of the student's work. */
async function checkForOtherAccount(db: Database, search: Search): Promise<void> {
  const { launch, linkedId, signedIn } = search;
  if (!signedIn || signedIn.id === linkedId || launch.role !== "student") return;
  const where = { ...unmatchedStudents(search), userId: signedIn.id };
  if ((await db.classMember.count({ where })) > 0) throw new Problem("lti-other-account");
}

async function findUnmatchedAccount(db: Database, search: Search): Promise<Viewer | null> {
  const { launch, linkedId, signedIn, ownAccountId, isNewToClass } = search;
  const ofLinked = { ...inClassOf(launch), userId: linkedId };
  if (linkedId && (await db.classMember.count({ where: ofLinked })) > 0) return null;

  const students = await db.classMember.findMany({
    where: unmatchedStudents(search),
    select: { ...personColumns, userId: true },
  });
  if (signedIn && students.some(({ userId }) => userId === signedIn.id)) {
    if (signedIn.id === ownAccountId) return signedIn;
    throw new Problem("lti-whose-account");
  }

  const person = { ...launch.person, section: "" };
  const finders = Object.values(createPersonIndex(students));
  if (finders.some((find) => find(person).length > 0)) throw new Problem("lti-sign-in");
  // Any of these students may have typed another name than the LMS has.
  if (students.length > 0 && !isNewToClass) throw new Problem("lti-joined-before");
  return null;
}

/**
 * Returns the person's account, if any, after filling in a name or address that the LMS used to
 * hide.
 */
export async function repairAccount(
  db: Database,
  platform: Issuer,
  person: LmsPerson,
): Promise<UserRow | null> {
  const linked = await db.account.findUnique({
    where: { provider_providerAccountId: keyOf(platform, person) },
    include: { user: true },
  });
  if (!linked) return null;
  const { user } = linked;
  const name = isRealName(user.name, person) ? user.name : person.name;
  const learnsEmail = !isRealEmail(user.email) && person.email !== "";
  const takesEmail = learnsEmail && (await isEmailFree(db, person.email));
  if (name === user.name && !takesEmail) return user;
  const email = takesEmail ? person.email : user.email;
  return db.user.update({ where: { id: user.id }, data: { name, email } });
}

async function isEmailFree(db: Database, email: string): Promise<boolean> {
  return (await db.user.count({ where: { email } })) === 0;
}
