import { readFileSync } from "node:fs";
import type { APIRequestContext, Page } from "@playwright/test";
import Papa from "papaparse";
import { toLocalTime } from "@/lib/classes/basics/time";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { createAccount, post } from "./api";
import { follow, openDialog } from "./controls";

/** A class, as its instructor reaches it through the API. */
export interface Classroom {
  /** Such as `/classes/<id>`. Pages put the language before it, and the API puts `/api`. */
  readonly path: string;
  act<T = unknown>(action: string, body: object): Promise<T>;
  /** Invites a person, and signs `client` in to their new account, which joins the class. */
  enroll(
    client: APIRequestContext,
    name: string,
    role?: "student" | "assistant",
    section?: string,
  ): Promise<void>;
}

/** Creates a class whose time zone is UTC. */
export async function createClassroom(instructor: APIRequestContext): Promise<Classroom> {
  const settings = { name: "Fall", timeZone: "UTC" };
  const { id } = await post<{ id: string }>(instructor, "/api/classes", settings);
  const path = `/classes/${id}`;
  const act = <T>(action: string, body: object) =>
    post<T>(instructor, `/api${path}/${action}`, body);
  return {
    path,
    act,
    async enroll(client, name, role = "student", section = "") {
      const { inviteCode } = await act<{ inviteCode: string }>("invite", { name, role, section });
      await createAccount(client, { name });
      await post(client, "/api/classes/join", { code: inviteCode });
    },
  };
}

/** A time as the forms of such a class take it. */
export const inMinutes = (minutes: number): string =>
  toLocalTime(Date.now() + minutes * 60_000, "UTC");

/** Downloads one of the gradebook's files, and returns its rows by heading. */
export async function exportRows(
  page: Page,
  format: keyof typeof grades.export.formats,
): Promise<Record<string, string>[]> {
  await openDialog(page, grades.export.title);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    follow(page, grades.export.formats[format].name),
  ]);
  await page.keyboard.press("Escape");
  return Papa.parse<Record<string, string>>(readFileSync(await download.path(), "utf8"), {
    header: true,
    skipEmptyLines: true,
  }).data;
}
