const prefixes = {
  fixReview: "\x1b[33m",
  command: "\x1b[36m$ ",
  input: "\x1b[36m",
  error: "\x1b[31m",
  text: "",
  remark: "\x1b[90m",
};

/** A text with the terminal's color codes. A command's later lines get bash's continuation prompt. */
export const styleOutput = (kind: keyof typeof prefixes, text: string): string =>
  `${prefixes[kind]}${kind === "command" ? text.replace(/\n(?!$)/g, "\n> ") : text}\x1b[0m`;
