/** Reads MAIL_FROM, the sender of the site's e-mail. */

export interface Sender {
  readonly name: string;
  readonly address: string;
}

const bracketedAddress = /<\s*([^\s<>]+@[^\s<>]+)\s*>/;
const bareAddress = /([^\s<>()"',;][^\s<>()",;]*@[^\s<>()"',;]+)/;

/**
 * Splits the setting into a name and an address. Nodemailer refuses some forms that hosts use, such
 * as a value in quotes, which `docker run --env-file` passes on with them.
 * @returns undefined if it has no address
 */
export function parseSender(setting: string): Sender | undefined {
  const match = bracketedAddress.exec(setting) ?? bareAddress.exec(setting);
  if (!match) return undefined;
  const rest = setting.replace(match[0], "");
  const name = rest.replaceAll(/^[\s"'<>]+|[\s"'<>]+$/g, "");
  return { name, address: match[1]! };
}

/** A warning for the host if the setting has only a name. The site still starts. */
export function findSenderWarning(setting: string | undefined): string | undefined {
  if (!setting || parseSender(setting)) return undefined;
  return "MAIL_FROM has no e-mail address, so most mail servers will refuse the links that reset a password. Write it like this: Reconcile <learn@example.org>";
}
