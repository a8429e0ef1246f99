/**
 * The tests that run again on a second version of Node, by the start of their paths. The others use
 * nothing that differs between versions.
 */
export const otherNodePaths: readonly string[] = [
  // These use Node's HTTP server, streams, signals, native modules or WebAssembly.
  ...["lib/db/", "lib/grader/engine/", "lib/grader/server/", "lib/server/"],
  ...["lib/sim/determinism.", "lib/sim/engines.", "tests/ops/children.", "tests/ops/start."],
  "tests/e2e/story.",
  // These use its cryptography, TLS, ICU data, file system or child processes, or V8's stack.
  ...["app/api/direct-routes.", "lib/admin/", "lib/auth/", "lib/config/", "lib/network/"],
  ...["lib/classes/basics/", "lib/classes/lti/launch.", "lib/classes/spreadsheets/"],
  ...["lib/classes/actions/roster-", "lib/classes/actions/carry-over."],
  ...["lib/classes/lti/proxy.", "scripts/launcher/load."],
  ...["lib/content/files/", "lib/content/search/publish.", "lib/content/store/"],
  ...["lib/grader/trusted/", "lib/progress/claim.", "lib/progress/queue.", "lib/site/startup."],
  ...["scripts/build-tools/run-steps.", "scripts/shared/course/", "scripts/commands/export/"],
  ...["scripts/commands/grade/", "scripts/shared/real-cluster/", "scripts/shared/student/"],
  ...["scripts/shared/settings/", "tests/attacks/attacks."],
  ...["tests/ops/backup.", "tests/ops/data-commands.", "tests/ops/hosted-postgresql."],
  ...["tests/ops/install.", "tests/ops/package.", "tests/ops/releases."],
  ...["tests/ops/without-sqlite.", "tests/ops/cluster/exec.", "tests/ops/prisma-studio."],
];
