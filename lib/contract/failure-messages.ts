/**
 * The general explanations of a TypeError. lib/grader/missing-members replaces them if the sources
 * show more.
 */
import type { Text } from "./text";

/** The test's own code threw, because of a value that student code returned. */
export const unusable: Text = {
  en: "The test cannot continue with the value that your code returned. Compare it with the method's return type. It may be undefined (is a `return` missing?), a Promise (is it `async` by mistake?), an iterator or a Set in place of an array, or an object with a misnamed property.",
  zh: "测试用不了你的代码给出的结果，请对照方法的返回类型检查。它可能是 undefined（是不是漏写了 `return`？），可能是 Promise（是不是多写了 `async`？），可能是本该返回数组，却返回了迭代器或 Set，也可能是对象的属性名写错了。",
};

/** The test's own code called something that is not a function. */
export const lacksMethod: Text = {
  en: "The test calls a method that the value from your code does not have. Check the value's type and the names of its methods. For example, a Set, an iterator or a Promise is not an array.",
  zh: "测试调用了一个方法，但它从你的代码得到的值没有这个方法。请检查这个值的类型和它的方法名。例如，Set、迭代器和 Promise 都不是数组。",
};

export const notCallable: Text = {
  en: "Your code calls something that is not a function. Is the name right, and does this object have such a method?",
  zh: "你的代码调用的不是函数。名字写对了吗？这个对象有这个方法吗？",
};
