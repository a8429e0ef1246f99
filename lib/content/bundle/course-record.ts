/** In a course's workspace, this file holds a {@link CourseRecord}. */
export const courseRecordFile = "course-record.json";

/** The inputs of a text's bundle that are outside the workspace. A change rebuilds the lessons. */
export interface CourseRecord {
  /** The course's own folder, in which its packages are installed. */
  readonly folder: string;
  /** Changes whenever a package is installed, upgraded or removed. */
  readonly packagesChangedAt: readonly number[];
  /** The host's `REFERENCES` setting. */
  readonly references?: string | undefined;
}
