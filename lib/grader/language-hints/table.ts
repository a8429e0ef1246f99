import type { LanguageHint, PrimerSection } from "../../contract/language-hint";

type Reason = Pick<LanguageHint, "section" | "why">;

/** Gives each hint of a group the primer's section, and its reason in both languages. */
function inSection<Id extends string>(
  section: PrimerSection,
  reasons: Record<Id, readonly [en: string, zh: string]>,
): Record<Id, Reason> {
  const entries = Object.entries<readonly [string, string]>(reasons);
  return Object.fromEntries(
    entries.map(([id, [en, zh]]) => [id, { section, why: { en, zh } }]),
  ) as Record<Id, Reason>;
}

const values = inSection("values", {
  block: [
    "A condition goes in parentheses, and a block goes between `{` and `}`. Indentation has no meaning.",
    "条件要放在圆括号里，代码块要用 `{` 和 `}` 括起来，缩进不起作用。",
  ],
  braces: [
    "A block goes between `{` and `}`. Indentation has no meaning.",
    "代码块要用 `{` 和 `}` 括起来，缩进不起作用。",
  ],
  parentheses: ["The whole condition goes in parentheses.", "整个条件都要放在圆括号里。"],
  declaration: [
    "Declare a new variable with `const`, or with `let` if you assign to it again.",
    "新变量要用 `const` 声明；之后还要重新赋值的，用 `let`。",
  ],
  outerDeclaration: [
    "A variable must be declared, and exists only inside its block. Put the declaration above all blocks that use it.",
    "变量必须先声明，而且只在所在的代码块里有效。请把声明写在所有用到它的代码块之前。",
  ],
  constant: [
    "You assign to this variable later, which `const` does not allow.",
    "后面的代码给这个变量重新赋了值，而 `const` 不允许重新赋值。",
  ],
  assignment: ["TypeScript has no `:=`.", "TypeScript 没有 `:=`。"],
  type: [
    "A type follows a colon. The basic types are `number`, `string` and `boolean`, and a list is `string[]`.",
    "类型写在冒号后面。基本类型有 `number`、`string` 和 `boolean`，列表写作 `string[]`。",
  ],
  logic: [
    "The logical operators are `&&` (and), `||` (or) and `!` (not).",
    "逻辑运算符是 `&&`（与）、`||`（或）和 `!`（非）。",
  ],
  switch: [
    "The value goes in parentheses, and each `case` must end with `break` or `return`. Otherwise the next one runs too.",
    "要判断的值放在圆括号里，每个 `case` 都要以 `break` 或 `return` 结束，否则会接着执行下一个分支。",
  ],
  cases: [
    "Each value needs its own `case`. After a comma, only the last value counts.",
    "每个值都要单独写一个 `case`。用逗号连写时，只有最后一个值起作用。",
  ],
  identity: ["Values are compared with `===` and `!==`.", "比较两个值要用 `===` 和 `!==`。"],
  boolean: ["`true` and `false` are lowercase.", "`true` 和 `false` 要小写。"],
  conditional: [
    "In a conditional expression, the condition comes first.",
    "条件表达式要先写条件，再写两个结果。",
  ],
  chain: [
    "Comparisons do not chain: the second one would compare the first one’s `true` or `false`.",
    "比较运算不能连写，否则第二次比较的是前一次得到的 `true` 或 `false`。",
  ],
  comment: [
    "A comment begins with `//`, or goes between `/*` and `*/`.",
    "注释以 `//` 开头，或者写在 `/*` 和 `*/` 之间。",
  ],
  division: [
    "`//` begins a comment, so nothing is divided here.",
    "`//` 是注释的开头，所以这里并没有做除法。",
  ],
  math: ["The mathematical functions are in `Math`.", "数学函数都在 `Math` 里。"],
  conversion: [
    "Values are converted with `String`, `Number` and `Boolean`. All numbers have one type, and `Math.trunc` drops the fraction.",
    "类型转换用 `String`、`Number` 和 `Boolean`。数字只有一种类型，去掉小数部分用 `Math.trunc`。",
  ],
  template: [
    "A string with values in it goes between backticks, and each value goes in `${…}`.",
    "要在字符串里嵌入值，请用反引号括起字符串，把值写在 `${…}` 里。",
  ],
  stringMethod: [
    "String operations are methods, and their names are in camelCase.",
    "字符串操作都是方法，方法名用驼峰写法。",
  ],
  print: [
    "`console.log` prints values. Its output appears with the test’s result.",
    "打印用 `console.log`，输出会显示在测试结果里。",
  ],
  json: ["JSON is read and written with `JSON`.", "读写 JSON 用内置的 `JSON`。"],
  pass: ["A block may be empty, so there is no `pass`.", "代码块可以为空，不需要 `pass`。"],
  import: [
    "A lab’s code imports only its own files and `@reconcile/api`. `Math` and `JSON` need no import.",
    "实验代码只能导入本实验的文件和 `@reconcile/api`。`Math` 和 `JSON` 不用导入。",
  ],
});

