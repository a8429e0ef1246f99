import path from "node:path";
import { Cron } from "croner";
import * as z from "zod";
import { referencePolicies } from "./references";
import { reportAddress } from "./report-address";
import { settingsFolder } from "./root";
import {
  cutsCredentialsShort,
  encodeCredentials,
  mailCredentialsAreWhole,
} from "./url-credentials";

const optional = z.string().trim().min(1).optional();
const secret = z.string().min(32, "must have at least 32 characters");
const domains = z
  .string()
  .transform((text) =>
    text
      .toLowerCase()
      .split(/[\s,;，@]+/)
      .filter(Boolean),
  )
  .refine(
    (list) => list.length > 0 && list.every((domain) => z.regexes.domain.test(domain)),
    "must be a list of domains, such as example.edu, example.org",
  );

function isSchedule(pattern: string): boolean {
  try {
    return new Cron(pattern).nextRun() !== null;
  } catch {
    return false;
  }
}

/** How the site is reached. */
const listening = {
  PORT: z.coerce.number().int().min(1).max(65535).default(3000).describe("Port to serve on."),
  HOST: z.string().trim().min(1).default("0.0.0.0").describe("IP address to listen on."),
  TRUST_PROXY: z
    .enum(["0", "1"])
    .default("0")
    .describe(
      "`1`: trust the `X-Forwarded-For` header. Set it only behind a proxy, or visitors can fake their IP address.",
    ),
  NEXTAUTH_URL: z
    .string()
    .regex(
      /^https?:\/\/[^/?#\s]+(\/|\/api\/auth\/?)?$/,
      "must be the URL of the site's home page, such as https://learn.example.org. A sub-path is not supported: give the site a host name or port of its own",
    )
    .optional()
    .describe(
      "The site's public URL, such as `https://learn.example.org`. Needed behind a proxy and for sign-in with other providers.",
    ),
};

/** The server's settings. The table in docs/self-hosting.md is generated from their descriptions. */
export const environmentSchema = z
  .object({
    PORT: listening.PORT,
    HOST: listening.HOST,
    DATA_DIR: z
      .string()
      .min(1)
      .default("data")
      .describe("Folder for the database and the generated secrets; `/data` in the container."),
    DATABASE_URL: z
      .string()
      .regex(/^(file:|postgres(ql)?:\/\/)/, "must begin with file:, postgres:// or postgresql://")
      .refine((url) => url.startsWith("file:") || !cutsCredentialsShort(url), encodeCredentials)
      .refine(
        (url) => !/^postgres\w*:\/\/([^/?#]*@)?[^/?#@]*,[^/?#@]*([/?#]|$)/.test(url),
        "must have one host. For failover, use a host name or a proxy that leads to the primary server",
      )
      .optional()
      .describe(
        "`postgresql://…` for PostgreSQL, or `file:…` for SQLite. The default is `reconcile.db` in `DATA_DIR`.",
      ),
    NEXTAUTH_URL: listening.NEXTAUTH_URL,
    NEXTAUTH_SECRET: secret
      .optional()
      .describe(
        "Key that protects sessions, at least 32 characters. By default it is generated and saved in `DATA_DIR/secrets.json`.",
      ),
    GRADE_SECRET: secret
      .optional()
      .describe(
        "Key that signs grades, 32 characters or more. Generated into `DATA_DIR/secrets.json` if not set. Earlier grades count only with the key that signed them.",
      ),
    GITHUB_ID: optional.describe(
      "Client ID of a GitHub OAuth app, for sign-in with GitHub. The callback path is `/api/auth/callback/github`.",
    ),
    GITHUB_SECRET: optional.describe("That app's client secret."),
    OIDC_ISSUER: z
      .url()
      .optional()
      .describe(
        "Issuer URL of an OpenID Connect provider. It must send `email_verified`, unless you set `OIDC_TRUST_EMAIL`. The callback path is `/api/auth/callback/oidc`.",
      ),
    OIDC_CLIENT_ID: optional.describe("Client ID at that provider."),
    OIDC_CLIENT_SECRET: optional.describe("Client secret at that provider."),
    OIDC_TRUST_EMAIL: z
      .enum(["0", "1"])
      .default("0")
      .describe(
        "`1`: accept that provider's e-mail addresses although it does not send `email_verified`. Needed for [Microsoft Entra ID](#microsoft-entra-id).",
      ),
    OIDC_NAME: z
      .string()
      .trim()
      .min(1)
      .max(40)
      .default("Single sign-on")
      .describe("The label of that provider's sign-in button."),
    GRADER_SIZE: z.coerce
      .number()
      .int()
      .min(1)
      .max(64)
      .optional()
      .describe(
        "How many labs are graded at a time. By default one per core, as far as memory and thread limits allow. Up to as many missions are replayed beside them.",
      ),
    WEB_PROCESSES: z.coerce
      .number()
      .int()
      .min(1)
      .max(64)
      .optional()
      .describe(
        "How many processes serve pages. By default one per four cores, or one per core with `ROLE=web`; at most 4.",
      ),
    ROLE: z
      .enum(["all", "web", "grader"])
      .default("all")
      .describe("`web` only serves pages and `grader` only grades. See [Scaling](scaling.md)."),
    QUEUE: z
      .enum(["embedded", "pg-boss"])
      .optional()
      .describe(
        "The grading queue: `embedded` or `pg-boss`. The default is `pg-boss` on PostgreSQL with `ROLE=web` or `ROLE=grader`, and `embedded` otherwise.",
      ),
    TRUST_PROXY: listening.TRUST_PROXY,
    REGISTRATION: z
      .enum(["open", "closed"])
      .default("open")
      .describe("`closed` turns off sign-up. Admins can still add accounts."),
    REGISTRATION_DOMAINS: domains
      .optional()
      .describe(
        "Only e-mail addresses at these domains or their subdomains can sign up: `example.edu, example.org`.",
      ),
    REQUIRE_SIGN_IN: z
      .enum(["0", "1"])
      .default("0")
      .describe(
        "`1`: guests get only the sign-in page. See [Who can read the course](#who-can-read-the-course).",
      ),
    REFERENCES: z
      .enum(referencePolicies)
      .optional()
      .describe(
        "When students can open a lab's reference solution: `always`, `after-pass` or `never`. The default is the course's choice. Without one, the built-in labs' solutions are open, and your own open on a pass or a release.",
      ),
    REPORT_URL: reportAddress
      .optional()
      .describe(
        "Where **Report a problem** leads, such as `mailto:help@example.org?subject={title}&body={page}`. The default is the course's choice.",
      ),
    SMTP_URL: z
      .url({ protocol: /^smtps?$/, error: "must look like smtps://user:password@mail.example.org" })
      .refine(mailCredentialsAreWhole, encodeCredentials)
      .optional()
      .describe(
        "Mail server for password resets and for unread messages in classes: `smtps://user:password@mail.example.org`, or `smtp://…:587` for STARTTLS.",
      ),
    MAIL_FROM: optional.describe("Sender of those e-mails: `Reconcile <learn@example.org>`."),
    BACKUP_SCHEDULE: z
      .string()
      .refine(
        (text) => text === "off" || isSchedule(text),
        'must be a cron schedule, such as "0 3 * * *", or off',
      )
      .optional()
      .describe(
        "When to make backups, in cron format and the server's time zone. The default is `0 3 * * *` (every night at 03:00) with SQLite, and `off` with PostgreSQL.",
      ),
    BACKUP_KEEP: z.coerce
      .number()
      .int()
      .min(1)
      .default(7)
      .describe("How many scheduled backups to keep, and how many from before updates."),
    BACKUP_DIR: optional.describe(
      "Folder for backups; `backups` in `DATA_DIR` by default. On Kubernetes it must be on a persistent volume.",
    ),
    METRICS_TOKEN: z
      .string()
      .min(16, "must have at least 16 characters")
      .optional()
      .describe("Turns on `/metrics`, for requests with this bearer token."),
    LOG_LEVEL: z
      .enum(["debug", "info", "warn", "error"])
      .default("info")
      .describe("`debug`, `info`, `warn` or `error`. `debug` logs every request."),
  })
  .superRefine((value, context) => {
    const whole = (names: readonly (keyof typeof value)[]) => {
      if (!names.some((name) => value[name] !== undefined)) return;
      for (const name of names) {
        if (value[name] === undefined) {
          context.addIssue({
            code: "custom",
            path: [name],
            message: `is needed, since one of ${names.join(", ")} is set`,
          });
        }
      }
    };
    const refuse = (name: keyof typeof value, message: string) =>
      context.addIssue({ code: "custom", path: [name], message });
    const postgresql = value.DATABASE_URL?.startsWith("postgres");
    if (value.QUEUE === "pg-boss" && !postgresql)
      refuse("QUEUE", "pg-boss needs PostgreSQL in DATABASE_URL");
    // A process that made up its own would quietly run a second site.
    for (const name of ["DATABASE_URL", "NEXTAUTH_SECRET", "GRADE_SECRET"] as const) {
      if (value.ROLE !== "all" && !value[name])
        refuse(name, `is needed with ROLE=${value.ROLE}, and must be the same for all processes`);
    }
    if (value.SMTP_URL && !value.NEXTAUTH_URL)
      refuse("NEXTAUTH_URL", "is needed for the links in e-mails");
    // Whoever creates a tenant there can give its users any address.
    if (
      value.OIDC_TRUST_EMAIL === "1" &&
      /\/(common|organizations|consumers)(\/v2\.0)?\/?$/i.test(value.OIDC_ISSUER ?? "")
    ) {
      refuse(
        "OIDC_ISSUER",
        "must name your own tenant with OIDC_TRUST_EMAIL=1: https://login.microsoftonline.com/<tenant ID>/v2.0",
      );
    }
    whole(["SMTP_URL", "MAIL_FROM"]);
    whole(["GITHUB_ID", "GITHUB_SECRET"]);
    whole(["OIDC_ISSUER", "OIDC_CLIENT_ID", "OIDC_CLIENT_SECRET"]);
    if ((value.GITHUB_ID || value.OIDC_ISSUER) && !value.NEXTAUTH_URL) {
      context.addIssue({
        code: "custom",
        path: ["NEXTAUTH_URL"],
        message: "is needed for sign-in with other providers: they send people back to it",
      });
    }
  });

type Source = Readonly<Record<string, string | undefined>>;

export type Environment = z.infer<typeof environmentSchema> & {
  /** Absolute. */
  readonly dataDir: string;
  readonly backupDir: string;
  /** Absent if the site makes no backups by itself. */
  readonly backupSchedule: string | undefined;
  /** Whether this process runs on Kubernetes. */
  readonly inPod: boolean;
  readonly queue: "embedded" | "pg-boss";
  readonly database: { readonly provider: "sqlite" | "postgresql"; readonly url: string };
};

/** Names the wrong variable, never its value: a log must not hold a secret. */
export class EnvironmentError extends Error {}

/** Reads the environment; throws an {@link EnvironmentError} with one line a wrong variable. An empty variable counts as absent. */
export function readEnvironment(source: Source): Environment {
  const values = parse(environmentSchema, source);
  const dataDir = path.resolve(/* turbopackIgnore: true */ settingsFolder(), values.DATA_DIR);
  const url = values.DATABASE_URL;
  const database = url?.startsWith("postgres")
    ? { provider: "postgresql" as const, url }
    : {
        provider: "sqlite" as const,
        url: `file:${url ? path.resolve(/* turbopackIgnore: true */ settingsFolder(), url.slice("file:".length).replace(/^\/\//, "")) : path.join(/* turbopackIgnore: true */ dataDir, "reconcile.db")}`,
      };
  const backupDir = path.resolve(
    /* turbopackIgnore: true */ settingsFolder(),
    values.BACKUP_DIR ?? path.join(/* turbopackIgnore: true */ dataDir, "backups"),
  );
  const schedule = values.BACKUP_SCHEDULE ?? (database.provider === "sqlite" ? "0 3 * * *" : "off");
  const backupSchedule = schedule === "off" ? undefined : schedule;
  const spread = database.provider === "postgresql" && values.ROLE !== "all";
  const queue = values.QUEUE ?? (spread ? "pg-boss" : "embedded");
  const inPod = Boolean(source.KUBERNETES_SERVICE_HOST);
  return { ...values, dataDir, backupDir, backupSchedule, inPod, database, queue };
}

function parse<T>(schema: z.ZodType<T>, source: Source): T {
  const set = Object.fromEntries(
    Object.entries(source).filter(([, value]) => value !== undefined && value !== ""),
  );
  const parsed = schema.safeParse(set);
  if (parsed.success) return parsed.data;
  const lines = parsed.error.issues.map((issue) => `  ${issue.path.join(".")}: ${issue.message}`);
  throw new EnvironmentError(
    `The environment is not right:\n${lines.join("\n")}\nSee docs/self-hosting.md for every variable.`,
  );
}
