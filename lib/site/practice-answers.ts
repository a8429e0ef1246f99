import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import { areAnswersWithheld } from "@/lib/classes/secrecy/access";
import { classSite } from "./classes";
import { serverReady } from "./startup";

/**
 * Whether a running exam withholds the answers that a visitor would practice with.
 * @param questions all of the course's quiz questions, or all of its generators
 */
export async function isPracticeWithheld(
  findViewer: () => Promise<Viewer | null>,
  questions: readonly { readonly id: string; readonly examOnly?: boolean }[],
): Promise<boolean> {
  if (isStaticSite()) return false;
  await serverReady();
  const practiced = questions.filter(({ examOnly }) => !examOnly);
  return areAnswersWithheld(await classSite(), await findViewer(), practiced);
}
