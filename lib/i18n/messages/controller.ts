/** The output of `reconcile new controller`, and of `reconcile test` in such a project. */
export const en = {
  notEmpty: "{folder} is not empty. Choose a new folder for the project.",
  created:
    "{folder} has a small controller for you to change. Read README.md, then run this in that folder: npm test",
  unknownOption: "In a controller project, test takes only the options --only and --seed.",
  noTests: "tests.ts must export an object named tests, with a function for each test.",
  unknownTest: 'No test has "{name}" in its name. The tests are:\n{list}',
  withoutFaults: "Failed without any faults.",
  withSeed: "Failed with the faults of seed {seed}.",
  lastRequests: "The last requests, in virtual time:",
  allRequests: "All requests, in virtual time:",
  replay: "To replay it: npm test -- --only {name} --seed {seed}",
  summary: "{passed} of {total} tests passed, in {runs} runs.",
  neverSettles:
    "The controller never stops writing: it sent {writes} writes. When nothing needs to change, it must not write, because each change triggers another reconcile.",
  notSimulated:
    "The tests' API server does not simulate {name}. It has the built-in kinds and your own CRD. Check the name, or try this part on a real cluster, with npm start.",
  started: "started",
  stopped: "stopped the controller",
  faults: {
    unavailable: "the server is overloaded",
    conflict: "somebody else wrote first",
    lostResponse: "the response is lost",
    crash: "the controller crashes",
    lag: "the watch lags",
    brokenWatch: "the watch breaks and misses events",
  },
};

export const zh: typeof en = {
  notEmpty: "{folder} 不是空目录。请为项目换一个新目录。",
  created:
    "{folder} 里已经生成了一个小控制器，可以在它的基础上修改。先读 README.md，再到该目录下运行：npm test",
  unknownOption: "在控制器项目中，test 只支持 --only 和 --seed 两个选项。",
  noTests: "tests.ts 必须导出名为 tests 的对象，其中每个函数是一个测试。",
  unknownTest: "没有名称包含“{name}”的测试。现有的测试：\n{list}",
  withoutFaults: "没有注入故障就失败了。",
  withSeed: "在种子 {seed} 注入的故障下失败。",
  lastRequests: "最后的请求（虚拟时间）：",
  allRequests: "全部请求（虚拟时间）：",
  replay: "重放：npm test -- --only {name} --seed {seed}",
  summary: "共 {total} 个测试，通过 {passed} 个，运行了 {runs} 次。",
  neverSettles:
    "控制器一直在写入，已经发出 {writes} 个写请求。不需要改动时就不应写入，因为每次改动都会触发下一轮调和。",
  notSimulated:
    "测试用的 API Server 没有模拟 {name}，它只支持内置类型和你自己的 CRD。请检查名称，或者用 npm start 在真实集群上验证这一部分。",
  started: "启动",
  stopped: "停止控制器",
  faults: {
    unavailable: "服务端过载",
    conflict: "别人抢先写入",
    lostResponse: "响应丢失",
    crash: "控制器崩溃",
    lag: "watch 滞后",
    brokenWatch: "watch 中断并漏掉事件",
  },
};
