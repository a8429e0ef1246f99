/** The workspace after a pass: the summary, the comparison of solutions, and the way into the cluster. */
export const en = {
  title: "You passed this lab",
  open: "Lab passed",
  earlier: "Passed earlier",
  compare: {
    lead: "See how the reference solution handles the decisions that you faced, and what its choices cost.",
    open: "Compare solutions",
    title: "Compare solutions",
    versions: { yours: "Yours", reference: "Reference", alternative: "Second solution" },
    left: "Code on the left",
    right: "Code on the right",
    only: "Code to show",
    listing: "{version}: {file}",
    reference: "The reference solution",
    alternative: "The second solution",
    otherDesign: "Another design",
    upstream: "The real project",
    withheld:
      "The same applies to the notes on trade-offs and to any second solution. Your pass is not affected.",
    submitTitle: "Submit before you compare?",
    submitFirst:
      "In a class, only a submission counts as finishing a lab. If you look now, any class that assigns you this lab, now or later, sees that you opened the reference solution before finishing. It doesn’t if a submission has passed before you look for the first time.",
    submit: "Submit now",
    anyway: "Compare anyway",
  },
  cluster: {
    runOwn: "See it run",
    runIdea: "See the idea in the cluster",
    help: "This starts a cluster in your browser and runs a few commands for you.",
    ready: "Watch your `{file}` at work in a live cluster",
    needs: "Once you finish {stage}, you can see your code run in the cluster.",
    rejectedTitle: "Your finished code fails a later test",
    rejected:
      "The cluster combines {files} with the reference solution’s other files. Together they fail “{test}” in {stage}.",
    openFailure: "Open the failure",
    notChecked: "Your files couldn’t be checked for the cluster. Check your connection.",
    retry: "Check again",
  },
};

export const zh: typeof en = {
  title: "你通过了这个实验",
  open: "实验已通过",
  earlier: "此前已通过",
  compare: {
    lead: "你做过的那些设计决定，参考实现是怎么选的？又付出了什么代价？",
    open: "对比解法",
    title: "对比解法",
    versions: { yours: "你的代码", reference: "参考实现", alternative: "第二种解法" },
    left: "左侧显示的代码",
    right: "右侧显示的代码",
    only: "显示的代码",
    listing: "{version}：{file}",
    reference: "参考实现",
    alternative: "第二种解法",
    otherDesign: "另一种设计",
    upstream: "真实项目",
    withheld: "设计取舍的讲解和第二种解法（如果有）也遵循同样的规则。这不影响你已经通过的结果。",
    submitTitle: "先提交，再对比？",
    submitFirst:
      "在班级里，提交通过才算完成实验。如果现在查看，无论班级是已经布置还是以后才布置这个实验，教师都会看到你在完成前打开过参考实现。如果第一次查看是在提交通过之后，就不会有这个标记。",
    submit: "现在提交",
    anyway: "仍然对比",
  },
  cluster: {
    runOwn: "查看运行效果",
    runIdea: "在集群里看这个思路",
    help: "点击后会在浏览器里启动一个集群，并自动执行几条命令。",
    ready: "看看你写的 `{file}` 在集群里怎样工作",
    needs: "完成{stage} 之后，就能看到你的代码在集群里运行。",
    rejectedTitle: "你写完的代码通不过后面的一个测试",
    rejected:
      "集群会把 {files} 和参考实现的其余文件组合起来运行。组合之后，{stage} 的测试“{test}”没有通过。",
    openFailure: "查看失败详情",
    notChecked: "没能完成检查，暂时无法在集群里运行你的文件。请检查网络连接。",
    retry: "重新检查",
  },
};
