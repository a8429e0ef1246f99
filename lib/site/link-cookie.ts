/**
 * Holds the id of a user who has asked to connect another provider. That sign-in is linked to their
 * account only if they are still the one who is signed in when it returns.
 */
export const linkCookie = "reconcile-link";