const lists = inSection("lists", {
  length: [
    "A list or a string has a `length` property, and a Map or a Set has `size`.",
    "列表和字符串的长度是 `length` 属性，Map 和 Set 的大小是 `size` 属性。",
  ],
  range: [
    "TypeScript has no `range`. A counting loop has a start, a condition and a step in parentheses, and its body between `{` and `}`.",
    "TypeScript 没有 `range`。计数循环要在圆括号里写出起点、条件和步长，循环体用 `{` 和 `}` 括起来。",
  ],
  numbers: [
    "TypeScript has no `range`. `Array.from` makes a list of a given length.",
    "TypeScript 没有 `range`，指定长度的列表可以用 `Array.from` 生成。",
  ],
  loop: [
    "`for...of` visits each item. Its head goes in parentheses, and its body between `{` and `}`.",
    "逐项遍历用 `for...of`：循环头放在圆括号里，循环体用 `{` 和 `}` 括起来。",
  ],
  forIn: [
    "`for...in` visits an object’s keys, which for a list are its indexes. To get the items, use `for...of`.",
    "`for...in` 遍历的是对象的键，对列表来说就是下标。要得到各个元素，请用 `for...of`。",
  ],
  slice: [
    "A part of a list or a string comes from `slice(start, end)`.",
    "截取列表或字符串的一部分，要用 `slice(start, end)`。",
  ],
  step: ["`slice` has no step.", "`slice` 不支持步长。"],
  negativeIndex: [
    "A negative index in brackets does not count from the end: reading it gives `undefined`.",
    "方括号里的负数下标不会从末尾倒数，读到的是 `undefined`。",
  ],
  append: ["`push` adds to the end of a list, in place.", "`push` 会在列表末尾原地追加元素。"],
  listMethod: [
    "Lists have other methods than in Python and Go.",
    "列表的方法与 Python 和 Go 不同。",
  ],
  pop: [
    "`pop` ignores its argument, and always removes the last item.",
    "`pop` 会忽略参数，总是移除最后一个元素。",
  ],
  membership: [
    "`in` looks for an object’s key, not for an item. A list or a string has `includes`, and a Map or a Set has `has`.",
    "`in` 查找的是对象的键，而不是元素。列表和字符串用 `includes`，Map 和 Set 用 `has`。",
  ],
  emptiness: [
    "A list, a Map, a Set or an object counts as true even when it is empty.",
    "列表、Map、Set 和对象即使是空的，在条件里也算真。",
  ],
  truth: [
    "Check the value’s type first: an empty list, Map or Set counts as true, so test its `length` or `size` instead.",
    "请先确认这个值的类型：空的列表、Map 和 Set 在条件里也算真，判空要看 `length` 或 `size`。",
  ],
  truthBlock: [
    "A condition goes in parentheses, and a block goes between `{` and `}`. An empty list counts as true, so if this is a list, test its `length`.",
    "条件要放在圆括号里，代码块要用 `{` 和 `}` 括起来。空列表在条件里也算真，所以如果这是列表，请判断它的 `length`。",
  ],
  listArithmetic: [
    "`+` and `*` do not join or repeat lists: they give a string or a number.",
    "`+` 和 `*` 不能拼接或重复列表，得到的会是字符串或数字。",
  ],
  listLiteral: [
    "A list is written in brackets, and grows as needed.",
    "列表直接写在方括号里，长度会自动增长。",
  ],
  tuple: [
    "Several values go in brackets. Without them, a comma only separates expressions.",
    "多个值要放在方括号里。没有方括号时，逗号只是把几个表达式隔开。",
  ],
});

const objects = inSection("objects", {
  equality: [
    "`==` and `===` ask whether two lists or objects are the same one. They do not compare the contents.",
    "`==` 和 `===` 判断的是两边是否为同一个列表或对象，不会比较内容。",
  ],
  deepEquality: [
    "`==` and `===` ask whether two lists or objects are the same one. `deepEqual`, from `@reconcile/api`, compares the contents.",
    "`==` 和 `===` 判断的是两边是否为同一个列表或对象。比较内容请用 `@reconcile/api` 里的 `deepEqual`。",
  ],
  objectMethod: [
    "A plain object has no dictionary methods. Use brackets, `in` and the functions of `Object`.",
    "普通对象没有字典的那些方法，请用方括号、`in` 和 `Object` 的函数。",
  ],
  computedKey: [
    "A key that comes from an expression goes in brackets.",
    "用表达式的值作键时，要加上方括号。",
  ],
  struct: [
    "An object is written without the name of its type, and `interface` declares its fields.",
    "写对象时不带类型名，字段用 `interface` 声明。",
  ],
  methodCase: [
    "The names of methods and functions are in camelCase, and begin with a lowercase letter.",
    "方法名和函数名用驼峰写法，以小写字母开头。",
  ],
  spread: ["Three dots before a value spread it.", "展开一个值，要在它前面写三个点。"],
});

