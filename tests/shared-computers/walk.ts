import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { Device, type Tab } from "./browser";
import { Clock } from "./clock";
import type { Editor } from "./page";
import { file, Site } from "./site";

export const names = ["ada", "bob"] as const;

export interface Step {
  readonly action:
    | `sign in as ${(typeof names)[number]}`
    | `choose ${"here" | "there"}`
    | Device["network"]
    | "type"
    | "submit"
    | "open the lab"
    | "open the lab in 1.1"
    | "open another page"
    | "hide all tabs"
    | "close"
    | "sign out"
    | "change speed"
    | "back up"
    | "restore"
    | "fill or free the disk"
    | "evict";
  readonly device: number;
  readonly tab: number;
  /** The time until the next step. */
  readonly ms: number;
}

/** A page checks the account every 5 s, and stops saying "Saved" when the next check finds it still waiting. */
const staleMs = 10_000;
/** These steps need no student, so they can happen while all tabs stay hidden. */
const unattended: readonly Step["action"][] = [
  "hide all tabs",
  "fill or free the disk",
  "evict",
  "back up",
  "restore",
];
const wordsIn = (text = ""): string[] => text.split(" ").filter(Boolean);

/** Every edit adds a unique word that names its author, so that each word can be followed. */
export class Walk {
  readonly #clock = new Clock();
  readonly #site: Site;
  readonly #devices: readonly Device[];
  /** The words that must be in a draft at the end. */
  readonly #owed = new Set<string>();
  #count = 0;
  #restore: (() => Promise<void>) | undefined;

  constructor(db: Database, accounts: ReadonlyMap<string, Viewer>) {
    this.#site = new Site(db, accounts);
    this.#devices = [0, 1].map(() => new Device(this.#site, this.#clock));
  }

  async play(steps: readonly Step[]): Promise<void> {
    this.#restore = await this.#site.backUp();
    for (const device of this.#devices) await this.#signIn(device, 0, "ada", "lab");
    for (const step of steps) {
      const device = this.#devices[step.device]!;
      const isAway = device.tabs.every((tab) => !tab || tab.isHidden);
      if (!isAway || !unattended.includes(step.action)) await this.#switchTo(device, step.tab);
      await this.#take(step, device);
      await this.#clock.pass(step.ms);
      for (const each of this.#devices) await this.#checkScreen(each);
    }
    await this.#finish();
  }

  async #switchTo(device: Device, index: number): Promise<void> {
    const tab = device.tabs[index];
    if (tab?.isHidden === false) return;
    device.tabs[1 - index]?.setHidden(true);
    tab?.setHidden(false);
    if (!tab && device.network === "online") await device.load(index, "lab");
    await this.#clock.pass(300);
  }

  async #take({ action, tab: index }: Step, device: Device): Promise<unknown> {
    const tab = device.tabs[index];
    const editor = shownEditor(tab);
    switch (action) {
      case "type":
        return editor && this.#type(editor, device);
      case "submit":
        return editor?.submit();
      case "choose here":
        return this.#choose(editor, "here");
      case "choose there":
        return this.#choose(editor, "there");
      case "close":
        return tab?.close();
      case "hide all tabs":
        return device.tabs.map((each) => each?.setHidden(true));
      case "online":
      case "offline":
      case "lossy":
        device.network = action;
        return device.tabs.map((each) => each?.window.dispatchEvent(new Event(action)));
      case "change speed":
        return (device.latencyMs = device.latencyMs === 40 ? 1_200 : 40);
      case "back up":
        return (this.#restore = await this.#site.backUp());
      case "restore":
        return this.#restore?.();
      case "fill or free the disk":
        return (device.isFull = !device.isFull);
      case "evict":
        device.evict();
        return this.#forgiveUnsent();
    }
    if (device.network !== "online") return undefined;
    if (action === "open the lab") return device.load(index, "lab");
    if (action === "open the lab in 1.1") return this.#openOldTab(device, index);
    if (action === "open another page") return device.load(index, "other");
    if (action !== "sign out") return this.#signIn(device, index, action.slice(-3), "lab");
    for (const name of device.cookies.keys()) if (name !== "reader") device.cookies.delete(name);
    device.user = "guest";
    tab?.page.forgetReader();
    await device.load(index, "lab");
    return this.#clock.pass(300);
  }

  async #openOldTab(device: Device, index: number): Promise<void> {
    device.release = "1.1";
    await device.load(index, "lab");
    device.release = "current";
  }

