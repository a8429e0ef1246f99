import { ExplainedError } from "@/cluster/basics/explained-error";
import { parseFlags } from "../kubectl/flags";
import type { Tool } from "../tool";
import { formatExplanation } from "./format";
import type { WhyService } from "./why-service";
import { flags, questionIn } from "./question";
import { say } from "./words";

const help = {
  "TYPE/NAME": say(
    "Show what led to an object, or what holds it up",
    "查看对象的来龙去脉，或者它卡在了哪里",
  ),
  "TYPE/NAME FIELD": say(
    "The same for a field: .spec.replicas, or .env.NAME",
    "查看某个字段的来历，如 .spec.replicas 或 .env.变量名",
  ),
  "TYPE/NAME --history": say(
    "List every version, with its writer and its changes",
    "列出每个版本的写入者和改动",
  ),
  "request [TEXT]": say(
    "Explain the last failed request, or the last with this text",
    "解释最近一次失败的请求，或最近一次包含该文本的请求",
  ),
};

const usage = (locale: "en" | "zh") =>
  Object.entries(help)
    .map(([form, text]) => `\n  why ${form.padEnd(20)} ${text[locale]}`)
    .join("");

/**
 * @param toScreen set in a mission. There the answer bypasses pipes and goals, and the exit code is always 0, so that
 *   a run goes the same way whether `why` is open or not, and the server's replay needs no answer
 */
export const whyTool = (inquiry: WhyService, toScreen?: (text: string) => void): Tool => ({
  help,
  complete: (before, _live, word) => {
    const namespace = parseFlags(before, flags).values.get("namespace")?.at(-1) ?? "default";
    return word.startsWith("-") ? ["--history", "--namespace"] : inquiry.complete(word, namespace);
  },
  run(argv, { kubeconfig, locale, write, call }) {
    const question = questionIn(argv, kubeconfig.namespace);
    if (!question) {
      const text = say(`usage:${usage("en")}`, `用法：${usage("zh")}`);
      if (argv.length > 0 && !["--help", "-h"].includes(argv[0]!)) throw new ExplainedError(text);
      return write(`${text[locale]}\n`);
    }
    const result = inquiry.ask(question);
    inquiry.asked = { question, result };
    if (result.refusal && !toScreen) throw new ExplainedError(result.text);
    const isHistory = question.about === "object" && question.isHistory;
    const style = {
      locale,
      isHistory,
      hasColors: inquiry.hasColors && (!!toScreen || call.isTerminal),
    };
    (toScreen ?? write)(
      result.refusal ? `${result.text[locale]}\n` : formatExplanation(result.explanation, style),
    );
  },
});
