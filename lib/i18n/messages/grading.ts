/** The words for reports: verdicts, why a run stopped, how a test failed. Keys are the codes of lib/contract/report.ts. */
export const en = {
  verdict: {
    passed: "All tests passed.",
    failed: "Not there yet.",
    error: "Something went wrong on our side, so your code was not graded.",
  },
  status: { passed: "passed", failed: "failed", "not-run": "not run", "not-begun": "not started" },
  count: "{passed} of {total} tests passed",
  seed: "Seed {seed}",
  at: "{file}, line {line}, column {column}",
  expected: "expected",
  actual: "actual",
  console: "Console",
  faults:
    "A set of faults that reproduces the failure ({processes}; seed {seed}; until {until} ms)",
  noFaults: "The test fails even without faults ({processes}; seed {seed}; until {until} ms)",
  hiddenTest: "hidden test",
  stop: {
    "compile-error": {
      title: "The code could not be compiled",
      help: "Fix this error, and run again. Until then, only the tests that it does not affect can run.",
    },
    "load-error": {
      title: "Your code failed while it was loading",
      help: "Code outside any function threw an error, so no test could run. If a name is missing, import it from one of the lab’s files or from “@reconcile/api”.",
    },
    "too-slow": {
      title: "Stopped: your code does far more work than it should",
      help: "The usual cause is an infinite loop, or an endless chain of promises or timers. Virtual time does not advance during a busy-wait loop, so await a timer or a promise instead of polling, and check that no `await` is missing in a loop. The limit counts steps, not seconds, and is many times what the reference solution needs.",
    },
    timeout: {
      title: "Stopped: the time limit was reached",
      help: "Your code ran many times longer than these tests should take. Look for an infinite loop, an endless chain of promises, or a built-in such as sort or a regular expression running on a huge input. A busy-wait loop never ends, because virtual time does not advance while it runs. The limit adjusts to the speed of your computer.",
    },
    busy: {
      title: "This computer is too busy to run the tests",
      help: "The tests got almost no CPU time. This is not a problem with your code. Close other busy programs or tabs, and run the tests again.",
    },
    "out-of-memory": {
      title: "Stopped: out of memory",
      help: "Look for a collection that only grows, or a string or buffer that gets far larger than the problem needs. A loop with a missing `await` can also fill the memory with promises.",
    },
    "too-much-output": {
      title: "Stopped: too much console output",
      help: "Remove some logging. The usual cause is a log statement in an inner loop.",
    },
    tampered: {
      title: "The run did not finish properly",
      help: "Your code interfered with the test runner, so the result cannot be trusted. Do not modify built-in objects or test globals.",
    },
    cancelled: {
      title: "Canceled",
      help: "The run was stopped before it finished. Run again when you are ready.",
    },
    outdated: {
      title: "The cluster has changed since this run was recorded",
      help: "Pod names and timing differ between versions, so the server couldn’t repeat your run. That doesn’t count against you. Reload the cluster’s page and play the mission again.",
    },
    withdrawn: {
      title: "This task left the course before your submission was graded",
      help: "Your submission is saved, and doesn’t count against you. It can be graded if the task returns.",
    },
    infrastructure: {
      title: "The tests could not run because of a problem on our side",
      help: "Your work is safe. Try again. If the problem continues, reload the page or contact the site’s administrator.",
    },
  },
  failure: {
    assertion: { title: "A value was not as expected", help: "Compare the two values below." },
    threw: {
      title: "Your code threw an error",
      help: "Start with the error’s message: it says what went wrong.",
    },
    stuck: {
      title: "The test can never finish",
      help: "The code is waiting for a promise that will never settle, because no timers, messages or tasks are pending.",
    },
    violation: {
      title: "An invariant was violated",
      help: "An invariant is a rule that must always hold. The trace shows the event that violated it.",
    },
    limit: {
      title: "The test reached a limit",
      help: "The simulation exceeded its limit on events or virtual time. Look for work that keeps rescheduling itself.",
    },
    hidden: {
      title: "A hidden test failed",
      help: "It checks this stage with more cases or random seeds. Think about cases that the visible tests do not cover.",
    },
  },
  cli: {
    unknownLab: "There is no lab called “{lab}”. Labs: {labs}.",
    missing: "There is no file or directory {path}.",
    unreadable: "{path} cannot be read ({reason}).",
    emptyDirectory: "{path} contains none of the lab’s files ({files}).",
    notPartOfLab: "{path} is not a file of this lab. Its files: {files}.",
    twice: "{file} is given twice: {first} and {second}.",
    lacking: "The lab’s file {file} is missing. The starter file is labs/{lab}/starter/{file}.",
    tooLarge: "{path} is {size} kB; the limit is {limit} kB per file.",
    notUtf8: "{path} is not UTF-8 text (see line {line}). Save it as UTF-8 and try again.",
    building: "Building the labs …",
    buildFailed: "The labs could not be built:",
    crashed: "The grader crashed. This is not a problem with your files.",
  },
};

