/** Turns SMTP_URL into a Nodemailer transport. */
import type { Transporter } from "nodemailer";

export async function createMailTransport(smtpUrl: string): Promise<Transporter> {
  const { createTransport } = await import("nodemailer");
  const { searchParams } = new URL(smtpUrl);
  const isOn = (option: string): boolean =>
    !["", "0", "false"].includes(searchParams.get(option) ?? "");
  // Nodemailer accepts these transports only as options, but hosts have them in their URLs.
  if (isOn("sendmail")) {
    const args = searchParams.getAll("args");
    return createTransport({
      sendmail: true,
      path: searchParams.get("path") ?? undefined,
      args: args.length > 0 ? args : undefined,
      newline: searchParams.get("newline") ?? undefined,
    });
  }
  // Both send nothing, which suits a test site.
  if (isOn("jsonTransport") || isOn("streamTransport"))
    return createTransport({ jsonTransport: true });
  return createTransport(requireStartTls(smtpUrl));
}

/** Nodemailer otherwise sends the password in clear text when the server, or somebody in between, does not offer STARTTLS. */
function requireStartTls(smtpUrl: string): string {
  const { hostname, password, searchParams } = new URL(smtpUrl);
  // To a relay on this machine, the password crosses no network.
  if (["localhost", "127.0.0.1", "[::1]"].includes(hostname)) return smtpUrl;
  if (!password || searchParams.has("requireTLS") || searchParams.get("ignoreTLS") === "true")
    return smtpUrl;
  // Nodemailer ignores options that are given beside a URL.
  return smtpUrl.replace(/#.*|$/, `${smtpUrl.includes("?") ? "&" : "?"}requireTLS=true`);
}
