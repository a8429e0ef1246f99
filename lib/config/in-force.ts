import { type Environment, environmentSchema } from "./environment";
import { processCounts } from "./machine";

export interface Setting {
  readonly name: string;
  /** Empty if it has none. Secrets are masked. */
  readonly value: string;
  /** Whether the host set it; otherwise the value is the default. */
  readonly set: boolean;
}

const mask = "••••••";

/** Every setting with the value that is in force, safe to show to an admin. */
export function settingsInForce(
  env: Environment,
  source: Readonly<Record<string, string | undefined>> = process.env,
): Setting[] {
  const { web, graders } = processCounts(env);
  const values: Readonly<Record<string, unknown>> = {
    ...env,
    DATA_DIR: env.dataDir,
    BACKUP_DIR: env.backupDir,
    BACKUP_SCHEDULE: env.backupSchedule ?? "off",
    DATABASE_URL: withoutCredentials(env.database.url),
    SMTP_URL: env.SMTP_URL && withoutCredentials(env.SMTP_URL),
    NEXTAUTH_SECRET: mask,
    GRADE_SECRET: mask,
    QUEUE: env.queue,
    WEB_PROCESSES: web,
    GRADER_SIZE: graders,
  };
  return Object.keys(environmentSchema.shape).map((name) => {
    const value = String(values[name] ?? "");
    const secret = value !== "" && /SECRET|TOKEN|PASSWORD|KEY/.test(name);
    return { name, value: secret ? mask : value, set: Boolean(source[name]) };
  });
}

/** A password can also be in the query. */
function withoutCredentials(url: string): string {
  return url.replace(/\/\/.*@/, `//${mask}@`).replace(/\?.*/, "");
}
