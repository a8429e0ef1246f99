/**
 * Set when a signed-in user asks to connect another provider. Only then is that sign-in linked to
 * their account.
 */
export const linkCookie = "reconcile-link";
