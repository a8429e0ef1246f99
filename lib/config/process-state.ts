import type { EventEmitter } from "node:events";
import type { sessionClaim } from "@/lib/auth/session-cookie";
import type { WatchedContent } from "@/lib/content/files/watch";
import type { CoursePreview } from "@/lib/content/store/course-preview";
import type { ContentStore } from "@/lib/content/store/content-store";
import type { LabManifest } from "@/lib/contract/lab";
import type { Database } from "@/lib/db/client";
import type { Exchange, Incoming, Outgoing } from "@/lib/server/exchange";
import type { CountRequest } from "@/lib/server/observe";
import type { RunningServer } from "@/lib/site/startup";
import type { SitePolicy } from "./references";

interface ProcessState {
  database?: Database;
  /** Releases the lock that tells other processes that the database is in use. */
  releaseDatabase?: () => Promise<void>;
  /** Identifies the SQLite file that was opened, to notice when it is replaced. */
  databaseFile?: string | undefined;
  /** The ids of the ended sessions that the database could not store yet. */
  unstoredSignOuts?: Set<string>;
  labs?: Promise<ReadonlyMap<string, LabManifest>> | undefined;
  gradingEvents?: EventEmitter;
  shutdown?: AbortController;
  server?: Promise<RunningServer> | undefined;
  /** scripts/shared/course/preview-server.ts sets this before the site starts. */
  preview?: CoursePreview;
  /** The exporter sets this before the site starts, to learn which content each page reads. */
  exportedStore?: Promise<ContentStore>;
  /** The policy on solutions during an export. */
  exportedPolicy?: SitePolicy;
  watchedContent?: WatchedContent;
  /** Under `next dev`, this holds the store that the server's start opened. It is null once a page has taken it. */
  unclaimedStore?: ContentStore | null;
  /** The HTTP server sets this (lib/server/pace-requests.ts). */
  waitForQueuedReads?: () => Promise<void>;
  // The HTTP server (lib/server/serve.ts) calls these, and cannot import them.
  stopServer?: (requests: Promise<unknown>) => Promise<void>;
  refuseGuest?: (request: Incoming) => Promise<Outgoing | undefined>;
  sessionClaim?: typeof sessionClaim;
  countRequest?: CountRequest;
  findDirectRoute?: (method: string, pathname: string) => Exchange | undefined;
}

/**
 * State that must exist once per process. A module-level variable is not enough: Next bundles
 * routes, pages and instrumentation separately, and `next dev` reloads modules after every edit.
 */
export const processState: ProcessState = ((
  globalThis as { reconcile?: ProcessState }
).reconcile ??= {});
