"use client";
import {
  type BrowserGrader,
  type BrowserGraderOptions,
  createBrowserGrader,
  defaultSeed,
} from "@/lib/grader/browser/client";
import { lensOf } from "@/labs/views";
import { fetchText } from "@/lib/browser/download";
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
import { createHiddenTests } from "./hidden-tests.client";
import { readersDrafts } from "./readers-drafts.client";
import { fetchLatestSubmissions } from "./latest-submission";
import { createLazy } from "./lazy";
import { createOfferFinder } from "./partial-solution.client";
import { solutionsOf } from "./solutions.client";

interface Options {
  readonly lab: WorkspaceLab;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
  /** Omitted by a lesson's opening and by "Break it", which never show the solution. */
  readonly solutionUrl?: string;
  readonly taskUrl?: string;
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
  taskUrl,
  borrowedUrl,
  inCluster,
  locale,
}: Options): WorkspaceServices & { start(): () => void } {
  const lazyGrader = createLazy<BrowserGrader>(() => createBrowserGrader({ lab, ...grader }));
  const drafts = createLazy(() => readersDrafts(lab.id));
  const hiddenTests = lab.tests.some(({ hidden }) => hidden)
    ? createHiddenTests(lab, grader, locale)
    : undefined;
  const offers = inCluster?.runsOwnCode ? createOfferFinder(lab, grader, inCluster) : undefined;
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
    ...(hiddenTests && { hiddenTests }),
    ...(taskUrl && { loadTasks: async () => JSON.parse(await fetchText(taskUrl)) }),
    ...(offers && { findOffer: offers.find }),
    start() {
      // The draft comes from the account now, so the finished stages must be as recent.
      noteReader({ askedAt: 0 });
      void exchangedRecords().catch(() => undefined);
      return () => {
        lazyGrader.end((it) => it.dispose());
        hiddenTests?.close();
        offers?.close();
        drafts.end((it) => it.close());
      };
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