export const zh: typeof en = {
  verdict: {
    passed: "全部测试通过。",
    failed: "还没有通过。",
    error: "我们这边出了问题，这次没能评测你的代码。",
  },
  status: { passed: "通过", failed: "未通过", "not-run": "未运行", "not-begun": "未开始" },
  count: "{total} 个测试，通过 {passed} 个",
  seed: "随机种子 {seed}",
  at: "{file} 第 {line} 行第 {column} 列",
  // Not 期望 and 实际: those are the course's words for desired and actual state.
  expected: "应为",
  actual: "实为",
  console: "控制台",
  faults: "能复现失败的故障（{processes}；随机种子 {seed}；运行到 {until} ms）",
  noFaults: "没有任何故障也会失败（{processes}；随机种子 {seed}；运行到 {until} ms）",
  hiddenTest: "隐藏测试",
  stop: {
    "compile-error": {
      title: "代码无法编译",
      help: "请改正这个错误，再运行一次。在此之前，只有不受它影响的测试才能运行。",
    },
    "load-error": {
      title: "代码在加载时出错了",
      help: "函数之外的代码抛出了异常，所以测试都没能运行。如果缺少某个名称，请从本实验的文件或“@reconcile/api”导入。",
    },
    "too-slow": {
      title: "已停止：计算量远超所需",
      help: "多半是死循环，或者 Promise、定时器一环接一环，没有尽头。忙等期间虚拟时间不会前进，所以不要轮询，应当 await 定时器或 Promise，也请检查循环里有没有漏写 `await`。上限是参考实现所需的许多倍，按执行步数而不是按秒计算，与机器快慢无关。",
    },
    timeout: {
      title: "已停止：超出时间限制",
      help: "代码的运行时间已经是正常情况的许多倍。请检查有没有死循环、无穷的 Promise 链，或者让 sort、正则表达式等处理了超大的数据。忙等循环永远不会结束，因为循环期间虚拟时间不会前进。这个上限会随电脑的快慢调整。",
    },
    busy: {
      title: "这台电脑太忙，测试跑不起来",
      help: "测试几乎分不到处理器时间，这不是你代码的问题。请关掉占用处理器的程序或标签页，再运行一次。",
    },
    "out-of-memory": {
      title: "已停止：内存不足",
      help: "请检查是否有只增不减的集合，或者大小远超实际需要的字符串、缓冲区。循环里漏写 `await`，也会不断产生 Promise，耗尽内存。",
    },
    "too-much-output": {
      title: "已停止：控制台输出过多",
      help: "请减少日志，多半是内层循环里的某一行打印造成的。",
    },
    tampered: {
      title: "运行没有正常结束",
      help: "代码破坏了测试自身的机制，所以没有可信的结果。请不要改动内置对象和测试用到的全局对象。",
    },
    cancelled: {
      title: "已取消",
      help: "运行还没结束就停止了，准备好之后可以再次运行。",
    },
    outdated: {
      title: "集群版本已更新，与你操作时不同",
      help: "不同版本的 Pod 名称和时序不一样，服务器无法重现你的操作。这不算作失败，请刷新集群页面，再做一次这个任务。",
    },
    withdrawn: {
      title: "提交还没评分，这项内容就已从课程中撤下",
      help: "你的提交已保存，不算作失败。这项内容恢复后可以重新评分。",
    },
    infrastructure: {
      title: "网站出了问题，测试无法运行",
      help: "你的代码还在。请重试；如果还是不行，请刷新页面，或告知本站的管理员。",
    },
  },
  failure: {
    assertion: { title: "结果与期望不符", help: "请对比下面的两个值。" },
    threw: { title: "你的代码抛出了异常", help: "先看异常信息，它说明了出错的原因。" },
    stuck: {
      title: "测试永远无法结束",
      help: "有代码在等待一个永远不会有结果的 Promise：已经没有任何定时器、消息或任务能让它完成。",
    },
    violation: { title: "违反了必须始终成立的规则", help: "轨迹中标出了违反规则的那个事件。" },
    limit: {
      title: "测试达到了上限",
      help: "模拟超出了事件数或虚拟时间的上限。请检查是否有任务在无休止地重试或重新入队。",
    },
    hidden: {
      title: "一个隐藏测试未通过",
      help: "它用另外的用例或随机种子检查这个阶段。想一想，可见的测试没有覆盖哪些情况。",
    },
  },
  cli: {
    unknownLab: "没有名为“{lab}”的实验。可用的实验：{labs}。",
    missing: "文件或目录 {path} 不存在。",
    unreadable: "无法读取 {path}（{reason}）。",
    emptyDirectory: "{path} 中没有这个实验的文件（{files}）。",
    notPartOfLab: "{path} 不是这个实验的文件。实验的文件有：{files}。",
    twice: "{file} 指定了两次：{first} 和 {second}。",
    lacking: "缺少实验的文件 {file}，它的初始内容在 labs/{lab}/starter/{file}。",
    tooLarge: "{path} 有 {size} kB，每个文件的上限是 {limit} kB。",
    notUtf8: "{path} 不是 UTF-8 文本（见第 {line} 行）。请另存为 UTF-8 后重试。",
    building: "正在构建实验……",
    buildFailed: "实验构建失败：",
    crashed: "评测程序自身出错，这不是你代码的问题。",
  },
};
