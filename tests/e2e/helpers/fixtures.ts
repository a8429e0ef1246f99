import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  test as base,
  type BrowserContext,
  type BrowserContextOptions,
  type Page,
} from "@playwright/test";
import { createAccount } from "./api";
import { type Classroom, createClassroom } from "./classroom";
import { OwnServer } from "./own-server";
import { giveRole } from "./shared-admin";

interface Fixtures {
  /** Opens a page for another person or device, with cookies and storage of its own. */
  newPage: (options?: BrowserContextOptions) => Promise<Page>;
  /**
   * A new class. `page` is signed in as its instructor, Grace. A class that holds an exam or
   * withholds a solution needs `testWithOwnServer`, because everybody else on its site is refused
   * too. So here `act` assigns work with open solutions. A page's form would withhold them.
   */
  classroom: Classroom;
  /** The folder in which `startServer` keeps its data. */
  dataDir: string;
  /**
   * Starts a server for this test alone. It is only for a test that needs a setting, a restart or
   * an empty database, because a start costs seconds. A later call uses the same data and port.
   */
  startServer: (env?: Readonly<Record<string, string>>) => Promise<OwnServer>;
}

function withOpenSolutions(action: string, body: object): object {
  const open = (terms: object): object => ({ withholdReference: false, ...terms });
  if (action === "assign") return open(body);
  const { assignments } = body as { assignments?: object[] };
  return assignments ? { ...body, assignments: assignments.map(open) } : body;
}

export const test = base.extend<Fixtures>({
  async newPage({ browser }, provide) {
    const contexts: BrowserContext[] = [];
    await provide(async (options) => {
      const context = await browser.newContext(options);
      contexts.push(context);
      return context.newPage();
    });
    await Promise.all(contexts.map((context) => context.close()));
  },

  async classroom({ page }, provide) {
    const { id } = await createAccount(page.request, { name: "Grace" });
    await giveRole(id, "instructor");
    const classroom = await createClassroom(page.request);
    await provide({
      ...classroom,
      act: (action, body) => classroom.act(action, withOpenSolutions(action, body)),
    });
  },

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from it.
  async dataDir({}, provide) {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile own server "));
    await provide(folder);
    rmSync(folder, { recursive: true, force: true });
  },

  async startServer({ dataDir }, provide) {
    let server: OwnServer | undefined;
    await provide(async (env) => (server = await OwnServer.start(dataDir, server?.port, env)));
    await server?.stop("SIGKILL");
  },
});

interface OwnServerFixtures {
  /** The server's environment variables, for `test.use`. */
  settings: Readonly<Record<string, string>>;
  server: OwnServer;
}

/**
 * All pages and requests of such a test go to a new server, whose admin is the class's instructor.
 */
export const testWithOwnServer = test.extend<OwnServerFixtures>({
  settings: [{}, { option: true }],
  server: async ({ startServer, settings }, provide) => provide(await startServer(settings)),
  baseURL: ({ server }, provide) => provide(server.url),

  async classroom({ page, server }, provide) {
    await createAccount(page.request, { name: "Grace", adminToken: await server.adminToken() });
    await provide(await createClassroom(page.request));
  },
});
