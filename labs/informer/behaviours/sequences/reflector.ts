import type { Pod, Status, WatchEvent } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { expired, tooManyRequests, unavailable } from "@/labs/world/pod-watch/api-server";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { formatCode } from "@/labs/world/testing/sequence-message";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { Scripted, type Reply } from "../scripted";
import type { Context } from "../student";
import { summarizePod } from "./pod-summary";

const rules = {
  first: { en: 'The first list uses the version "0".', zh: '首次 list 使用版本 "0"。' },
  watches: {
    en: "After a list, watching starts immediately, from the list's version.",
    zh: "list 之后应立即从它的版本开始 watch。",
  },
  reopens: {
    en: "A watch that ends normally is reopened immediately from the last known version, which every event advances.",
    zh: "watch 正常结束后，应立即从最后已知的版本重新打开；每个事件都会推进这个版本。",
  },
  busy: {
    en: "After an ERROR event with a 429, the Reflector backs off and watches from the last known version.",
    zh: "收到 429 的 ERROR 事件后，Reflector 应先退避，再从最后已知的版本 watch。",
  },
  retries: {
    en: "If a watch cannot be opened and the error is retriable, the Reflector backs off and watches from the last known version.",
    zh: "watch 无法打开且错误可以重试时，Reflector 应先退避，再从最后已知的版本 watch。",
  },
  relists: {
    en: "After a watch fails for any reason that is not retriable, the Reflector backs off and relists from the last known version.",
    zh: "watch 因不可重试的原因失败后，Reflector 应先退避，再以最后已知的版本重新 list。",
  },
  short: {
    en: "After a watch that ends within a second without any event, the Reflector backs off and relists from the last known version.",
    zh: "watch 在一秒内结束且没有任何事件时，Reflector 应先退避，再以最后已知的版本重新 list。",
  },
  listFails: {
    en: "After a failed list, the Reflector backs off and retries the list.",
    zh: "list 失败后，Reflector 应先退避，再重试 list。",
  },
  unavailable: {
    en: 'If a list\'s version is expired or too large, the Reflector immediately lists again with "".',
    zh: 'list 的版本已过期或过大时，Reflector 应立即以 "" 再次 list。',
  },
  store: {
    en: "Every list and every change reaches the store, once and in order.",
    zh: "每次 list 和每个变化都应按顺序交给 store，不重不漏。",
  },
  version: {
    en: "The last known version is that of the latest list or event.",
    zh: "最后已知的版本来自最近一次 list 或最近一个事件。",
  },
  options: {
    en: "Every watch has allowWatchBookmarks and a timeoutSeconds between 300 and 600.",
    zh: "每个 watch 都要设置 allowWatchBookmarks，timeoutSeconds 在 300 到 600 之间。",
  },
  stops: {
    en: "After stop(), run resolves immediately, and the open watch is stopped.",
    zh: "调用 stop() 之后，run 应立即结束，打开的 watch 应被关闭。",
  },
};

const failure = (code: number, reason: string): Status => ({
  status: "Failure",
  code,
  reason,
  message: reason,
});
const tooLarge: Status = {
  ...failure(504, "Timeout"),
  details: { causes: [{ reason: "ResourceVersionTooLarge" }] },
};
const gone = failure(410, "Gone");
const others = [
  unavailable,
  failure(403, "Forbidden"),
  failure(500, "InternalError"),
  failure(504, "Timeout"),
];
const storeMethods = { ADDED: "add", MODIFIED: "update", DELETED: "delete" };

/** A request that the Reflector must send. */
interface Request {
  readonly rule: Text;
  readonly verb: "list" | "watch";
  /** The versions that it may ask for. */
  readonly versions: readonly string[];
  /** The ms from the previous request until the server had finished with it. */
  readonly after: number;
  readonly backsOff: boolean;
}

/** The server's replies, and the requests and store calls that they must lead to. */
class Script {
  readonly replies: Reply[] = [];
  readonly requests: Request[] = [
    { rule: rules.first, verb: "list", versions: ["0"], after: 0, backsOff: false },
  ];
  readonly stored: string[] = [];
  /** The last known version. */
  version = "";
  readonly #run: Sequence;
  /** Versions gain a digit, or are too large for a number. */
  readonly #prefix: string;
  #revision: number;

