import { localeOfText } from "@/lib/content/files/text-file";
import { courseRecordFile } from "@/lib/content/bundle/course-record";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { missionBugs } from "./cluster/mission-bugs";
import { type OwnParts, toolFile } from "./project";
import { publishLabs } from "./publish-labs";
import { runCompiler } from "./run-node";
import type { Step } from "./run-steps";

/**
 * The build of a course, on top of the platform's finished one. The steps have the names of their
 * counterparts in steps.ts.
 *
 * @param only the labs to build; all of the course's own if empty
 */
export function courseSteps(
  workspace: string,
  own: OwnParts,
  only: readonly string[] = [],
): Step[] {
  const tool = (name: string, ...args: string[]) =>
    runCompiler([toolFile(`${name}.mjs`), ...args], workspace);
  const ownCode = own.files.filter((file) => file.startsWith("labs/") && !localeOfText(file));

  return [
    {
      name: "labs",
      title: "labs",
      after: [],
      reads: [
        platformRecord,
        "content/course.yaml",
        ...ownCode,
        ...only.map((id) => `labs/${id}/solution`),
      ],
      makes: (only.length > 0 ? only : own.labs).map((id) => `build/labs/${id}`),
      run: () => tool("labs-step", ...only),
    },
    {
      name: "lab-tests",
      title: "labs' tests against wrong code",
      after: ["labs"],
      reads: [],
      makes: own.labs.map((id) => `build/tested-labs/${id}`),
      run: async () => (own.labs.length > 0 ? tool("test-labs", ...own.labs) : []),
    },
    {
      name: "cluster",
      title: "cluster",
      after: [],
      reads: [platformRecord],
      given: [...missionBugs(workspace).keys()],
      makes: ["build/cluster/version"],
      run: () => tool("course-cluster"),
    },
    {
      name: "lessons",
      title: "lessons",
      // A tour runs on the built cluster.
      after: ["labs", "cluster"],
      reads: ["content", "labs", courseRecordFile],
      makes: ["build/content", "build/content-check.json"],
      run: () => tool("content"),
    },
    {
      name: "sandbox",
      title: "labs for the browser",
      after: ["labs"],
      reads: [],
      makes: own.labs.map((id) => `public/_reconcile/labs/${id}`),
      async run() {
        publishLabs(workspace, { only: own.labs });
        // By now, the workspace may have another lab, which is not built yet.
        return own.labs.length > 0 ? tool("mistakes", ...own.labs) : [];
      },
    },
  ];
}
