/**
 * Which question generators a browser may get. A generator's script contains reference solutions in
 * compiled form. The built-in ones are public, and the cluster and the figures already send them in
 * that form. Those of a course's own labs follow the policy on references.
 */
import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import { explainRefusal } from "@/lib/classes/secrecy/explain";
import { getGenerators, getGeneratorScript, type CourseGenerator } from "@/lib/content";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import * as withheld from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { isPracticeWithheld } from "./practice-answers";
import { decideSolutions } from "./reference-access";
import { loadSitePolicy } from "./reference-policy";

/** The generators that a page may offer. The list is the same for everybody, so the page can be cached. */
export async function offeredGenerators(): Promise<GeneratorListing[]> {
  return (await allowedGenerators()).map(({ id, lesson, section }) => ({
    id,
    lesson,
    ...(section && { section }),
    script: siteUrl(`/generators/${id}.js`),
  }));
}

/**
 * A generator's script. It can compute the answer to any question of that generator.
 * @param viewer finds the visitor. It is called only if a class may withhold the script
 * @throws Problem if the generator is not offered, an exam is running, or the visitor may not open a reference in it
 */
export async function scriptFor(viewer: () => Promise<Viewer | null>, id: string): Promise<string> {
  const generator = (await allowedGenerators()).find((each) => each.id === id);
  const script = generator && (await getGeneratorScript(id));
  if (!script) throw new Problem("not-found");
  if (await isPracticeWithheld(viewer, await getGenerators())) {
    const text = { en: withheld.en.questionsInExam, zh: withheld.zh.questionsInExam };
    throw new Problem("withheld", { hold: "exam-running" }, text);
  }
  if (isStaticSite() || generator.ownReferences.length === 0) return script;

  const visitor = await viewer();
  for (const decision of (await decideSolutions(visitor, generator.ownReferences)).values())
    if (decision !== "open") throw explainRefusal(decision, "solution", visitor);
  return script;
}

async function allowedGenerators(): Promise<CourseGenerator[]> {
  const { references, heldLabs } = await loadSitePolicy();
  // A server gives the script to each student who has passed a held lab. A file host cannot.
  const isClosed = (lab: string): boolean =>
    references !== "always" || (isStaticSite() && heldLabs.has(lab));
  return (await getGenerators()).filter(
    ({ examOnly, ownReferences }) => !examOnly && !ownReferences.some(isClosed),
  );
}
