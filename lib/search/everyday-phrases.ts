/**
 * Everyday ways to describe trouble with computers, by the formal words for them. The index and the
 * queries both use the formal ones, so that either finds the same sections.
 */
const phrases: Readonly<Record<string, string>> = {
  宕机: "挂了|挂掉|死机|宕了|宕掉|当机|死了|死掉|趴窝|跪了",
  崩溃: "崩了|崩掉|闪退",
  失联: "掉线|断联|断连",
  无法启动: "起不来|启动不了|启动不起来|跑不起来|拉不起来|不能启动",
  无法连接: "连不上|连接不上|连不通|连接不了|不能连接",
  无法访问: "访问不了|访问不到|访问不通|打不开|不能访问",
  无法删除: "删不掉|删不了|删除不了|删除不掉|不能删除",
  无法调度: "调度不上|调度不了|调度不出去|不能调度",
  无法解析: "解析不了|解析不到|解析不出|不能解析",
  无法挂载: "挂不上|挂载不上|挂载不了|不能挂载",
  无法拉取: "拉不下来|拉不到|拉取不到|拉取不了",
  不生效: "没生效|不起作用|没起作用|不管用|没效果",
  卡住: "卡死|卡着不动|夯住",
  反复重启: "不停重启|不断重启|一直重启|老是重启|总是重启|频繁重启|无限重启",
  不足: "不够用|不够|爆了|爆满|撑爆|吃紧|吃满",
  驱逐: "赶走|踢掉|踢走|撵走",
  删除: "删掉|删了",
  杀死: "杀掉|干掉|杀了",
  失败: "出错|报错",
  回滚: "回退版本|版本回退|退回旧版本",
  存放位置: "(?<![保缓储内])存在哪(?!些)里?",
  扩容: "加机器|加节点",
  fail: "dies|died|die|(?:goes|went|go|going) down",
  backup: "back(?:s|ed|ing)? up",
  flapping: "up and down|back and forth",
  stuck: "hangs|hung|hanging",
  evicted: "kicked (?:out|off)",
  "out of memory": "(?:runs|ran|running|run) out of (?:memory|ram)",
};

const formalWords = Object.keys(phrases);
const anyPhrase = new RegExp(
  Object.values(phrases)
    .map((source) => (/[a-z]/.test(source) ? `\\b(${source})\\b` : `(${source})`))
    .join("|"),
  "gi",
);

export function withFormalWords(text: string): string {
  return text.replace(anyPhrase, (_phrase, ...groups: unknown[]) => {
    return formalWords[groups.findIndex((group) => group !== undefined)]!;
  });
}
