/**
 * A platform is an LMS that an admin has registered. This file stores its identity and its URLs.
 */
import * as z from "zod";
import { requireRole, type Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { runInSnapshot } from "@/lib/db/snapshot";
import * as messages from "@/lib/i18n/messages/lti";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { type FieldMapping, type Fields, mergeEdit, readEdit } from "../model/edits";

export type Platform = Awaited<ReturnType<Database["ltiPlatform"]["findFirstOrThrow"]>>;

export const webUrl = z.url({ protocol: /^https?$/ }).max(2000);
const text = z.string().trim().min(1).max(500);

export const platformSchema = z.object({
  name: z.string().overwrite(visibleText).pipe(text),
  issuer: text,
  clientId: text,
  // The ids of the site's installations in the LMS. The list can be long, because Canvas creates
  // one for each course that installs the site.
  deployments: z
    .string()
    .trim()
    .min(1)
    .max(100_000)
    .transform((ids) => ids.split(/[\s,]+/).join(" ")),
  authUrl: webUrl,
  tokenUrl: webUrl,
  jwksUrl: webUrl,
  audience: z
    .string()
    .trim()
    .max(500)
    .transform((audience) => audience || null)
    .nullish(),
});

type PlatformInput = z.infer<typeof platformSchema>;

export function toPlatformFields(platform: PlatformInput): Fields {
  const names = platformSchema.keyof().options;
  return Object.fromEntries(names.map((name) => [name, platform[name] ?? ""]));
}

const platformMapping: FieldMapping<PlatformInput> = {
  read: toPlatformFields,
  write: (_input, fields) => platformSchema.parse(fields),
  describe(name, stored, locale) {
    const labels: Fields = messages[locale].admin.fields;
    return [labels[name] ?? name, stored[name]];
  },
};

/** The platform of a launch. An admin may have removed it since the launch began. */
export async function platformOf(db: Database, launch: { platformId: string }): Promise<Platform> {
  const platform = await db.ltiPlatform.findUnique({ where: { id: launch.platformId } });
  if (!platform) throw new Problem("lti-unregistered");
  return platform;
}

/** Whether any LMS is registered. Guests may know that, but not which. */
export async function hasPlatforms(db: Database): Promise<boolean> {
  return (await db.ltiPlatform.count()) > 0;
}

export async function listPlatforms(db: Database, viewer: Viewer): Promise<Platform[]> {
  requireRole(viewer, "admin");
  return db.ltiPlatform.findMany({ orderBy: { name: "asc" } });
}

/** Admins only: the site trusts what a platform signs, and calls the URLs that it names. */
export async function savePlatform(
  db: Database,
  viewer: Viewer,
  input: unknown,
): Promise<Platform> {
  requireRole(viewer, "admin");
  const { data } = platformSchema.safeParse(input);
  if (!data) throw new Problem("lti-platform-invalid");
  const where = { issuer_clientId: { issuer: data.issuer, clientId: data.clientId } };
  const edit = readEdit(input);
  if (!edit) return db.ltiPlatform.upsert({ where, create: data, update: data });

  return runInSnapshot(db, async (tx) => {
    const stored = await tx.ltiPlatform.findUnique({ where });
    if (!stored) throw new Problem("not-found");
    const merged = mergeEdit(platformMapping, data, edit, toPlatformFields(stored));
    return merged ? tx.ltiPlatform.update({ where, data: merged }) : stored;
  });
}

export async function removePlatform(db: Database, viewer: Viewer, id: string): Promise<void> {
  requireRole(viewer, "admin");
  await db.ltiPlatform.deleteMany({ where: { id } });
}