  constructor(run: Sequence) {
    this.#run = run;
    this.#prefix = run.cycle("", "", "900719925474099");
    this.#revision = run.cycle(95, 6, 995, 6);
  }

  get next(): Request {
    return this.requests.at(-1)!;
  }

  list(): void {
    const run = this.#run;
    const items = run.list(0, 2, (i) => this.#pod(`pod-${i}`));
    this.#revision += run.pick(0, 0, 2);
    // After a restore from a backup, the server's latest version is older than the last known one.
    if (this.replies.at(-1)?.refusal === tooLarge && this.next.rule === rules.unavailable)
      this.#revision = 3;
    const version = (this.version = this.#prefix + this.#revision);
    const listed = `\`${formatCode(items.map(summarizePod))}\``;
    run.note({
      en: `The list returns ${listed} at version ${version}`,
      zh: `list 返回 ${listed}，版本为 ${version}`,
    });
    this.stored.push(`replace [${showAll(items).join(", ")}] at ${version}`);
    const delay = run.pick(0, 1_500);
    this.#reply({ version, items, delay }, rules.watches, "watch", delay);
  }

  refuseList(): void {
    const isLatest = this.next.versions.includes("");
    const refusal = this.#run.pick(
      tooManyRequests,
      this.#other(),
      ...(isLatest ? [] : [expired, gone, tooLarge, tooLarge]),
    );
    this.#run.note({
      en: `The list fails with ${nameOf(refusal)}`,
      zh: `list 失败：${nameOf(refusal)}`,
    });
    if (refusal === expired || refusal === gone || refusal === tooLarge)
      return this.#reply({ refusal }, rules.unavailable, "list", 0, [""]);
    // The instructions do not say which version follows a failed list of the latest state.
    this.#reply(
      { refusal },
      rules.listFails,
      "list",
      0,
      isLatest ? [this.version || "0", ""] : undefined,
    );
  }

  refuseWatch(): void {
    const lost = Object.assign(new Error("connection refused"), { name: "ConnectionError" });
    const refusal = this.#run.pick(tooManyRequests, lost, expired, tooLarge, this.#other());
    this.#run.note({
      en: `The watch cannot be opened: ${nameOf(refusal)}`,
      zh: `watch 无法打开：${nameOf(refusal)}`,
    });
    if (refusal === lost || refusal === tooManyRequests)
      this.#reply({ refusal }, rules.retries, "watch", 0);
    else this.#reply({ refusal }, rules.relists, "list", 0);
  }

  watch(mayFail: boolean): void {
    const run = this.#run;
    const events = run.list(0, 2, (): WatchEvent<Pod> => {
      const type = run.pick("ADDED", "MODIFIED", "DELETED", "BOOKMARK");
      const object = this.#pod(type === "BOOKMARK" ? "" : "web");
      this.version = object.metadata!.resourceVersion!;
      if (type !== "BOOKMARK") this.stored.push(`${storeMethods[type]} ${show(object)}`);
      return { type, object };
    });
    const summaries = events.map(({ type, object }) => ({
      type,
      object: summarizePod(object as Pod),
    }));
    const sent = `\`${formatCode(summaries)}\``;
    if (mayFail && run.chance(0.5)) {
      const status = run.pick(
        tooManyRequests,
        tooManyRequests,
        expired,
        tooLarge,
        run.random.pick(others),
      );
      run.note({
        en: `The watch sends ${sent}, then an ERROR event with ${nameOf(status)}`,
        zh: `watch 送来 ${sent}，然后是 ERROR 事件：${nameOf(status)}`,
      });
      const reply = { events: [...events, { type: "ERROR", object: status } as const], lasts: 1 };
      if (status === tooManyRequests) this.#reply(reply, rules.busy, "watch", 0);
      else this.#reply(reply, rules.relists, "list", 0);
      return;
    }
    const isQuiet = events.length === 0;
    const lasts = isQuiet && !mayFail ? run.pick(1_001, 300_000) : run.pick(1, 999, 1_001);
    run.note({
      en: `The watch sends ${sent}, and ends after ${lasts} ms`,
      zh: `watch 送来 ${sent}，${lasts} ms 后结束`,
    });
    if (isQuiet && lasts < 1_000) this.#reply({ events, lasts }, rules.short, "list", lasts);
    else this.#reply({ events, lasts }, rules.reopens, "watch", lasts);
  }

  #reply(
    reply: Reply,
    rule: Text,
    verb: Request["verb"],
    after: number,
    versions = [this.version || "0"],
  ): void {
    const backsOff = rule !== rules.watches && rule !== rules.reopens && rule !== rules.unavailable;
    this.replies.push(reply);
    this.requests.push({ rule, verb, versions, after, backsOff });
  }

  #other(): Status | Error {
    return this.#run.pick(...others, new Error("unexpected EOF"));
  }

  #pod(name: string): Pod {
    this.#revision += this.#run.pick(1, 1, 3);
    return { metadata: { name, resourceVersion: this.#prefix + this.#revision } };
  }
}

