import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { readEnvironment } from "@/lib/config/environment";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { loadSettings } from "./load";
import { separateData } from "./preview-data";
import { serverSettings } from "./setting-names";

function enterFolder(files: Record<string, string>) {
  const { root } = temporaryProject(files);
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of [...serverSettings, "RECONCILE_PREVIEW_DATA"]) vi.stubEnv(name, undefined);
  vi.stubEnv("RECONCILE_FOLDER", root);
  return root;
}

/** The settings of a preview in a folder that has a database, no releases, and this `.env`. */
function startPreview(settings: Record<string, string>) {
  const lines = Object.entries(settings).map(([name, value]) => `${name}="${value}"\n`);
  const root = enterFolder({ "data/reconcile.db": "", ".env": lines.join("") });

  // The preview of a course with figures does this twice.
  for (let run = 0; run < 2; run++) {
    loadSettings();
    separateData();
  }

  return { ownData: path.join(root, "data", "preview"), env: readEnvironment(process.env) };
}

it("never opens the database in the site's data folder", () => {
  const { ownData, env } = startPreview({});
  expect(env.database.url).toBe(`file:${path.join(ownData, "reconcile.db")}`);
});

it("uses none of the site's services and keys", () => {
  const ofSite = {
    DATABASE_URL: "postgresql://db.example.org/site",
    ROLE: "web",
    QUEUE: "pg-boss",
    BACKUP_DIR: "/mnt/backups",
    BACKUP_SCHEDULE: "0 3 * * *",
    NEXTAUTH_URL: "https://learn.example.org",
    TRUST_PROXY: "1",
    NEXTAUTH_SECRET: "s".repeat(32),
    GRADE_SECRET: "g".repeat(32),
    GITHUB_ID: "id",
    GITHUB_SECRET: "secret",
    OIDC_ISSUER: "https://id.example.org",
    OIDC_CLIENT_ID: "id",
    OIDC_CLIENT_SECRET: "secret",
    SMTP_URL: "smtps://mail.example.org",
    MAIL_FROM: "learn@example.org",
  };
  const { env } = startPreview(ofSite);
  for (const setting of Object.entries(ofSite)) expect(env).not.toHaveProperty(...setting);
});

it("makes no backups", () => {
  expect(startPreview({}).env.backupSchedule).toBeUndefined();
});

it("shows a private course to nobody whom the site would refuse", () => {
  const limits = {
    REQUIRE_SIGN_IN: "1",
    REGISTRATION: "closed",
    REFERENCES: "never",
  };
  expect(startPreview(limits).env).toMatchObject(limits);
});
