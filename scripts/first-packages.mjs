/**
 * Selects the packages that `npm start` installs before the site serves. It adds the others while
 * the site runs. If the build fails without them, it adds them at once and builds again, so a wrong
 * name here costs only time.
 */
import path from "node:path";

const canWait = [
  // Tests and checks use these.
  /^(@playwright\/test|puppeteer-core|selenium-webdriver|axe-core|vitest|fake-indexeddb)$/,
  /^(kubernetes-models|oidc-provider|smtp-server|oxlint|oxlint-tsgolint|typescript7)$/,
  /^@types\/(oidc-provider|selenium-webdriver|smtp-server)$/,
  // Only the student's commands use a proxy.
  /^proxy-agent$/,
  // Only the README's recording uses sharp, because next.config.mjs turns off image optimization.
  /^sharp$/,
  // The built-in lessons have no Mermaid diagrams, and lessons are compiled while the site runs.
  /^mermaid$/,
  // Prisma's other commands use these, and `prisma generate` does not.
  /^(mysql2|postgres|@electric-sql\/.*|@prisma\/(query-plan-executor|streams-local))$/,
];
/** The first build reads files of these packages, but loads none of their dependencies. */
const needsNoDependencies = ["@kubernetes/client-node", "@prisma/studio-core"];
const kinds = ["dependencies", "devDependencies", "optionalDependencies", "peerDependencies"];

/** A copy of package.json, or of an entry in the lock file, without the dependencies that can wait. */
export function withFirstDependencies(entry, name = "") {
  const isNeeded = ([dependency]) =>
    !needsNoDependencies.includes(name) && !canWait.some((pattern) => pattern.test(dependency));
  const lists = kinds
    .filter((kind) => entry[kind])
    .map((kind) => [kind, Object.fromEntries(Object.entries(entry[kind]).filter(isNeeded))]);
  return { ...entry, ...Object.fromEntries(lists) };
}

/** A copy of the lock file that has only the first packages. */
export function withFirstPackages(lock) {
  const packages = {};
  const visit = (folder, name) => {
    if (folder === undefined || packages[folder]) return;
    const entry = (packages[folder] = withFirstDependencies(lock.packages[folder], name));
    for (const kind of kinds)
      for (const dependency of Object.keys(entry[kind] ?? {}))
        if (kind !== "peerDependencies" || !entry.peerDependenciesMeta?.[dependency]?.optional)
          visit(folderOf(lock, dependency, folder), dependency);
  };
  visit("");
  return { ...lock, packages };
}

/** Finds a dependency as Node does: in the package's own folder, and then in the enclosing ones. */
function folderOf(lock, name, from) {
  const folder = path.posix.join(from, "node_modules", name);
  if (lock.packages[folder]) return folder;
  if (from === "") return undefined;
  return folderOf(lock, name, from.replace(/\/?node_modules\/(@[^/]+\/)?[^/]+$/, ""));
}
