/**
 * The columns of a score file that say which student a row is about. The browser imports this file
 * too.
 */

export const identityKinds = ["studentNumber", "email", "name", "givenName", "familyName"] as const;
export type IdentityKind = (typeof identityKinds)[number];

/** The index of the column that has each kind of detail. Null if no column is used for it. */
export type Identity = Readonly<Record<IdentityKind, number | null>>;

/** @param columns the kind of each column. Of several with one kind, the first counts */
export function findIdentity(columns: readonly string[]): Identity {
  const entries = identityKinds.map((kind) => [
    kind,
    columns.includes(kind) ? columns.indexOf(kind) : null,
  ]);
  return Object.fromEntries(entries) as Identity;
}

export function isIdentified(identity: Identity): boolean {
  return identityKinds.some((kind) => identity[kind] !== null);
}
