/** How imports lead to a lab's files. A module's id is its path, without the ending if that is ".ts". */

export const toModuleId = (path: string): string => path.replace(/\.ts$/, "");

export const toFileName = (id: string): string =>
  /\.([cm]?js|[cm]ts|json)$/.test(id) ? id : `${id}.ts`;

const namePart = String.raw`[\p{L}\p{M}\p{N}_$@+,()[\] -]+`;

/** Matches the paths that a student's file may have. None of them leaves its folder. */
export const studentFileName = new RegExp(`^${namePart}([./]${namePart})*\\.m?[jt]s$`, "u");

/** A file's name in stack traces, in which spaces, parentheses and `@` separate the parts. */
export const toStackName = (path: string): string =>
  `student/${path.replace(/[ ()@]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)}`;

/**
 * The ids of the modules that an import may mean, in the order in which they are tried.
 * @param target the imported path, relative to the folder of the modules
 */
export function listModuleIds(target: string): string[] {
  const path = target.replace(/\/$/, "");
  // TypeScript's files are often imported by the names that they would be compiled to.
  const written = [path.replace(/\.[jt]s$/, ""), path, path.replace(/\.mjs$/, ".mts")];
  const index = path === "" || path === "." ? "index" : `${path}/index`;
  const completed = [".js", ".mjs", ".mts", ".json", ".d"].map((ending) => path + ending);
  return [...new Set([...written, ...completed, index, `${index}.js`, `${index}.mjs`])];
}

/** Matches the specifiers with which a Vitest file may mean a file of its project. */
export const localSpecifier = /^(\.|[@~]\/|src\/)/;

/**
 * A test file comes from a project with other folders, so `./queue`, `../src/queue.js` and
 * `./solution/queue` all mean the student's queue.ts.
 * @param target the imported path, relative to the lab's folder
 */
export function findStudentModule(ids: readonly string[], target: string): string | undefined {
  const longestFirst = ids.toSorted((a, b) => b.length - a.length);
  const student = listModuleIds(target)
    .map((name) => longestFirst.find((id) => `/${name}`.endsWith(`/${id}`)))
    .find(Boolean);
  // Otherwise any misspelled import would mean index.ts.
  const namesIndex = /(^|\/)(\.\.?|index(\.\w+)?|src|lib|starter|solution)\/?$/.test(target);
  return /^index(\.m?js)?$/.test(student ?? "") && !namesIndex ? undefined : student;
}
