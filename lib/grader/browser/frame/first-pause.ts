/** The script in which a debug run pauses first. The student reads it in the developer tools. */
export const firstPause = `// Your files are loaded, and the test has not started yet.
// 1. Press Ctrl+P (⌘P on a Mac), and open one of your files.
// 2. Click a line number to set a breakpoint.
// 3. Press F8 to continue.
//
// 你的文件已经加载，测试还没有开始。
// 1. 按 Ctrl+P（Mac 上是 ⌘P），打开你的文件。
// 2. 点击行号，设置断点。
// 3. 按 F8 继续运行。
debugger;
//# sourceURL=set-your-breakpoints.js`;
