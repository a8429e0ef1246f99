/** A site of release 1.3 does not let a token list submissions. Its progress names each lab's first pass. */
import type { AskSite } from "@/lib/student-folder/own-code";
import type { Progress } from "../commands";
import { TokenRefused } from "../site";

export function withSubmissionList(ask: AskSite): AskSite {
  return async <Answer>(route: string): Promise<Answer> => {
    try {
      return await ask<Answer>(route);
    } catch (error) {
      const [, listed] = /^\/api\/submissions\?lab=(.*)$/.exec(route) ?? [];
      if (!listed || !(error instanceof TokenRefused)) throw error;

      const { passes } = await ask<Progress>("/api/progress");
      const submissions = passes
        .filter(({ lab }) => lab === listed)
        .map(({ submissionId }) => ({ id: submissionId, verdict: "passed" }));
      return { submissions } as Answer;
    }
  };
}