/** Each step is the server's reply to the Reflector's next request. */
export function reflectorSequences(
  t: Context,
  plan: SequencePlan,
  mayFail: boolean,
): Promise<void> {
  return sequences(t, plan, async (run) => {
    const script = new Script(run);
    while (run.next()) {
      const isRefused = mayFail && run.chance(script.next.verb === "list" ? 0.45 : 0.3);
      if (script.next.verb === "list") script[isRefused ? "refuseList" : "list"]();
      else if (isRefused) script.refuseWatch();
      else script.watch(mayFail);
    }
    const endsOpen = script.next.verb === "watch";
    const it = new Scripted(t, endsOpen ? [...script.replies, {}] : script.replies);
    await it.sim.advance(
      script.requests.reduce(
        (sum, { after, backsOff }) => sum + after + (backsOff ? 60_000 : 0),
        10,
      ),
    );
    checkRequests(run, script.requests, it.requests);
    run.check(
      rules.store,
      { en: "the calls to the store", zh: "对 store 的调用" },
      it.store.take(),
      script.stored,
    );
    run.check(
      rules.version,
      "lastSyncResourceVersion()",
      it.reflector.lastSyncResourceVersion(),
      script.version,
    );
    for (const actual of it.watchOptions) {
      const { allowWatchBookmarks, timeoutSeconds = 0 } = actual;
      if (!allowWatchBookmarks || timeoutSeconds < 300 || timeoutSeconds > 600)
        run.fail(rules.options, undefined, { actual });
    }
    if (!mayFail) return;
    it.reflector.stop();
    await it.sim.advance(1);
    const { hasEnded, openWatches } = it;
    run.check(rules.stops, "stop()", { hasEnded, openWatches }, { hasEnded: true, openWatches: 0 });
  });
}

/**
 * A Reflector may have one `Backoff` for all failures, or one for each kind, and may start over
 * after a success. So the delay has to grow only while the server keeps refusing the same request.
 */
function checkRequests(run: Sequence, expected: readonly Request[], sent: readonly string[]): void {
  let failures = 0;
  let repeats = 0;
  let previous = 0;
  for (const [i, { rule, verb, versions, after, backsOff }] of expected.entries()) {
    const [time = "", request = "none"] = sent[i]?.split(" ms: ") ?? [];
    const allowed = versions.map((version) => `${verb} from "${version}"`);
    if (!allowed.includes(request)) {
      run.fail(
        rule,
        { en: `request ${i + 1}`, zh: `第 ${i + 1} 个请求` },
        { expected: allowed[0], actual: request },
      );
    }
    const delay = (count: number) => (backsOff ? Math.min(800 * 2 ** count, 30_000) : 0);
    const mayHaveReset = Number(time) > 120_000;
    const isRefused = rule === rules.listFails || rule === rules.retries;
    repeats = isRefused && expected[i - 1]?.rule === rule ? repeats + 1 : 0;
    const least = delay(mayHaveReset ? 0 : repeats);
    const actual = Number(time) - previous - after;
    if (actual < least || actual > delay(failures)) {
      run.fail(
        rule,
        {
          en: `the delay before request ${i + 1}, in ms`,
          zh: `第 ${i + 1} 个请求之前的等待时间（ms）`,
        },
        { expected: delay(failures), actual },
      );
    }
    if (backsOff) failures++;
    previous = Number(time);
  }
}

function nameOf(refusal: Status | Error): string {
  if (refusal instanceof Error) return `${refusal.name} (${refusal.message})`;
  return `${refusal.code} ${refusal === tooLarge ? "ResourceVersionTooLarge" : refusal.reason}`;
}
