import { PassThrough } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { expect, it, vi } from "vitest";
import { endOfInput } from "@/lib/contract/recording";
import { Terminal } from "./terminal";

// Readline has no line editing on a dumb terminal.
vi.stubEnv("TERM", "xterm");

const ctrlC = "\x03";
const ctrlD = "\x04";
const up = "\x1b[A";

function openTerminal(isTTY = true) {
  const input = Object.assign(new PassThrough(), { isTTY });
  const output = Object.assign(new PassThrough(), { isTTY });
  const onQuit = vi.fn();
  const terminal = new Terminal({ input, output, quitWarning: "Again?", onQuit });
  terminal.showStatus({ isBusy: false });
  const press = (keys: string) => input.emit("data", Buffer.from(keys));
  const takeOutput = () =>
    stripVTControlCharacters(String(output.read(output.readableLength) ?? ""));
  return { terminal, onQuit, press, takeOutput };
}

it("interrupts a command and drops the queued lines, however often Ctrl+C is pressed", () => {
  const { terminal, onQuit, press } = openTerminal();
  press("kubectl get pods -w\recho later\r");
  terminal.takeLine();
  expect(terminal.takeInterrupt()).toBe(false);
  press(ctrlC.repeat(3));
  expect(terminal.takeInterrupt()).toBe(true);
  expect(terminal.hasLines).toBe(false);
  expect(onQuit).not.toHaveBeenCalled();
});

it("quits only at the second Ctrl+C in a row at an empty prompt", () => {
  const { onQuit, press, takeOutput } = openTerminal();
  press(`${ctrlC}echo 'open\rtext${ctrlC}${ctrlC}`);
  expect(takeOutput().match(/Again\?/g)).toHaveLength(2);
  expect(onQuit).not.toHaveBeenCalled();
  press(ctrlC);
  expect(onQuit).toHaveBeenCalledOnce();
});

it.each([true, false])("queues whole commands in order (TTY: %s)", (isTTY) => {
  const { terminal, press, takeOutput } = openTerminal(isTTY);
  const commands = ["sleep 5", "cat <<EOF\ntext\nEOF", "echo done"];
  press(`${commands.join("\n")}\n`);
  expect(commands.map(() => terminal.takeLine())).toEqual(commands);
  expect(takeOutput()).toMatch(isTTY ? /cluster\$ echo done\n$/ : /^$/);
});

it("gives Ctrl+D to a container's shell, and keeps the history", () => {
  const { terminal, press } = openTerminal();
  press("kubectl exec -it web -- sh\r");
  const command = terminal.takeLine();
  terminal.showStatus({ isBusy: false, prompt: "/ # " });
  press(ctrlD);
  expect(terminal.takeLine()).toBe(endOfInput);
  press(`${up}\r`);
  expect(terminal.takeLine()).toBe(command);
  terminal.showStatus({ isBusy: false });
  expect(terminal.isClosed).toBe(false);
  press(ctrlD);
  expect(terminal.isClosed).toBe(true);
});

it("prints above the line that is being typed", () => {
  const { terminal, press, takeOutput } = openTerminal();
  press("kubectl ge");
  takeOutput();
  terminal.print("A goal is reached");
  expect(takeOutput()).toBe("A goal is reached\ncluster$ kubectl ge");
});
