import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { Device, type Tab } from "./browser";
import { Clock } from "./clock";
import type { Editor, otherWork } from "./page";
import { file, Site } from "./site";
import { expectAll, Words, wordsIn } from "./words";

export const names = ["ada", "bob"] as const;

export interface Step {
  readonly action:
    | `sign in as ${(typeof names)[number]}`
    | "end all sessions"
    | `answer ${"yes" | "no" | "later"}`
    | keyof typeof otherWork
    | "open a lesson"
    | `choose ${"here" | "there"}`
    | Device["network"]
    | "type"
    | "submit"
    | "open the lab"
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
const answers = { "answer yes": true, "answer no": false, "answer later": undefined } as const;

/** Two students and guests take turns at two computers. Nobody may see another's work, or lose their own. */
export class Walk {
  readonly #clock = new Clock();
  readonly #site: Site;
  readonly #devices: readonly Device[];
  readonly #words = new Words();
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
      // A refusal takes a moment to reach the browser's other tab.
      while (this.#devices.some(({ refusedAt }) => Date.now() < refusedAt + 10))
        await this.#clock.pass(10);
      for (const each of this.#devices) await this.#check(each);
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
      case "read a lesson":
      case "save a file":
      case "edit an exercise":
      case "play a mission":
      case "choose a track":
        return this.#doOtherWork(action, device, index);
      case "answer yes":
      case "answer no":
      case "answer later":
        return this.#answer(device, index, answers[action]);
      case "end all sessions":
        return this.#endAllSessions(device.user);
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
    if (action === "open another page") return device.load(index, "other");
    if (action === "open a lesson") return device.load(index, "lesson");
    const kind = tab?.kind === "lesson" ? "lesson" : "lab";
    if (action === "sign out") return this.#signOut(device, index, kind);
    return this.#signIn(device, index, action.slice(-3), kind);
  }

  async #signIn(device: Device, index: number, user: string, next: Tab["kind"]): Promise<void> {
    device.tabs[index]?.close();
    await this.#site.signOut(device.request("/"));
    const { name, value } = await this.#site.session(user);
    device.cookies.set(name, value);
    Object.assign(device, { user, isSignedIn: true });
    await device.load(index, next);
    await this.#clock.pass(500);
  }

  async #signOut(device: Device, index: number, next: Tab["kind"]): Promise<void> {
    const request = device.request("/");
    await this.#site.signOut(request);
    if (await this.#site.accepts(request)) throw new Error("A session outlives its sign-out.");
    for (const name of device.cookies.keys()) if (name !== "reader") device.cookies.delete(name);
    Object.assign(device, { user: "guest", isSignedIn: false });
    device.tabs[index]?.page.forgetReader();
    await device.load(index, next);
    await this.#clock.pass(300);
  }

  /** This happens on a third device, so no browser knows it yet. */
  async #endAllSessions(user: string): Promise<void> {
    if (user === "guest") return;
    await this.#site.signOutEverywhere(user);
    for (const device of this.#devices) if (device.user === user) device.isSignedIn = false;
  }

  #answer(device: Device, index: number, isOwn: boolean | undefined): void {
    const question = device.tabs[index]?.page.openGuestQuestion();
    if (question && isOwn) this.#words.claim(device.user, device);
    question?.answer(isOwn);
  }

