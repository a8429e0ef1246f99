/** The unit tests that run again on a second version of Node. The others use nothing that differs between versions. */
import type { Tier } from "./tiers";

/** These use Node's HTTP server, streams, signals, native modules or WebAssembly. */
const inCi = [
  "lib/db/",
  "lib/grader/engine/",
  "lib/grader/server/",
  "lib/server/",
  "lib/sim/determinism.",
  "lib/sim/engines.",
  "tests/ops/children.",
  "tests/ops/start.",
];

/** These use its cryptography, TLS, ICU data, file system or child processes, or depend on V8's stack. */
const inFullRun = [
  ...["app/api/direct-routes.", "lib/admin/", "lib/auth/", "lib/config/"],
  ...["lib/classes/assignments/", "lib/classes/lti/launch.", "lib/classes/roster/"],
  ...["lib/content/files/", "lib/content/search/publish.", "lib/content/store/"],
  ...["lib/grader/trusted/", "lib/progress/queue.", "lib/site/startup."],
  ...["scripts/build-tools/run-steps.", "scripts/commands/course/", "scripts/commands/export/"],
  ...["scripts/commands/grade.", "scripts/commands/run/", "scripts/commands/student/"],
  ...["scripts/export-folder.", "scripts/settings.", "tests/attacks/attacks."],
  ...[
    "backup",
    "data-commands",
    "hosted-postgresql",
    "install",
    "package",
    "releases",
    "without-sqlite",
  ].map((name) => `tests/ops/${name}.`),
  "tests/ops/cluster/exec.",
];

export const otherNodePaths: Readonly<Record<Tier, readonly string[]>> = {
  quick: [],
  ci: inCi,
  all: [...inCi, ...inFullRun],
};
