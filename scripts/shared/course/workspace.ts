import { existsSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { courseRecordFile, type CourseRecord } from "@/lib/content/bundle/course-record";
import { figuresFile } from "@/lib/content/read/figures";
import { manifestFile } from "@/lib/content/course/manifest";
import type { Refusals } from "@/lib/lab-folder/refusals";
import { listUnitTests, sourcesOf } from "../../build-tools/project-files";
import { courseSteps } from "../../build-tools/course-steps";
import { ownFilesRecord } from "@/lib/content/check/strictness";
import { type OwnParts, readOwnParts } from "../../build-tools/project";
import type { Step } from "../../build-tools/run-steps";
import { WatchedTree } from "../../build-tools/watched-tree";
import { isCheckout, root as platform } from "../../launcher/root.mjs";
import { CourseError } from "./course-entry";
import { combine } from "./combine";
import { withoutDrafts } from "./drafts";
import { canMirrorInto, courseParts, mirror, readTree, type Tree } from "./mirror";
import { copyPackages, linkPackages } from "./packages";

/** The built-in course, the code that labs import, and the files that the preview and an author's editor read. */
const sharedPlatformPaths = [
  ...["cluster", "content", "labs", "schemas", "tsconfig.json", "tsconfig.paths.json"],
  ...["package.json", "LICENSE", "NOTICE", "prisma"],
  ...["lib/files", "lib/yaml", "lib/contract", "lib/sim", "lib/grader"],
];

/** A course needs at least one lesson, and a planned one has no files. */
const emptyManifest =
  "modules: [{ id: empty, title: …, summary: …, lessons: [{ id: empty, planned: … }] }]\n";
const emptyCourse: Tree = new Map([[manifestFile, Buffer.from(emptyManifest)]]);

interface WorkspaceOptions {
  readonly keepsDrafts?: boolean;
  /** These labs are left out with the drafts. */
  readonly refusals?: Refusals;
}

/** A folder in which a course's files are combined with the platform's, and built. */
export class Workspace {
  readonly course: string;
  readonly folder: string;
  /** Whether the course had figures of its own when the command started. */
  readonly hasFigures: boolean;
  readonly #keepsDrafts: boolean;
  readonly #refusals: Refusals | undefined;
  readonly #ownFiles: WatchedTree;
  #platformFiles: Tree | undefined;
  #mirrored: Tree | undefined;

  constructor(
    course: string,
    folder: string,
    { keepsDrafts = true, refusals }: WorkspaceOptions = {},
  ) {
    this.#keepsDrafts = keepsDrafts;
    this.#refusals = refusals;
    this.course = course;
    this.folder = folder;
    this.hasFigures = existsSync(path.join(course, figuresFile));
    this.#ownFiles = new WatchedTree(course, courseParts);
  }

  get own(): OwnParts {
    return readOwnParts(this.folder)!;
  }

  steps(): Step[] {
    return courseSteps(this.folder, this.own);
  }

  /**
   * Copies the course's current files in.
   * @returns false if they have not changed since the last copy
   * @throws CourseError, and then changes nothing
   */
  update(): boolean {
    if (!this.#ownFiles.refresh() && this.#mirrored) return false;
    this.#copyIn(this.#ownFiles.files);
    return true;
  }

  /**
   * Like the first {@link update}. If a mistake keeps the course from being combined, an empty course
   * takes its place until the next edit, so that a preview can start and show the mistake.
   * @returns that mistake
   * @throws CourseError if no course can be built here
   */
  updateOrUseEmptyCourse(): CourseError | undefined {
    try {
      this.update();
      return undefined;
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      this.#copyIn(emptyCourse);
      return error;
    }
  }

  #copyIn(courseFiles: Tree): void {
    this.#validateCourse(this.#ownFiles.files);
    this.#platformFiles ??= this.#readPlatform();
    const combined = combine(this.#platformFiles, courseFiles);
    const files = this.#keepsDrafts ? combined : withoutDrafts(combined, this.#refusals);
    const ownFiles = [...courseFiles.keys()].filter(
      (file) => files.has(file) || !combined.has(file),
    );
    files.set(".gitignore", Buffer.from("*\n"));
    files.set(ownFilesRecord, Buffer.from(JSON.stringify(ownFiles)));
    files.set(courseRecordFile, Buffer.from(JSON.stringify(describeCourse(this.course))));
    const previous = this.#mirrored;
    // If writing fails halfway, the next call tries again and compares every file.
    this.#mirrored = undefined;
    mirror(this.folder, files, previous);
    this.#providePackages();
    this.#mirrored = files;
  }

  #readPlatform(): Tree {
    // For figures, Next builds the whole site in the workspace.
    const files = readTree(platform, this.hasFigures ? sourcesOf(platform) : sharedPlatformPaths);
    for (const file of listUnitTests([...files.keys()])) files.delete(file);

    return files;
  }

  #providePackages(): void {
    if (this.hasFigures) return copyPackages(this.folder);
    linkPackages(this.folder);
    // The site would otherwise be served from a Next build for figures that are gone.
    rmSync(path.join(this.folder, ".next"), { recursive: true, force: true });
  }

  #validateCourse(courseFiles: Tree): void {
    if (!courseFiles.has(manifestFile)) {
      throw new CourseError(
        `${this.course} has no ${manifestFile}. To start a course, run the command: new course <folder>`,
      );
    }
    if (!canMirrorInto(this.folder)) {
      throw new CourseError(
        `The course would be built in ${this.folder}, which has other files. Set COURSE_WORKSPACE to a new or empty folder.`,
      );
    }
    if (!courseFiles.has(figuresFile)) return;
    if (!isCheckout) {
      throw new CourseError(
        `${figuresFile} adds figures with React code of their own. They are compiled into the site, and this package has only the finished site.\nBuild this course with a git checkout of Reconcile or its builder image, or remove the file. See "Figures" in docs/own-course.md.`,
      );
    }
    if (!this.hasFigures)
      throw new CourseError(`${figuresFile} is new. Restart the preview to see its figures.`);
  }
}

export function describeCourse(folder: string): CourseRecord {
  // Upgrading a scoped package does not change the time of node_modules itself.
  const records = [
    "node_modules",
    "node_modules/.package-lock.json",
    "pnpm-lock.yaml",
    "yarn.lock",
  ];
  const packagesChangedAt = records.map(
    (name) => statSync(path.join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0,
  );
  return { folder, packagesChangedAt, references: process.env.REFERENCES };
}