  #type({ files }: Editor, device: Device): void {
    const word = this.#words.create(device.user, device);
    this.#words.owedCode.add(word);
    files.edit(file, `${files.get()[file]} ${word}`);
  }

  async #doOtherWork(action: keyof typeof otherWork, device: Device, index: number): Promise<void> {
    if (device.tabs[index]?.kind !== "lesson" && device.network === "online") {
      await device.load(index, "lesson");
      await this.#clock.pass(500);
    }
    const tab = device.tabs[index];
    if (!tab?.otherWork?.isLoaded() || tab.page.hasAccountChanged()) return;
    const word = this.#words.create(device.user, device);
    // A later choice replaces a track.
    if (action !== "choose a track") this.#words.owedOther.add(word);
    void tab.page.otherWork[action](word);
  }

  /** The student was asked, so the words that only the other version has may go. */
  #choose(editor: Editor | undefined, side: "here" | "there"): void {
    const conflict = editor?.drafts.status().conflict;
    if (!editor || !conflict) return;
    const chosen = wordsIn(conflict[side][file]);
    for (const word of wordsIn(`${conflict.here[file]} ${conflict.there[file]}`))
      if (!chosen.includes(word)) this.#words.owedCode.delete(word);
    void editor.drafts.resolve(conflict[side]);
  }

  /** Nothing can bring back the words that only a deleted database had. */
  async #forgiveUnsent(): Promise<void> {
    const saved = wordsIn(await this.#readAccounts("draft"));
    const { owedCode } = this.#words;
    for (const word of owedCode) if (!saved.includes(word)) owedCode.delete(word);
  }

  async #readAccounts(part: "draft" | "everything"): Promise<string> {
    return (await Promise.all(names.map((name) => this.#site[part](name)))).join(" ");
  }

  async #check(device: Device): Promise<void> {
    const { tabs, user, isSignedIn } = device;
    if ((await this.#site.accepts(device.request("/"))) !== isSignedIn)
      throw new Error(`The session of ${user} should ${isSignedIn ? "continue" : "have ended"}.`);
    for (const tab of tabs) {
      if (tab && !tab.page.hasAccountChanged())
        this.#words.checkOwner(user, "sees", tab.otherWork?.shown() ?? "");
      const editor = shownEditor(tab);
      if (!tab || !editor) continue;
      const text = editor.files.get()[file]!;
      const { state, conflict } = editor.drafts.status();
      this.#words.checkOwner(
        user,
        "sees",
        [text, conflict?.here[file], conflict?.there[file]].join(" "),
      );
      if (state !== "server" || conflict || tab.isHidden) continue;
      const since = Math.max(tab.openedAt, Date.now() - staleMs);
      if (user === "guest" || !(await this.#site.hasHeld(user, text, since)))
        throw new Error(`Untrue: the page says that the account of ${user} has "${text}".`);
    }
  }

  /** All tabs close, and all faults end. Each guest and each student then returns to each device. */
  async #finish(): Promise<void> {
    for (const device of this.#devices) {
      for (const tab of device.tabs) tab?.close();
      Object.assign(device, { network: "online", latencyMs: 40, isFull: false });
    }
    await this.#clock.pass(61_000);
    const { owedCode, owedOther } = this.#words;
    await this.#visitAll(names, "other");
    const ofGuests = await this.#visitAll(["guest"], "lab");
    for (const name of names)
      this.#words.checkOwner(name, "has", await this.#site.everything(name));
    expectAll(
      owedCode,
      `${ofGuests} ${await this.#readAccounts("everything")}`,
      "Unsent after a visit to a page",
    );
    await this.#visitAll(names, "lab");
    expectAll(
      owedCode,
      `${ofGuests} ${await this.#readAccounts("draft")}`,
      "Replaced without a question",
    );
    if (owedOther.size === 0) return;

    const inNewBrowser = await this.#visitAll(names, "lesson", [
      new Device(this.#site, this.#clock),
    ]);
    expectAll(owedOther, `${await this.#visitAll(["guest"], "lesson")} ${inNewBrowser}`, "Lost");
  }

  /** Returns the words that the visitors saw. Nobody claims a guest's work any longer. */
  async #visitAll(
    users: readonly string[],
    kind: Tab["kind"],
    devices = this.#devices,
  ): Promise<string> {
    const seen: (string | undefined)[] = [];
    for (const device of devices) {
      for (const user of users) {
        if (user === "guest") await this.#signOut(device, 0, kind);
        else await this.#signIn(device, 0, user, kind);
        this.#answer(device, 0, false);
        await this.#clock.pass(3_000);
        const editor = shownEditor(device.tabs[0]);
        for (let asked = 0; editor?.drafts.status().conflict; asked++) {
          if (asked > this.#words.count)
            throw new Error("Endless questions: a choice settles nothing.");
          this.#choose(editor, "there");
          await this.#clock.pass(1_000);
        }
        await this.#check(device);
        seen.push(editor?.files.get()[file], device.tabs[0]?.otherWork?.shown());
        device.tabs[0]?.close();
      }
    }
    return seen.join(" ");
  }
}

function shownEditor(tab: Tab | undefined): Editor | undefined {
  return tab?.editor?.isLoaded && !tab.page.hasAccountChanged() ? tab.editor : undefined;
}
