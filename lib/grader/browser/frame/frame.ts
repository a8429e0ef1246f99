/**
 * The sandbox page's only script. It starts workers and forwards calls to them. The page has an
 * opaque origin and no network access, so everything arrives in messages. The parent page enforces
 * the limits, because it can remove the whole frame.
 */
import type { FromFrame, FromWorker, ToFrame, ToWorker } from "../protocol";
import { startPace } from "./pace";

let port: MessagePort;
let opened: Extract<ToFrame, { type: "open" }>;
let workerUrl = "";
let worker: Worker | undefined;
let ready = false;
/** The calls that wait for a worker, and the call in progress. */
const waiting: { readonly id: number; readonly data: unknown }[] = [];
let current = -1;
let stopPace: (() => void) | undefined;
/**
 * Each message wakes the page, so progress is batched for this many ms. Most runs finish earlier.
 */
const collectMs = 100;
let untold: [progress: unknown, at: number][] = [];
let untoldTimer: ReturnType<typeof setTimeout> | undefined;

// Accept only the parent page's first message, which has the port for all later ones.
window.addEventListener(
  "message",
  (event) => {
    // On a static site, no header makes the origin opaque. Another site could frame this page
    // without the sandbox attribute, and its code would then reach the student's stored work.
    if (window.origin !== "null") return;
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
    // Ignore further messages from a worker that has returned its result.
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
    if (message.urgent) tellProgress();
  } else {
    tellProgress();
    current = -1;
    stopPace?.();
    stopPace = undefined;
    tell({ ...message, id });
    if (message.type === "fault" || opened.fresh) {
      worker?.terminate();
      // Do not restart a worker that failed to start, or this would loop. After a result, the page
      // decides when to start the next worker.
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