const missingValues = inSection("missing-values", {
  typeImport: [
    "An import that is marked `type` is removed before the code runs, so it cannot supply a function, a class or a constant. A plain `import` works for types too.",
    "带 `type` 的导入在代码运行前就会被删掉，所以不能用来导入函数、类或常量。普通的 `import` 也可以导入类型。",
  ],
  none: ["A missing value is `undefined`.", "表示“没有值”用 `undefined`。"],
  fallback: [
    "`get` takes no default. `??` supplies one when the value is missing.",
    "`get` 不接受默认值。值不存在时，用 `??` 给出默认值。",
  ],
  commaOk: [
    "A lookup gives one value, which is `undefined` if the key is missing.",
    "查找只返回一个值，键不存在时是 `undefined`。",
  ],
});

const functions = inSection("functions", {
  function: [
    "A function is declared with `function`. A type follows a colon, and the body goes between `{` and `}`.",
    "函数用 `function` 声明，类型写在冒号后面，函数体用 `{` 和 `}` 括起来。",
  ],
  arrow: ["A function without a name is written with `=>`.", "匿名函数用 `=>` 来写。"],
  results: [
    "A function returns one value. Several results go into one object, with the fields that the function’s return type names.",
    "函数只返回一个值。有多个结果时，请放进一个对象，字段名以函数的返回类型为准。",
  ],
  keywordArgument: [
    "Arguments have no names. Pass them in order, or as the fields of one object if the function takes one.",
    "传参时不能写参数名。请按顺序传入；如果函数接收的是对象，就写成对象的字段。",
  ],
  comprehension: [
    "TypeScript has no comprehensions. `filter` selects items, and `map` transforms them.",
    "TypeScript 没有推导式。筛选用 `filter`，变换用 `map`。",
  ],
  listFunction: [
    "TypeScript has no such function. Most list operations are methods of the list.",
    "TypeScript 没有这个函数，列表操作大多是列表自己的方法。",
  ],
  sort: [
    "Sorting takes a function that compares two items. Without one, even numbers are sorted as strings.",
    "排序时要传入比较两个元素的函数。不传的话，数字也会按字符串排序。",
  ],
});

const classes = inSection("classes", {
  method: [
    "A method is written inside its class, with no keyword before its name. It refers to its object as `this`.",
    "方法写在类里面，名字前不加关键字，用 `this` 指代当前对象。",
  ],
  self: ["A method refers to its object as `this`.", "在方法里，当前对象是 `this`。"],
  new: ["An instance of a class is created with `new`.", "创建类的实例要用 `new`。"],
  instance: [
    "`instanceof` tests for a class, and `typeof` for a basic type.",
    "判断是否属于某个类用 `instanceof`，判断基本类型用 `typeof`。",
  ],
  collection: [
    "A dictionary is a Map or a plain object, and a set is a Set.",
    "字典用 Map 或普通对象，集合用 Set。",
  ],
  mapIndex: [
    "Brackets do not reach a Map’s entries. Use `get`, `set` and `delete`.",
    "方括号访问不到 Map 里的条目，请用 `get`、`set` 和 `delete`。",
  ],
  mapMethod: [
    "A Map has `get`, `set`, `has`, `delete` and `entries`. A Set has `add`, `has` and `delete`.",
    "Map 的方法有 `get`、`set`、`has`、`delete` 和 `entries`；Set 的方法有 `add`、`has` 和 `delete`。",
  ],
  setOperation: [
    "`|`, `&` and `-` work on numbers only, not on sets or dictionaries.",
    "`|`、`&` 和 `-` 只能用于数字，不能用于集合或字典。",
  ],
});

const errorsAndWaiting = inSection("async", {
  throw: ["An error is raised with `throw`.", "抛出错误用 `throw`。"],
  catch: [
    "One `catch` block receives every error. Test the error inside it, and `throw` the others again.",
    "所有错误都由同一个 `catch` 块接收。请在块里判断错误的种类，不处理的再 `throw` 出去。",
  ],
  errorValue: [
    "A function returns one value, and throws if it fails. The error reaches the caller unless you `catch` it. If the call is a request, `await` it.",
    "函数只返回一个值，失败时抛出异常。不用 `catch` 捕获的话，异常会自动传给调用方。如果调用的是请求，还要加上 `await`。",
  ],
  defer: [
    "TypeScript has no `defer`. A `finally` block runs however its `try` block ends.",
    "TypeScript 没有 `defer`。无论 `try` 块怎样结束，`finally` 块都会执行。",
  ],
  goroutine: [
    "An async function runs in the background if you call it without `await`. `void` says that you mean to.",
    "调用 async 函数时不写 `await`，它就在后台运行；写上 `void` 表示这是有意的。",
  ],
  sleep: [
    "Time is virtual. Wait on the clock that your code is given, in milliseconds.",
    "时间是虚拟的，请用传给你的 clock 来等待，单位是毫秒。",
  ],
  gather: [
    "`Promise.all` waits for a list of promises.",
    "同时等待多个 Promise，用 `Promise.all`。",
  ],
});

/** Every habit that is recognized: why TypeScript differs, and where the primer explains it. */
export const languageHintTable = {
  ...values,
  ...lists,
  ...objects,
  ...missingValues,
  ...functions,
  ...classes,
  ...errorsAndWaiting,
};

export type LanguageHintId = keyof typeof languageHintTable;
