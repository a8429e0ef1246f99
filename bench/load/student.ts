import { wholeLab } from "@/lib/contract/evidence";
import type { SourceFiles } from "@/lib/contract/report";
import { accountHeader, knownDraftHeader } from "@/lib/contract/work";
import { itemPrefix } from "@/lib/contract/work-items";
import { checksumOf, packItem } from "@/lib/progress/item-versions";
import { bodies, compressed, send, type BodyOf, type Reply } from "./http";
import type { LabCode } from "./labs";
import { type ClassSite, homePage, labPage, lesson, lessonPage } from "./pages";
import type { Person } from "./people";
import type { Kind, Results } from "./results";

/** A browser opens this many connections to one site. */
const connections = 6;
const classwork = "/api/classes/next";

interface Extras {
  readonly body?: Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal | undefined;
  /** When the student began to wait, if that was before this request. */
  readonly begun?: number;
}

/**
 * A student of a class who works on one lab, and sends the requests that a browser would.
 * tests/e2e/classes.load-benchmark.spec.ts compares them with a real browser's.
 * Each request is timed, and none of them throws.
 */
export class Student {
  readonly #site: ClassSite;
  readonly #url: URL;
  readonly #person: Person;
  readonly #lab: LabCode;
  readonly #results: Results;
  readonly #cache: Set<string>;
  #revision = 0;
  #draftTag = "";
  /** The sum of the checksums of the student's items, of which there is only the count of hints. */
  #itemSum = 0;
  #hints = 0;
  #acknowledged: string | undefined;

  /** @param cache the static files that the student's browser has. It gets those that are loaded. */
  constructor(
    site: ClassSite,
    person: Person,
    lab: LabCode,
    results: Results,
    cache = new Set<string>(),
  ) {
    this.#site = site;
    this.#url = new URL(site.url);
    this.#person = person;
    this.#lab = lab;
    this.#results = results;
    this.#cache = cache;
  }

  async openHome(): Promise<void> {
    await this.#open(homePage);
    await this.#getData("/api/progress", classwork, "/api/classes/agenda?locale=en");
    // The card of the daily review loads its data twice.
    const review = ["/en/review/outline.json", "/api/review?since=0"];
    await this.#getData(...review, ...review);
  }

  async openClass(): Promise<void> {
    await this.#open(this.#site.classPage);
    await this.#getData(classwork);
  }

  async openLesson(): Promise<void> {
    await this.#open(lessonPage);
    await this.#getData(classwork);
  }

  async finishLesson(): Promise<void> {
    await this.#sendProgress({ lessons: [{ lesson, readAt: Date.now() }] });
  }

