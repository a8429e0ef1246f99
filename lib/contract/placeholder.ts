/** The start of a stub's message, in each language. The function's name follows. */
export const stubMessage = { en: "not written yet: ", zh: "尚未实现：" };

/** Whether a line or an exception's text marks code that the student has yet to write. */
export function isPlaceholder(text: string): boolean {
  return (
    Object.values(stubMessage).some((message) => text.includes(message)) ||
    /\btodo\b|\b(?:not (?:yet )?|un)implemented\b/i.test(text)
  );
}
