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
/** The calls that wait for a worker, and the id of the call in progress, or -1. */
const waiting: { readonly id: number; readonly data: unknown }[] = [];
let currentCallId = -1;
let stopPace: (() => void) | undefined;
/**
 * Each message wakes the page, so progress is batched for this many ms. Most runs finish earlier.
 */
const batchMs = 100;
let unsentProgress: [progress: unknown, at: number][] = [];
let flushTimer: ReturnType<typeof setTimeout> | undefined;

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
        sendToPage({ type: "opened", id: -1 });
        workerUrl = URL.createObjectURL(new Blob([data.source], { type: "text/javascript" }));
        spawn();
      } else if (data.type === "prepare") {
        if (!worker) spawn();
      } else if (data.type === "pace") {
        const { id } = data;
        if (id === currentCallId) stopPace ??= startPace(() => sendToPage({ type: "pace", id }));
      } else {
        waiting.push(data);
        startNextCall();
      }
    };
  },
  { once: true },
);

function sendToPage(message: FromFrame): void {
  flushProgress();
  port.postMessage(message);
}

function flushProgress(): void {
  if (unsentProgress.length === 0) return;
  clearTimeout(flushTimer);
  port.postMessage({
    type: "progress",
    id: currentCallId,
    progress: unsentProgress,
  } satisfies FromFrame);
  unsentProgress = [];
}

function spawn(): void {
  const newWorker = new Worker(workerUrl);
  worker = newWorker;
  ready = false;
  newWorker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
    // Ignore further messages from a worker that has returned its result.
    if (newWorker === worker) handleWorkerMessage(data);
  };
  newWorker.onerror = (event) => {
    event.preventDefault();
    if (newWorker === worker) handleWorkerMessage({ type: "fault", message: event.message });
  };
  newWorker.postMessage({ type: "setup", setup: opened.setup } satisfies ToWorker);
}

function handleWorkerMessage(message: FromWorker): void {
  const id = currentCallId;
  if (message.type === "ready") {
    ready = true;
  } else if (message.type === "progress") {
    if (id >= 0 && unsentProgress.push([message.progress, performance.now()]) === 1)
      flushTimer = setTimeout(flushProgress, batchMs);
    if (message.urgent) flushProgress();
  } else {
    flushProgress();
    currentCallId = -1;
    stopPace?.();
    stopPace = undefined;
    sendToPage({ ...message, id });
    if (message.type === "fault" || opened.fresh) {
      worker?.terminate();
      // Do not restart a worker that failed to start, or this would loop. After a result, the page
      // decides when to start the next worker.
      if (message.type === "result") worker = undefined;
      else if (id >= 0) spawn();
    }
  }
  startNextCall();
}

function startNextCall(): void {
  if (!worker && waiting.length > 0) spawn();
  if (!worker || !ready || currentCallId >= 0) return;
  const call = waiting.shift();
  if (!call) return;
  currentCallId = call.id;
  if (opened.fresh) ready = false;
  sendToPage({ type: "begun", id: call.id });
  worker.postMessage({ type: "call", data: call.data } satisfies ToWorker);
}