  async openLab(): Promise<void> {
    await this.#open(labPage(this.#lab.id));
    await Promise.all([this.#getStanding(), this.#getLastSubmission(), this.poll()]);
  }

  /** Asks for the draft, which the site sends only if it has changed since the last poll. */
  async poll(): Promise<void> {
    const headers = { [knownDraftHeader]: this.#draftTag };
    const reply = await this.#send("poll", "GET", `/api/drafts/${this.#lab.id}`, { headers });
    if (reply?.status !== 200) return;

    const { tag, draft } = JSON.parse(reply.text) as {
      tag?: string;
      draft?: { revision: number } | null;
    };
    this.#draftTag = tag ?? this.#draftTag;
    this.#revision = draft?.revision ?? this.#revision;
  }

  async save(): Promise<void> {
    const comment = this.#newComment();
    const reply = await this.#send("save", "PUT", `/api/drafts/${this.#lab.id}`, {
      body: bodiesOf(this.#lab).draft(comment),
      headers: { "if-match": `"${this.#revision}"` },
    });
    if (reply?.status !== 200) return;

    this.#revision = (JSON.parse(reply.text) as { revision: number }).revision;
    this.#acknowledged = comment;
  }

  /** The account keeps the number of hints that are open. */
  async openHint(): Promise<void> {
    const now = Date.now();
    const key = itemPrefix.hints + this.#lab.id;
    const item = packItem({ key, text: `${++this.#hints}`, lineage: { bench: now }, savedAt: now });
    const body = Buffer.from(JSON.stringify({ save: [item] }));
    await this.#send("data", "POST", "/api/items", { body });
    this.#itemSum = checksumOf(item);
  }

  /** Reports that all tests have passed in the browser. */
  async passInBrowser(): Promise<void> {
    const { id: lab, stages } = this.#lab;
    const passes = [wholeLab, ...stages].map((stage) => ({ lab, stage, doneAt: Date.now() }));
    await this.#sendProgress({ stages: passes });
    await this.#getData(`/api/labs/${this.#lab.id}/hidden-tests?check`);
  }

  /** Submits the reference with one file changed, and waits for the verdict unless `leave` aborts first. */
  async submit(leave?: AbortSignal): Promise<void> {
    const begun = performance.now();
    const body = bodiesOf(this.#lab).submission(this.#newComment());
    const reply = await this.#send("submit", "POST", "/api/submissions", { body });
    if (reply?.status !== 202) return;

    const { id } = (JSON.parse(reply.text) as { submission: { id: string } }).submission;
    const path = `/api/submissions/${id}/events`;
    const events = await this.#send("verdict", "GET", path, { signal: leave, begun });
    if (!events) return;

    if (!events.text.includes(`"verdict":"passed"`))
      this.#results.fail(`${this.#lab.id}: the verdict is not "passed"`);
    await this.#getStanding();
  }

  /** Counts a lost save if the account does not have the last one that was acknowledged. */
  async checkDraft(): Promise<void> {
    if (this.#acknowledged === undefined) return;
    const { cookie } = this.#person;
    const { text } = await send(this.#url, `/api/drafts/${this.#lab.id}`, "GET", { cookie });
    const { draft } = JSON.parse(text) as { draft: { files: SourceFiles } };
    const [file = ""] = this.#lab.editable;
    if (draft.files[file] !== `${this.#lab.solution[file]}\n// ${this.#acknowledged}\n`)
      this.#results.lost += 1;
  }

  /** Loads a page, and those of its static files that are not in the cache. Every page checks the items and the messages. */
  async #open(page: string): Promise<void> {
    await this.#send("page", "GET", page, { headers: compressed });

    const missing = this.#site.files.get(page)!.filter((file) => !this.#cache.has(file));
    const loadInTurn = async (): Promise<void> => {
      for (let file = missing.shift(); file; file = missing.shift()) {
        this.#cache.add(file);
        await this.#send("file", "GET", file, { headers: compressed });
      }
    };
    await Promise.all(Array.from({ length: connections }, loadInTurn));
    await this.#getData(`/api/items?sum=${this.#itemSum}`, "/api/classes/unread");
  }

  async #getData(...paths: string[]): Promise<void> {
    await Promise.all(
      paths.map((path) => this.#send("data", "GET", path, { headers: compressed })),
    );
  }

  /** Gets the student's progress, the lab's assignments and the next step. */
  #getStanding(): Promise<void> {
    return this.#getData("/api/progress", `/api/classes/labs/${this.#lab.id}?locale=en`, classwork);
  }

  async #getLastSubmission(): Promise<void> {
    const reply = await this.#send("data", "GET", `/api/submissions?lab=${this.#lab.id}`);
    if (reply?.status !== 200) return;

    const [last] = (JSON.parse(reply.text) as { submissions: { id: string }[] }).submissions;
    if (last) await this.#getData(`/api/submissions/${last.id}`);
  }

  async #sendProgress(records: object): Promise<void> {
    const body = Buffer.from(JSON.stringify({ device: "bench", ...records }));
    await this.#send("data", "POST", "/api/progress/merge", { body });
  }

  #newComment(): string {
    return `${this.#person.id} at ${performance.now()}`;
  }

  async #send(
    kind: Kind,
    method: string,
    path: string,
    { body, headers, signal, begun = performance.now() }: Extras = {},
  ): Promise<Reply | undefined> {
    const { id, cookie } = this.#person;
    const allHeaders = { cookie, [accountHeader]: id, ...headers };
    this.#results.sent.add(`${method} ${path}`);
    try {
      const reply = await send(this.#url, path, method, allHeaders, body, signal);
      this.#results.times[kind].push(performance.now() - begun);
      if (reply.status >= 400) this.#results.fail(`${kind}: ${reply.status}`);
      return reply;
    } catch (error) {
      if (error instanceof Error && error.name === "AbortError") this.#results.waiting += 1;
      else this.#results.fail(`${kind}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  }
}

interface LabBodies {
  readonly draft: BodyOf;
  readonly submission: BodyOf;
}

const bodiesByLab = new Map<LabCode, LabBodies>();

/** Makes the bodies of a lab's requests, which all its students share. */
export function bodiesOf(lab: LabCode): LabBodies {
  const changed = lab.editable.slice(0, 1);
  const made = bodiesByLab.get(lab) ?? {
    draft: bodies({ device: "bench" }, lab.solution, changed),
    submission: bodies({ lab: lab.id }, lab.solution, changed),
  };
  bodiesByLab.set(lab, made);
  return made;
}
