import type { Environment } from "@/lib/config";
import { Problem } from "@/lib/i18n/problem";
import { withDeadline } from "@/lib/network/deadline";
import { createMailTransport } from "./mail-transport";
import { parseSender } from "./sender";

export type MailSettings = Pick<Environment, "SMTP_URL" | "MAIL_FROM" | "NEXTAUTH_URL">;

export interface Mail {
  readonly subject: string;
  /** Plain text. */
  readonly text: string;
}

/**
 * An admin's page waits a minute for the result. Nodemailer would wait ten for a silent server, and
 * without end for `sendmail`.
 */
const mailMs = 45_000;

/** Throws `mail-off` or `mail-failed`. */
export async function sendMail(env: MailSettings, address: string, mail: Mail): Promise<void> {
  if (!env.SMTP_URL) throw new Problem("mail-off");
  try {
    const transport = await createMailTransport(env.SMTP_URL);
    const from = parseSender(env.MAIL_FROM ?? "");
    const sending = transport.sendMail({ from, to: { name: "", address }, ...mail });
    await withDeadline(sending, mailMs, "The mail server");
  } catch (error) {
    const advice =
      (error as { code?: unknown }).code === "ETLS"
        ? "The mail server did not complete STARTTLS, so the password was not sent. Use its TLS port in SMTP_URL: smtps://…:465 or smtp://…:587. For a relay on a network that you trust, add ?requireTLS=false."
        : "Check SMTP_URL and MAIL_FROM.";
    console.error(`Could not send e-mail. ${advice}`, error);
    throw new Problem("mail-failed");
  }
}
