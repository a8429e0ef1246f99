"use client";
import {
  type BrowserGrader,
  type BrowserGraderOptions,
  createBrowserGrader,
  defaultSeed,
} from "@/lib/grader/browser/client";
import { lensOf } from "@/labs/views";
import { sameFiles } from "@/lib/contract/report";
import type { Drafts, Runs, Submissions } from "@/lib/contract/work";
import type { Locale } from "@/lib/i18n/locales";
import { labRuns, labSubmissions } from "@/lib/progress/client";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { noteReader } from "@/lib/progress/client/reader";
import { noteGrade } from "@/lib/progress/client/note-grade";
import { exchangedRecords, openRecords } from "@/lib/progress/client/reader-records";
import type {
  InCluster,
  WorkspaceLab,
  WorkspaceServices,
  WorkspaceSubmissions,
} from "@/lib/ui/workspace/types";
import { fetchBorrowed } from "./borrowed.client";
import { createDebugging } from "./debugging.client";
import { readersDrafts } from "./readers-drafts.client";
import { fetchLatestSubmissions } from "./latest-submission";
import { createOfferFinder } from "./partial-solution.client";
import { solutionsOf } from "./solutions.client";

interface Options {
  readonly lab: WorkspaceLab;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
  /** Omitted by a lesson's opening and by "Break it", which never show the solution. */
  readonly solutionUrl?: string;
  readonly borrowedUrl?: string | undefined;
  readonly inCluster?: InCluster | undefined;
  readonly locale: Locale;
}

/**
 * The workspace's services in this browser. Those that hold resources (frames, channels, timers)
 * are created on first use, and closed by the function that `start` returns. They can then be
 * created again, as React's strict mode requires.
 */
export function createServices({
  lab,
  grader,
  solutionUrl = "",
  borrowedUrl,
  inCluster,
  locale,
}: Options): WorkspaceServices & { start(): () => void } {
  const lazyGrader = createLazy<BrowserGrader>(() => createBrowserGrader({ lab, ...grader }));
  const drafts = createLazy(() => readersDrafts(lab.id));
  return {
    loadLens: () => lensOf(lab.id),
    runner: {
      warm: () => lazyGrader.get().warm(),
      check: (files) => lazyGrader.get().check(files),
      run: (files, options) => lazyGrader.get().run(files, options),
    },
    debugging: createDebugging(lab, grader, lazyGrader.get),
    drafts: delegateDrafts(drafts.get),
    items: pageItems,
    runs: runsOf(lab),
    submissions: submissionsOf(lab),
    solutions: solutionsOf(solutionUrl, locale),
    ...(borrowedUrl && { loadBorrowed: () => fetchBorrowed(borrowedUrl) }),
    ...(inCluster?.runsOwnCode && { findOffer: createOfferFinder(lab, grader, inCluster) }),
    start() {
      // The draft comes from the account now, so the finished stages must be as recent.
      noteReader({ askedAt: 0 });
      void exchangedRecords().catch(() => undefined);
      return () => {
        lazyGrader.end((it) => it.dispose());
        drafts.end((it) => it.close());
      };
    },
  };
}

/** Creates a value on the first `get`, and again on the first `get` after `end`. */
function createLazy<T>(make: () => T): { get(): T; end(close: (it: T) => void): void } {
  let instance: { readonly it: T } | undefined;
  return {
    get: () => (instance ??= { it: make() }).it,
    end(close) {
      if (instance) close(instance.it);
      instance = undefined;
    },
  };
}

/** Forwards each call to the current drafts, because those are recreated after they are closed. */
function delegateDrafts(get: () => Drafts): Drafts {
  return {
    load: () => get().load(),
    save: (...edit) => get().save(...edit),
    starter: () => get().starter(),
    flush: () => get().flush(),
    history: () => get().history(),
    resolve: (files) => get().resolve(files),
    status: () => get().status(),
    subscribe: (listener) => get().subscribe(listener),
  };
}

function runsOf(lab: WorkspaceLab): Runs {
  const records = async () =>
    labRuns({
      progress: await openRecords(),
      lab: lab.id,
      labVersion: lab.version,
    });
  return {
    load: async () => (await records()).load(),
    async keep(run, evidence) {
      const runs = await records();
      const { last } = await runs.load();
      // A run that finishes a stage must not count as an edit after that stage.
      const editedAt = evidence[0]?.at ?? Date.now();
      // The next step stays in this lab until a stage is finished. Running the same code again changes nothing.
      if (!lab.isBreakIt && (!last || !sameFiles(last.files, run.files)))
        noteReader({ lab: lab.id, editedAt });
      await runs.keep(run, evidence);
    },
  };
}

function submissionsOf(lab: WorkspaceLab): WorkspaceSubmissions {
  const submissions = labSubmissions({ lab: lab.id, labVersion: lab.version, seed: defaultSeed });
  function noteResult(submission: Awaited<ReturnType<Submissions["submit"]>>): void {
    if (submission.state === "graded") noteGrade(lab.id, submission.report);
  }
  return {
    async submit(...sent) {
      const submission = await submissions.submit(...sent);
      noteResult(submission);
      return submission;
    },
    watch: (id, listener) =>
      submissions.watch(id, (submission) => {
        noteResult(submission);
        listener(submission);
      }),
    latest: () => fetchLatestSubmissions(lab.id),
  };
}