  async #signIn(device: Device, index: number, user: string, next: Tab["kind"]): Promise<void> {
    device.tabs[index]?.close();
    const { name, value } = await this.#site.session(user);
    device.cookies.set(name, value);
    device.user = user;
    await device.load(index, next);
    await this.#clock.pass(500);
  }

  #type({ files }: Editor, { user }: Device): void {
    const word = `${user}${++this.#count}`;
    this.#owed.add(word);
    files.edit(file, `${files.get()[file]} ${word}`);
  }

  /** The student was asked, so the words that only the other version has may go. */
  #choose(editor: Editor | undefined, side: "here" | "there"): void {
    const conflict = editor?.drafts.status().conflict;
    if (!editor || !conflict) return;
    const chosen = wordsIn(conflict[side][file]);
    for (const word of wordsIn(`${conflict.here[file]} ${conflict.there[file]}`))
      if (!chosen.includes(word)) this.#owed.delete(word);
    void editor.drafts.resolve(conflict[side]);
  }

  /** Nothing can bring back the words that only a deleted database had. */
  async #forgiveUnsent(): Promise<void> {
    for (const word of await this.#missingFrom((name) => this.#site.draft(name)))
      this.#owed.delete(word);
  }

  async #missingFrom(read: (name: string) => Promise<string>): Promise<string[]> {
    const found = wordsIn((await Promise.all(names.map(read))).join(" "));
    return [...this.#owed].filter((word) => !found.includes(word));
  }

  async #checkScreen({ tabs, user }: Device): Promise<void> {
    for (const tab of tabs) {
      const editor = shownEditor(tab);
      if (!tab || !editor) continue;
      const text = editor.files.get()[file]!;
      const { state, conflict } = editor.drafts.status();
      checkAuthors(user, "sees", [text, conflict?.here[file], conflict?.there[file]].join(" "));
      if (state !== "server" || conflict || tab.isHidden) continue;
      const since = Math.max(tab.openedAt, Date.now() - staleMs);
      if (user === "guest" || !(await this.#site.hasHeld(user, text, since)))
        throw new Error(`Untrue: the page says that the account of ${user} has "${text}".`);
    }
  }

  /** All tabs close, and all faults end. Each student then returns to each device. */
  async #finish(): Promise<void> {
    for (const device of this.#devices) for (const tab of device.tabs) tab?.close();
    await this.#clock.pass(61_000);
    await this.#visitAll("other");
    for (const name of names) checkAuthors(name, "has", await this.#site.everything(name));
    const unsent = await this.#missingFrom((name) => this.#site.everything(name));
    if (unsent.length > 0) throw new Error(`Unsent after a visit to a page: ${unsent}.`);
    await this.#visitAll("lab");
    const lost = await this.#missingFrom((name) => this.#site.draft(name));
    if (lost.length > 0) throw new Error(`Replaced without a question: ${lost}.`);
  }

  async #visitAll(kind: Tab["kind"]): Promise<void> {
    for (const device of this.#devices) {
      for (const name of names) {
        Object.assign(device, { network: "online", latencyMs: 40, isFull: false });
        await this.#signIn(device, 0, name, kind);
        await this.#clock.pass(3_000);
        const editor = shownEditor(device.tabs[0]);
        for (let asked = 0; editor?.drafts.status().conflict; asked++) {
          if (asked > this.#count) throw new Error("Endless questions: a choice settles nothing.");
          this.#choose(editor, "there");
          await this.#clock.pass(1_000);
        }
        await this.#checkScreen(device);
        device.tabs[0]?.close();
      }
    }
  }
}

function shownEditor(tab: Tab | undefined): Editor | undefined {
  return tab?.editor?.isLoaded && !tab.page.hasAccountChanged() ? tab.editor : undefined;
}

/** A guest's words may join any account. */
function checkAuthors(user: string, verb: string, text: string): void {
  const foreign = wordsIn(text).find((word) => !word.startsWith(user) && !word.startsWith("guest"));
  if (foreign) throw new Error(`Another account's work: ${user} ${verb} ${foreign}.`);
}
