/** The parts of a build that a server reads. */
export const servedBuildFolders: readonly string[] = [
  ...["build/api", "build/cluster", "build/content", "build/editor"],
  ...["build/grader", "build/labs", "build/roster", "build/sandbox"],
];

/** The folder in build/ where an export keeps what it has rendered. A copy of the build has no use for it. */
export const savedRendersName = "exported";
