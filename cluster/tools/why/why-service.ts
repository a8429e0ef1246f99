import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import type { Disclosure } from "./disclosure";
import { messageOf } from "@/lib/contract/message-of";
import type { Resource } from "../kubectl/api";
import { answer, objectsOfType } from "./answer";
import type { Question, WhyResult } from "./explanation";
import { exists } from "@/cluster/live/causes/ledger";
import { say } from "./words";

interface Surroundings {
  disclosure(): Disclosure;
  resources(): readonly Resource[];
}

const refusals = {
  ask: say(
    "why would give away the cause of this mission, so it counts as showing the solution. Confirm that on the page to see the answer.",
    "why 会透露这个任务的故障原因，等同于查看答案。请先在页面上确认。",
  ),
  withheld: say(
    "why is off here, because it would give away the cause and this mission's solution is withheld.",
    "这个任务的答案没有开放，而 why 会透露故障原因，所以在这里无法使用。",
  ),
};

/** It has no details, because the student has not agreed to see any. */
const nothingToShow = say(
  "why has no explanation for this, which does not mean that nothing is wrong. This does not count as showing the solution. Try asking about another object, or about a failed request.",
  "why 对此给不出解释，但这不代表没有问题。这次询问不算查看答案。可以试着询问别的对象，或者某个失败的请求。",
);

/** The one way to ask a cluster why. It applies the mission's policy, takes no virtual time, and changes nothing in the run. */
export class WhyService {
  /** The terminal's latest question and its result, until the page takes them. */
  asked: { readonly question: Question; readonly result: WhyResult } | undefined;
  /** Whether the terminal shows color codes. */
  hasColors = false;
  readonly #live: LiveCluster;
  readonly #bundle: ClusterBundle;
  readonly #surroundings: Surroundings;

  constructor(live: LiveCluster, bundle: ClusterBundle, surroundings: Surroundings) {
    this.#live = live;
    this.#bundle = bundle;
    this.#surroundings = surroundings;
  }

  ask(question: Question): WhyResult {
    const disclosure = this.#surroundings.disclosure();
    if (disclosure === "withheld") return { refusal: disclosure, text: refusals[disclosure] };
    const result = this.#answer(question);
    if (disclosure === "open") return result;
    return result.refusal || result.explanation.isSilent
      ? { refusal: "unanswerable", text: nothingToShow }
      : { refusal: disclosure, text: refusals[disclosure] };
  }

  #answer(question: Question): WhyResult {
    const live = this.#live;
    if (!live.causes) {
      return {
        refusal: "unanswerable",
        text: say("This cluster does not record causes.", "这个集群没有记录因果关系。"),
      };
    }
    const resources = this.#surroundings.resources();
    try {
      return answer({ live, causes: live.causes, bundle: this.#bundle, resources }, question);
    } catch (error) {
      // A student's API server may store objects of any shape, and a question must not end the run.
      const cause = messageOf(error);
      const text = say(
        `why could not read the cluster's records: ${cause}`,
        `why 无法读取集群的记录：${cause}`,
      );
      return { refusal: "unanswerable", text };
    }
  }

  /** Completions for a word such as `pod/we`. They name only objects that kubectl could list. */
  complete(word: string, namespace: string): string[] {
    const { causes } = this.#live;
    const resources = this.#surroundings.resources();
    const [type = "", partial] = word.split("/");
    if (partial === undefined || !causes) return ["request", ...resources.map(({ name }) => name)];
    return objectsOfType({ causes, resources }, type)
      .filter((one) => exists(one) && (one.namespace || namespace) === namespace)
      .map(({ name }) => `${type}/${name}`);
  }
}
