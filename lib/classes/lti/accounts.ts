/**
 * Finds or creates the account of a person who arrives by a launch, which is a signed link from an
 * LMS. A platform is an LMS that an admin has registered.
 */
import { hash } from "node:crypto";
import { type UserRow, type Viewer, viewerOf } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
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

/**
 * Returns the account of the person who launched, and creates it if they are new. Many platforms
 * let people edit their e-mail address, so a matching address does not prove who owns an account.
 * An existing account is therefore linked only while its owner is signed in to it.
 * @param isAddressDisowned the person has said that the account with their address is not theirs.
 * Anybody can sign up with it, so they get an account without that address
 */
export async function accountFor(
  db: Database,
  launch: Launch,
  signedIn: Viewer | null,
  { isAddressDisowned = false } = {},
): Promise<Viewer & { readonly isNew?: true }> {
  const { person, locale } = launch;
  const platform = await platformOf(db, launch);
  const linked = await repairAccount(db, platform, person);
  if (linked?.disabledAt) throw new Problem("forbidden");
  if (linked) return viewerOf(linked);
  const key = keyOf(platform, person);
  if (signedIn && (await isSamePerson(db, launch, signedIn))) {
    await db.account.create({ data: { ...key, userId: signedIn.id } });
    return signedIn;
  }
  const alias = hash("sha256", JSON.stringify(key)).slice(0, 20);
  const email = person.email === "" || isAddressDisowned ? alias + placeholderDomain : person.email;
  try {
    const user = await db.user.create({
      data: { email, name: person.name, locale, accounts: { create: key } },
    });
    return { ...viewerOf(user), isNew: true };
  } catch (error) {
    // Another account has this address. Its owner has to sign in first, so that it can be linked.
    throw isUniqueViolation(error) ? new Problem("lti-sign-in") : error;
  }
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

/**
 * Whether the signed-in account belongs to the person who launched. On a shared computer, it may be
 * a classmate's. So it needs the same e-mail address, or a roster entry with their LMS user id.
 */
async function isSamePerson(db: Database, { person, platformId }: Launch, viewer: Viewer) {
  if (viewer.email === person.email) return true;
  const matchedSeat = {
    userId: viewer.id,
    ltiUserId: person.ltiUserId,
    class: { ltiCourses: { some: { platformId } } },
  };
  return (await db.classMember.count({ where: matchedSeat })) > 0;
}
