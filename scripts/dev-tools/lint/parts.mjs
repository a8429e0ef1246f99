/**
 * Who may import whom; docs/architecture.md says why. Each part may import itself. A file belongs to the first part that matches
 * its path without the extension, and a file that belongs to none may not be imported.
 */
export const parts = {
  sim: { files: "lib/sim", mayImport: [] },
  contract: { files: "lib/contract", mayImport: ["sim"] },
  "grader-harness": { files: "lib/grader/harness", mayImport: ["sim", "contract"] },
  "under-vitest": {
    files: "lib/grader/under-vitest",
    mayImport: ["sim", "contract", "grader-harness", "labs-api"],
  },
  grader: {
    files: "lib/grader",
    mayImport: ["sim", "contract", "grader-harness", "config", "browser", "files", "yaml"],
  },
  "labs-api": { files: "labs/api", mayImport: ["sim"] },
  views: { files: "labs/views", mayImport: ["labs-view", "cluster-ui", "ui"] },
  "labs-view": {
    files: "labs/[^/]+/view",
    mayImport: ["sim", "labs", "labs-api", "contract", "i18n", "ui", "browser"],
  },
  labs: { files: "labs", mayImport: ["sim", "labs-api", "contract", "grader-harness"] },
  "cluster-ui": {
    files: "cluster/ui",
    mayImport: [
      ...["sim", "contract", "labs-api", "labs", "labs-view", "cluster"],
      ...["i18n", "ui", "browser"],
    ],
  },
  cluster: {
    files: "cluster",
    mayImport: ["sim", "contract", "grader-harness", "labs-api", "labs"],
  },
  "lab-folder": {
    files: "lib/lab-folder",
    mayImport: ["contract", "grader", "content", "files", "yaml"],
  },
  "student-folder": {
    files: "lib/student-folder",
    mayImport: ["contract", "grader", "content", "i18n", "config"],
  },
  browser: { files: "lib/browser", mayImport: [] },
  // It imports only the types of its fields.
  "process-state": {
    files: "lib/config/process-state",
    mayImport: ["auth", "config", "contract", "content", "db", "server", "site"],
  },
  config: { files: "lib/config", mayImport: [] },
  files: { files: "lib/files", mayImport: ["contract"] },
  search: { files: "lib/search", mayImport: [] },
  yaml: { files: "lib/yaml", mayImport: ["i18n"] },
  i18n: { files: "lib/i18n", mayImport: [] },
  network: { files: "lib/network", mayImport: ["i18n"] },
  server: { files: "lib/server", mayImport: ["config", "process-state", "i18n"] },
  db: { files: "lib/db", mayImport: ["config", "process-state", "network", "files"] },
  content: {
    files: "lib/content",
    mayImport: ["db", "config", "process-state", "i18n", "contract", "files", "search", "yaml"],
  },
  auth: { files: "lib/auth", mayImport: ["db", "config", "process-state", "i18n", "network"] },
  progress: {
    files: "lib/progress",
    mayImport: ["browser", "db", "auth", "config", "i18n", "contract"],
  },
  classes: {
    files: "lib/classes",
    mayImport: ["db", "auth", "progress", "config", "i18n", "contract", "network"],
  },
  admin: { files: "lib/admin", mayImport: ["db", "auth", "progress", "classes", "config", "i18n"] },
  ui: { files: "lib/ui", mayImport: ["browser", "sim", "i18n", "contract", "labs-api", "search"] },
  site: {
    files: "lib/site",
    mayImport: [
      ...["contract", "config", "i18n", "db", "grader", "content", "classes", "auth", "progress"],
      ...["server", "admin", "process-state", "browser", "lab-folder", "files"],
    ],
  },
  app: {
    files: "app|proxy|instrumentation",
    mayImport: [
      "browser",
      "sim",
      "grader",
      "contract",
      "grader-harness",
      "config",
      "i18n",
      "db",
      "content",
      "classes",
      "auth",
      "progress",
      "server",
      "site",
      "process-state",
      "admin",
      "ui",
      "views",
      "labs-view",
      "cluster-ui",
      "labs-api",
      "student-folder",
      "yaml",
    ],
  },
};
