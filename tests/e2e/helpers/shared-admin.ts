/**
 * The admin of the server that all tests share. Tests use it only to give their own accounts a
 * role.
 */
import { expect, type FullConfig, request } from "@playwright/test";
import { createAccount } from "./api";

/**
 * Playwright's global setup. It uses the first start's token, and passes the admin's cookies to the
 * workers.
 */
export default async function createSharedAdmin({ projects }: FullConfig): Promise<void> {
  const adminToken = process.env.E2E_ADMIN_TOKEN;
  if (!adminToken) return;
  const client = await request.newContext({ baseURL: projects[0]?.use.baseURL });
  await createAccount(client, { name: "Admin", adminToken });
  process.env.E2E_ADMIN_STATE = JSON.stringify(await client.storageState());
  await client.dispose();
}

export async function giveRole(userId: string, role: "instructor" | "admin"): Promise<void> {
  const state = process.env.E2E_ADMIN_STATE;
  if (!state) {
    throw new Error(
      "This test needs an admin. With E2E_BASE_URL, set E2E_ADMIN_TOKEN to the token that the server printed at its first start.",
    );
  }
  const admin = await request.newContext({ storageState: JSON.parse(state) });
  await expect(
    await admin.patch(`/api/admin/users/${userId}`, { data: { role }, timeout: 0 }),
  ).toBeOK();
  await admin.dispose();
}
