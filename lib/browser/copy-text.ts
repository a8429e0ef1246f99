/** Puts a text on the clipboard; false when the browser does not let it. Call it while a click or key press is handled. */
export async function copyText(text: string): Promise<boolean> {
  try {
    // oxlint-disable-next-line reconcile/works-over-http -- absent by plain http: what is thrown leads to the older way
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copySelection(text);
  }
}

/** Selects the text in a field that nobody sees, copies, and gives the focus and the selection back. */
function copySelection(text: string): boolean {
  const focused = document.activeElement;
  const selection = document.getSelection();
  const selected = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
  const field = document.createElement("textarea");
  field.value = text;
  field.readOnly = true;
  field.setAttribute("aria-hidden", "true");
  Object.assign(field.style, { position: "fixed", top: "0", opacity: "0" });
  // The field goes beside the focused element, because a modal dialog traps the focus.
  (focused?.parentElement ?? document.body).append(field);
  try {
    field.select();
    return document.execCommand("copy");
  } finally {
    field.remove();
    if (selection && selected) {
      selection.removeAllRanges();
      selection.addRange(selected);
    }
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }
}
