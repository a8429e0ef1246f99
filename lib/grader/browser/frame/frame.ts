/**
 * The only script of the sandbox page. The page has an opaque origin and a policy that reaches no network, so all that it
 * needs is handed to it. It starts workers, passes calls on, and forgets; limits are the business of the page around it,
 * which can remove the frame whole.
 */
import type { FromFrame, FromWorker, ToFrame, ToWorker } from "../protocol";
import { startPace } from "./pace";

let port: MessagePort;
let opened: Extract<ToFrame, { type: "open" }>;
let workerUrl = "";
let worker: Worker | undefined;
let ready = false;
/** Calls that wait for a worker, then the one that it is at. */
const waiting: { readonly id: number; readonly data: unknown }[] = [];
let current = -1;
let stopPace: (() => void) | undefined;
/** Each message wakes the page, so progress is collected for this long, in ms. Most runs are over by then. */
const collectMs = 100;
let untold: [progress: unknown, at: number][] = [];
let untoldTimer: ReturnType<typeof setTimeout> | undefined;

// Only the page around us, and only its first word, which brings the port for all others.
window.addEventListener(
  "message",
  (event) => {
    if (event.source !== window.parent || !event.ports[0]) return;
    port = event.ports[0];
    port.onmessage = ({ data }: MessageEvent<ToFrame>) => {
      if (data.type === "open") {
        opened = data;
        tell({ type: "opened", id: -1 });
        workerUrl = URL.createObjectURL(new Blob([data.source], { type: "text/javascript" }));
        spawn();
      } else if (data.type === "prepare") {
        if (!worker) spawn();
      } else if (data.type === "pace") {
        const { id } = data;
        if (id === current) stopPace ??= startPace(() => tell({ type: "pace", id }));
      } else {
        waiting.push(data);
        next();
      }
    };
  },
  { once: true },
);

function tell(message: FromFrame): void {
  tellProgress();
  port.postMessage(message);
}

function tellProgress(): void {
  if (untold.length === 0) return;
  clearTimeout(untoldTimer);
  port.postMessage({ type: "progress", id: current, progress: untold } satisfies FromFrame);
  untold = [];
}

function spawn(): void {
  const mine = new Worker(workerUrl);
  worker = mine;
  ready = false;
  mine.onmessage = ({ data }: MessageEvent<FromWorker>) => {
    // A worker that has answered is done with, whatever it still has to say.
    if (mine === worker) hear(data);
  };
  mine.onerror = (event) => {
    event.preventDefault();
    if (mine === worker) hear({ type: "fault", message: event.message });
  };
  mine.postMessage({ type: "setup", setup: opened.setup } satisfies ToWorker);
}

function hear(message: FromWorker): void {
  const id = current;
  if (message.type === "ready") {
    ready = true;
  } else if (message.type === "progress") {
    if (id >= 0 && untold.push([message.progress, performance.now()]) === 1)
      untoldTimer = setTimeout(tellProgress, collectMs);
  } else {
    tellProgress();
    current = -1;
    stopPace?.();
    stopPace = undefined;
    tell({ ...message, id });
    if (message.type === "fault" || opened.fresh) {
      worker?.terminate();
      // A worker that cannot even start would be started for ever. After a result, the page says when to start the next.
      if (message.type === "result") worker = undefined;
      else if (id >= 0) spawn();
    }
  }
  next();
}

function next(): void {
  if (!worker && waiting.length > 0) spawn();
  if (!worker || !ready || current >= 0) return;
  const call = waiting.shift();
  if (!call) return;
  current = call.id;
  if (opened.fresh) ready = false;
  tell({ type: "begun", id: call.id });
  worker.postMessage({ type: "call", data: call.data } satisfies ToWorker);
}
