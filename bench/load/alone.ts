import { compressed, send } from "./http";
import type { LabCode } from "./labs";
import type { Person } from "./people";
import { bodiesOf } from "./student";

const pages = ["/en/learn/workqueue", "/zh/learn/informer", "/en/labs/workqueue", "/en"];

/** Times pages, one after another, on an otherwise idle site. */
export async function pagesAlone(url: string): Promise<number[]> {
  const times: number[] = [];
  for (let round = 0; round < 50; round++) {
    for (const page of pages) {
      const begun = performance.now();
      const { status } = await send(new URL(url), page, "GET", compressed);
      if (status !== 200) throw new Error(`${page} was answered with ${status}.`);
      times.push(performance.now() - begun);
    }
  }
  return times;
}

/** Times one person's saves, one after another, on an otherwise idle site. */
export async function savesAlone(url: string, { cookie }: Person, lab: LabCode): Promise<number[]> {
  const times: number[] = [];
  // The rate limit allows this many in a minute.
  for (let revision = 0; revision < 240; revision++) {
    const begun = performance.now();
    const { status } = await send(
      new URL(url),
      `/api/drafts/${lab.id}`,
      "PUT",
      { cookie, "if-match": `"${revision}"` },
      bodiesOf(lab).draft(String(revision)),
    );
    if (status !== 200) throw new Error(`A save was answered with ${status}.`);
    times.push(performance.now() - begun);
  }
  return times;
}
