import { describe, expect, it } from "vitest";
import type { ExplainedError } from "@/cluster/basics/explained-error";
import { unquotedPartOf } from "@/cluster/shell/parser";
import { refuseStrangeSigns } from "./signs";

function refusalOf(line: string) {
  try {
    refuseStrangeSigns(unquotedPartOf(line));
    return undefined;
  } catch (error) {
    return (error as ExplainedError).text;
  }
}

describe("a sign from an input method or a word processor", () => {
  it.each([
    ["k get po -l “app=web”", 'quotation mark (“). Type a straight one (")', '英文引号（"）'],
    ['k get po -l "app=web”', 'quotation mark (”). Type a straight one (")', "中文引号（”）"],
    ["k get po -l ‘app=web’", "Type a straight one (')", "英文引号（'）"],
    ["k get po ｜ grep web", '"｜" is a full-width vertical bar. Type "|"', "半角竖线“|”"],
    ["k get po 》 a.txt", 'Type ">"', "半角尖括号“>”"],
    ["k run a --image=web：1", 'full-width colon. Type ":"', "半角冒号“:”"],
    ["k get deploy、web", 'Chinese comma. Type "/"', "全角顿号"],
    ["k scale deploy web –replicas=2", 'Type "--"', "“--”"],
    ["k exec p – ls", 'Type "--"', "“--”"],
    ["k apply -f – --dry-run=client", 'Type "-"', "“-”"],
    ["k get pods – n kube-system", 'Type "-"', "“-”"],
    ["k apply –f a.yaml", 'Type "-"', "“-”"],
    ["k scale deploy web —replicas=2", 'typographic character. Type "--"', "“--”"],
  ])("is named in %s", (line, en, zh) => {
    expect(refusalOf(line)?.en).toContain(en);
    expect(refusalOf(line)?.zh).toContain(zh);
  });

  it("is text in straight quotes, after a backslash and in a comment, as Chinese words are anywhere", () => {
    expect(refusalOf(`echo 你好 "“一”，二" '｜' \\， | grep 世界 # 注释：“好”`)).toBeUndefined();
    expect(refusalOf("cat <<EOF\n注释：“好”\nEOF")).toBeUndefined();
  });
});
