import type { Experiment } from "@/lib/contract/lab";

export const experiment: Experiment = {
  stage: "mutate",
  change: {
    en: "Your `admit` waits for each mutating plugin. Call the plugins without waiting for them: in most designs, that is one `await` less.",
    zh: "你的 `admit` 会等每个变更插件执行完。改成只调用、不等待：多数写法里，就是删掉一个 `await`。",
  },
  question: {
    en: "The second of three plugins rejects the request. What does the client get?",
    zh: "三个插件中的第二个拒绝了请求。客户端会得到什么？",
  },
  options: [
    { en: "The rejection, as before.", zh: "和原来一样，请求被拒绝。" },
    {
      en: "The rejection, but only after the third plugin has run too.",
      zh: "请求被拒绝，只是第三个插件也执行了。",
    },
    { en: "Success.", zh: "请求成功。" },
  ],
  answer: 2,
  explanation: {
    en: "The plugin's error rejects a promise that nobody waits for. `admit` ends normally, so the API server stores an object that was refused.",
    zh: "插件的错误只是让一个没人等待的 Promise 失败了。`admit` 正常结束，API Server 于是存下了一个本已被拒绝的对象。",
  },
  tests: ["chain.refuse"],
};
