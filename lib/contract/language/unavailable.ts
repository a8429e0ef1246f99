/** The standard globals and methods that labs lack, with the advice that the sandbox and the editor give. */
import type { Text } from "../text";

const words = (text: string): string[] => text.split(/\s+/);

/** The functions of `Math` whose results differ between engines, and which we do not replace. */
export const inexactMath: readonly string[] = words(
  "sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh expm1 log1p cbrt hypot",
);

/** The properties in which `RegExp` would keep the last match. */
export const lastMatchProperties: readonly string[] = words(
  "$1 $2 $3 $4 $5 $6 $7 $8 $9 $_ $& $+ $` $' input lastMatch lastParen leftContext rightContext",
);

const advice: readonly (Text & { readonly names: readonly string[] })[] = [
  {
    names: words(`setTimeout setInterval setImmediate requestAnimationFrame requestIdleCallback`),
    en: "Time is virtual: use the clock that your code is handed (clock.setTimer, clock.sleep).",
    zh: "实验里的时间是虚拟的，请使用传给你的时钟（clock.setTimer、clock.sleep）。",
  },
  {
    names: words(
      "clearTimeout clearInterval clearImmediate cancelAnimationFrame cancelIdleCallback",
    ),
    en: "Call stop() on the timer that clock.setTimer returned.",
    zh: "请对 clock.setTimer 返回的定时器调用 stop()。",
  },
  {
    names: [
      "new Date()",
      ...words(`Date() Date.now Temporal performance Performance PerformanceEntry PerformanceMark
        PerformanceMeasure PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming`),
    ],
    en: "Time is virtual. Use the clock that your code is handed: clock.now().",
    zh: "实验里的时间是虚拟的，请使用传给你的时钟：clock.now()。",
  },
  {
    names: ["Date.prototype.toTemporalInstant"],
    en: "Use getTime or toISOString.",
    zh: "请改用 getTime 或 toISOString。",
  },
  {
    names: words("Math.random crypto Crypto CryptoKey SubtleCrypto"),
    en: "A seed must repeat a run, so use the random numbers that your code is handed. For a unique id, use a counter.",
    zh: "同一个种子必须得到同样的运行过程，所以请使用传给你的随机数生成器。需要唯一的 id 时，可以用计数器。",
  },
  {
    names: inexactMath.map((name) => `Math.${name}`),
    en: "JavaScript engines round its results differently. Use arithmetic, **, Math.sqrt, Math.exp or Math.log.",
    zh: "各个 JavaScript 引擎对它的结果舍入不一致。请改用四则运算、**、Math.sqrt、Math.exp 或 Math.log。",
  },
  {
    names: words("fetch Request Response Headers FormData XMLHttpRequest WebSocket EventSource"),
    en: "There is no network besides what your code is handed. Use that, with the types of @reconcile/api.",
    zh: "代码只能通过传给它的对象访问网络，相关类型见 @reconcile/api。",
  },
  {
    names: words("eval Function() WebAssembly"),
    en: "Code is never made from text or bytes. Write an ordinary function.",
    zh: "不能从文本或字节生成代码，请写成普通函数。",
  },
  {
    names: words("require module importScripts"),
    en: "Use import and export at the top level of the file.",
    zh: "请在文件顶层使用 import 和 export。",
  },
  {
    names: words("AbortController AbortSignal"),
    en: "Use a flag that your loop checks, or Promise.race with a promise that you resolve to stop.",
    zh: "可以设一个标志让循环检查，或者用 Promise.race 同时等待一个表示“停止”的 Promise。",
  },
  {
    names: words(`EventTarget Event CustomEvent ErrorEvent MessageEvent CloseEvent
      PromiseRejectionEvent addEventListener removeEventListener dispatchEvent`),
    en: "Use an array of callbacks, and call each one. If you mean a type of this lab, import it.",
    zh: "请把回调函数存进数组，再逐个调用。如果你指的是本实验里的同名类型，请先导入。",
  },
  {
    names: words("URL URLSearchParams URLPattern"),
    en: "Use string methods, with encodeURIComponent and decodeURIComponent.",
    zh: "请使用字符串方法，配合 encodeURIComponent 和 decodeURIComponent。",
  },
  {
    names: words("TextEncoder TextDecoder Buffer Blob File FileReader atob btoa escape unescape"),
    en: "Use strings or a Uint8Array. JSON.stringify turns a value into text, and encodeURIComponent escapes text as UTF-8.",
    zh: "请直接使用字符串或 Uint8Array。JSON.stringify 可以把值转成文本，encodeURIComponent 可以按 UTF-8 转义文本。",
  },
  {
    names: words(`ReadableStream WritableStream TransformStream TextEncoderStream TextDecoderStream
      CompressionStream DecompressionStream ByteLengthQueuingStrategy CountQueuingStrategy
      ReadableByteStreamController ReadableStreamBYOBReader ReadableStreamBYOBRequest
      ReadableStreamDefaultController ReadableStreamDefaultReader TransformStreamDefaultController
      WritableStreamDefaultController WritableStreamDefaultWriter`),
    en: "Use an async generator, and read it with for await.",
    zh: "请写一个异步生成器，再用 for await 读取。",
  },
  {
    names: ["Intl"],
    en: "Its results depend on the machine. Use localeCompare to compare, and toFixed or toISOString to format.",
    zh: "它的结果因机器而异。比较请用 localeCompare，格式化请用 toFixed 或 toISOString。",
  },
  {
    names: words("WeakRef FinalizationRegistry"),
    en: "Garbage collection differs between runs. Use an ordinary reference or a WeakMap.",
    zh: "垃圾回收的时机每次运行都不同。请使用普通引用或 WeakMap。",
  },
  {
    names: words(`Worker SharedWorker SharedArrayBuffer Atomics MessageChannel MessagePort
      BroadcastChannel postMessage`),
    en: "Your code runs on one thread. Use async functions and ordinary variables.",
    zh: "你的代码只在一个线程上运行，请使用 async 函数和普通变量。",
  },
  {
    names: words("DisposableStack AsyncDisposableStack"),
    en: "Use try and finally.",
    zh: "请改用 try 和 finally。",
  },
  {
    names: words(
      "DOMException QuotaExceededError SuppressedError reportError Error.captureStackTrace",
    ),
    en: "Use an ordinary Error, which records its own stack.",
    zh: "请使用普通的 Error，它会自动记录调用栈。",
  },
  { names: ["Float16Array"], en: "Use a Float32Array.", zh: "请改用 Float32Array。" },
  {
    names: lastMatchProperties.map((name) => `RegExp.${name}`),
    en: "Use the result of exec or match.",
    zh: "请使用 exec 或 match 的返回值。",
  },
  {
    names: words("localStorage sessionStorage Storage indexedDB caches"),
    en: "Use a Map, or the disk if your code is handed one.",
    zh: "请使用 Map；如果实验传入了磁盘，也可以写到磁盘上。",
  },
  {
    names: words(`process global window self document navigator Navigator location alert confirm
      prompt DOMParser MutationObserver Deno Bun __dirname __filename`),
    en: "Your code runs in neither Node nor a web page. Use what it is handed, and console.log to print. If you mean a variable of your own, declare it.",
    zh: "你的代码既不在 Node 里，也不在网页里运行。请使用传给它的参数，输出请用 console.log。如果你指的是自己的变量，请先声明。",
  },
];

export const unavailableNames: readonly string[] = advice.flatMap(({ names }) => names);

/** Says that labs lack `what`, and what to do instead. */
export function notAvailable(what: string, instead: Text): Text {
  return {
    en: `${what} is not available in a lab. ${instead.en}`,
    zh: `实验中不能使用 ${what}。${instead.zh}`,
  };
}

/** The explanation for a name such as `URL` or `Date.now`, if labs are known to lack it. */
export function explainUnavailable(name: string): Text | undefined {
  const found = advice.find(({ names }) => names.includes(name));
  return found && notAvailable(name, found);
}
