/** The names that `.env` may set, and what a misspelled one was meant to be. A test compares them with lib/config/environment.ts, which is slow to load. */
import { countTypos } from "@/lib/i18n/typos";

/** If one of these is lost or misread, the site is open to more people than intended, or runs on other data or keys. */
const security = [
  "REGISTRATION",
  "REGISTRATION_DOMAINS",
  "REQUIRE_SIGN_IN",
  "REFERENCES",
  "HOST",
  "TRUST_PROXY",
  "DATA_DIR",
  "DATABASE_URL",
  "NEXTAUTH_URL",
  "NEXTAUTH_SECRET",
  "GRADE_SECRET",
  "GITHUB_ID",
  "GITHUB_SECRET",
  "OIDC_ISSUER",
  "OIDC_CLIENT_ID",
  "OIDC_CLIENT_SECRET",
  "OIDC_TRUST_EMAIL",
  "SMTP_URL",
  "METRICS_TOKEN",
];

const ordinary = [
  "PORT",
  "OIDC_NAME",
  "GRADER_SIZE",
  "WEB_PROCESSES",
  "ROLE",
  "QUEUE",
  "MAIL_FROM",
  "REPORT_URL",
  "BACKUP_SCHEDULE",
  "BACKUP_KEEP",
  "BACKUP_DIR",
  "LOG_LEVEL",
];

export const serverSettings = [...security, ...ordinary];

/** The server's settings, and those of the start scripts and of compose.yaml. */
const settings = [
  ...serverSettings,
  "COURSE_DIR",
  "COURSE_WORKSPACE",
  "CPU_LIMIT",
  "MEMORY_LIMIT",
  "PIDS_LIMIT",
  "NODE_IMAGE",
  "NPM_REGISTRY",
  "EXTRA_CA_CERTS",
];

/**
 * Other software's names for our settings, in the form that {@link normalizeName} returns. The first
 * match counts.
 */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/(REGISTRATION|REGISTER|SIGNUP|ALLOWED|EMAIL).*DOMAIN/, "REGISTRATION_DOMAINS"],
  [/REGISTRATION|REGISTER|SIGNUP/, "REGISTRATION"],
  [/^(HOSTNAME|BIND|LISTEN)(ADDR|ADDRESS)?$/, "HOST"],
  [/^(DB|POSTGRES|POSTGRESQL)(URL|URI)$/, "DATABASE_URL"],
  [/^(AUTH|BASE|SITE|PUBLIC)URL$/, "NEXTAUTH_URL"],
  [/^(AUTH|SESSION)SECRET$/, "NEXTAUTH_SECRET"],
  [/^GITHUBCLIENTID$/, "GITHUB_ID"],
  [/^GITHUBCLIENTSECRET$/, "GITHUB_SECRET"],
  [/^(SMTP|E?MAIL)FROM$/, "MAIL_FROM"],
  [/^(SMTP|E?MAIL)(URL|HOST|SERVER|PORT|USER|USERNAME|PASS|PASSWORD)$/, "SMTP_URL"],
];

export const isSetting = (name: string): boolean => settings.includes(name);
export const isSecuritySetting = (name = ""): boolean => security.includes(name);
export const holdsSecret = (name: string): boolean => /_(SECRET|TOKEN)$/.test(name);

/** Variables of Node, npm, Compose, PostgreSQL's client and the system, which `.env` may also set. */
export function isForAnotherProgram(name: string): boolean {
  return /^((NODE|NEXT|NPM|COMPOSE|DOCKER|BUILDKIT|LC|SSL_CERT)_\w+|PG[A-Z]+|\w+_PROXY|TZ|LANG|NO_COLOR|TMPDIR)$/i.test(
    name,
  );
}

/** The setting that `name` is, apart from case, punctuation and a typo or two. */
export function settingSpelledLike(name: string): string | undefined {
  const typed = normalizeName(name);
  const [best] = settings
    .map((setting) => ({ setting, edits: countTypos(typed, normalizeName(setting)) }))
    .filter(({ setting, edits }) => edits <= (setting.length > 9 ? 2 : 1))
    .sort((a, b) => a.edits - b.edits);
  return best?.setting;
}

/** The setting that does what other software does with a variable of this name. */
export function settingKnownAs(name: string): string | undefined {
  return synonyms.find(([pattern]) => pattern.test(normalizeName(name)))?.[1];
}

/** The first setting that is assigned somewhere inside `text`, as when two lines have run together. */
export function settingAssignedIn(text: string): string | undefined {
  return new RegExp(`(?<![?&])(${settings.join("|")}) *=`).exec(text)?.[1];
}

function normalizeName(name: string): string {
  return name
    .normalize("NFKC")
    .toUpperCase()
    .replace(/[^\p{L}\d]/gu, "")
    .replace(/^RECONCILE/, "");
}
