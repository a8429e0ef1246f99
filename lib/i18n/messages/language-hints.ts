/** The words around advice on Python and Go habits. The advice itself is in lib/grader/language-hints/table.ts. */
export const en = {
  maybe: "This works differently in TypeScript, and may be the cause:",
  also: "Also in your code:",
  deployed: "The code was deployed, but it looks like Python or Go here:",
  place: "{file}, line {line}",
  fix: "Change to {write}",
  primer: "TypeScript primer: {section}",
  newTab: "opens in a new tab",
  sections: {
    values: "values",
    lists: "lists and loops",
    objects: "objects",
    "missing-values": "missing values",
    functions: "functions",
    classes: "classes, maps and sets",
    async: "async and errors",
  },
};

export const zh: typeof en = {
  maybe: "下面的代码在 TypeScript 里要换一种写法，可能就是原因：",
  also: "代码里还有：",
  deployed: "代码已部署，但下面几处像是 Python 或 Go 的写法：",
  place: "{file} 第 {line} 行",
  fix: "改成 {write}",
  primer: "TypeScript 入门：{section}",
  newTab: "在新标签页中打开",
  sections: {
    values: "变量与运算",
    lists: "数组与循环",
    objects: "对象",
    "missing-values": "缺失的值",
    functions: "函数",
    classes: "类、Map 与 Set",
    async: "异步与错误",
  },
};
