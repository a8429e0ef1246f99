/** The file name of the students' commands, which the site offers for download. */
export const studentPackageName = "reconcile-student.tgz";

/** Its path in a project. It is beside the grader, so every image and course gets it with that. */
export const studentPackagePath = `build/grader/${studentPackageName}`;

/**
 * The site refuses commands that name a lower number. Raise it when installed commands can no
 * longer run the site's labs. A new field in a report or a response needs no new number.
 */
export const commandsProtocol = 2;

/** The file at a site's root in which those commands look up its cluster and missions. */
export const siteIndexName = "reconcile-student.json";
