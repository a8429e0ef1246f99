/**
 * A component interacts with the outside world only through these interfaces. Lab code has no
 * access to the real clock, to real randomness or to I/O.
 */

/** Any value that survives a round trip through JSON. Messages and trace fields are made of it. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/** JSON data, which may have an interface of your own as its type. It is checked when it is sent or stored. */
export type JsonData =
  | Json
  // oxlint-disable-next-line typescript/no-explicit-any
  | { readonly [key: string]: any };

/** A timer that has been set on a `Clock`. */
export interface Timer {
  /** Cancels the timer. Returns true if it had not fired yet. */
  stop(): boolean;
}

/**
 * Virtual time, in milliseconds since the simulation began. It advances only between events. A
 * process's clock may be skewed (`now` is offset) and may drift (it runs fast or slow, and so do
 * its timers).
 */
export interface Clock {
  /** The current virtual time in milliseconds; may have a fraction. */
  now(): number;
  /**
   * Resolves after `ms` milliseconds of virtual time. For `ms <= 0` it resolves immediately, but
   * not synchronously.
   */
  sleep(ms: number): Promise<void>;
  /** Calls `fn` once after `ms` milliseconds of virtual time. */
  setTimer(ms: number, fn: () => void): Timer;
}

/** Timers with names, for components written as step functions: `onTimer(name)` is called when one fires. */
export interface Timers {
  /** Sets the timer to fire in `ms` milliseconds; if one of that name is pending, it is replaced. */
  set(name: string, ms: number): void;
  /** Cancels the timer. Returns true if it was pending. */
  cancel(name: string): boolean;
}

/** A seeded stream of random numbers; the same seed gives the same stream in every engine. */
export interface Random {
  /** A number in [0, 1). */
  next(): number;
  /** An integer between min and max, inclusive. */
  int(min: number, max: number): number;
  /** One element of a non-empty list. */
  pick<T>(items: readonly T[]): T;
}

/** A received message. */
export interface Envelope {
  readonly from: string;
  readonly message: JsonData;
}

/**
 * Sends messages to other processes by name. The network may delay, duplicate, reorder or drop
 * them.
 */
export interface Net {
  /** Sends a copy of the message, so later changes to it have no effect. */
  send(to: string, message: JsonData): void;
  /**
   * Waits for this process's next message. If the component has `onMessage`, messages go there
   * instead.
   */
  receive(): Promise<Envelope>;
}

/** A process's own disk. Only what was written before the last `sync` survives a crash. Values are copied in and out. */
export interface Disk {
  read(key: string): JsonData | undefined;
  write(key: string, value: JsonData): void;
  delete(key: string): void;
  /** All keys, sorted by UTF-16 code units. */
  keys(): string[];
  /** Makes everything written so far durable. */
  sync(): void;
}

/** A process's log. Entries appear in the trace next to the process. */
export interface Log {
  info(message: string, fields?: { readonly [key: string]: JsonData | undefined }): void;
  warn(message: string, fields?: { readonly [key: string]: JsonData | undefined }): void;
  /** Shows the component's own state (role, term, queue length …) from this moment on. */
  state(state: JsonData): void;
}

/**
 * The capabilities that a process gets when it starts. They stop working when it crashes, and a
 * restarted process gets new ones.
 */
export interface Capabilities {
  /** This process's name in the simulation. */
  readonly name: string;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly net: Net;
  readonly disk: Disk;
  readonly log: Log;
}

/**
 * A component made of event handlers. Each handler runs to completion at one instant of virtual
 * time. All handlers are optional. A handler that returns a promise makes the process asynchronous.
 */
export interface StepComponent {
  onStart?(): void | Promise<void>;
  onMessage?(from: string, message: JsonData): void | Promise<void>;
  onTimer?(name: string): void | Promise<void>;
}

/** An async component: `start` is its main loop, and may run forever. It may also have handlers. */
export interface AsyncComponent {
  start(): Promise<void> | void;
  onMessage?(from: string, message: JsonData): void | Promise<void>;
  onTimer?(name: string): void | Promise<void>;
}

export type Component = StepComponent | AsyncComponent;
