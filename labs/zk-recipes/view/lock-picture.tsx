import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import type { ShownClient, ShownPlay, ShownStorage } from "./lock-state";
import { lockWords, type LockWords } from "./words";
import styles from "./lock-picture.module.css";

export interface LockPictureProps {
  readonly play: ShownPlay;
  readonly down: ReadonlySet<string>;
  readonly paused: ReadonlySet<string>;
  readonly locale: Locale;
}

/** Who has a znode, who believes that it holds the lock, and whose writes arrive: three things that should be one. */
export function LockPicture({ play, down, paused, locale }: LockPictureProps) {
  const words = lockWords[locale];
  const { nodes, clients, storage, servers } = play;
  // The folder itself says nothing once somebody queues up in it.
  const owned = nodes?.filter(({ owner }) => owner !== undefined) ?? [];
  const queue = owned.length > 0 ? owned : nodes;
  const holders = clients.filter(({ name, token }) => token !== undefined && !down.has(name));

  return (
    <div className={styles.play}>
      {queue !== undefined && (
        <Part name={words.znodes}>
          {queue.length === 0 ? (
            <p className={styles.none}>{words.none}</p>
          ) : (
            <ol className={styles.queue}>
              {queue.map(({ path, owner, czxid }) => (
                <li key={path}>
                  {owner !== undefined && <strong>{owner}</strong>}
                  <code translate="no">{shortened(path)}</code>
                  <small>zxid {czxid}</small>
                </li>
              ))}
              {storage !== undefined &&
                clients
                  .filter(({ name }) => !queue.some(({ owner }) => owner === name))
                  .map(({ name }) => (
                    <li key={name} data-missing>
                      <strong>{name}</strong>
                      <small>{words.noZnode}</small>
                    </li>
                  ))}
            </ol>
          )}
        </Part>
      )}
      {clients.length > 0 && (
        <Part name={words.clients}>
          <ul className={styles.clients}>
            {clients.map((client) => (
              <Client
                key={client.name}
                client={client}
                words={words}
                state={
                  down.has(client.name)
                    ? words.down
                    : paused.has(client.name)
                      ? words.paused
                      : undefined
                }
                isQuiet={storage === undefined}
              />
            ))}
          </ul>
          {/* It keeps its room, so that nothing moves when it appears. */}
          {storage !== undefined && (
            <p className={styles.two} data-shown={holders.length > 1}>
              {words.two}
            </p>
          )}
        </Part>
      )}
      {storage !== undefined && <Storage storage={storage} words={words} />}
      {servers.length > 0 && (
        <Part name={words.servers}>
          <ul className={styles.clients}>
            {servers.map(({ name, leader }) => (
              <li key={name} data-holds={leader !== undefined}>
                <strong>{name}</strong>
                <span>{leader === undefined ? words.looking : words.leader(leader)}</span>
              </li>
            ))}
          </ul>
        </Part>
      )}
    </div>
  );
}

/** Without the guid, which says nothing to a reader: `…-lock-0000000004`. */
function shortened(path: string): string {
  const name = path.slice(path.lastIndexOf("/") + 1);
  return /\d{10}$/.test(name) ? `…${name.slice(-10)}` : path;
}

function Part({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div role="group" aria-label={name} className={styles.part}>
      <p className={styles.name} aria-hidden>
        {name}
      </p>
      {children}
    </div>
  );
}

interface ClientProps {
  readonly client: ShownClient;
  readonly words: LockWords;
  /** What has happened to its process. */
  readonly state: string | undefined;
  /** It says itself what it is doing. */
  readonly isQuiet: boolean;
}

function Client({ client, words, state, isQuiet }: ClientProps) {
  const { name, token, connection, doing } = client;
  const isHolder = token !== undefined || doing === "holds" || doing === "leads";
  const belief = token === undefined ? words.waits : words.holds(token);
  return (
    <li data-holds={isHolder} data-away={state !== undefined}>
      <strong>{name}</strong>
      <span>{isQuiet ? (words.doing[doing ?? ""] ?? "–") : belief}</span>
      <small data-connection={connection}>{state ?? words.connection[connection]}</small>
    </li>
  );
}

function Storage({
  storage,
  words,
}: {
  readonly storage: ShownStorage;
  readonly words: LockWords;
}) {
  const { fenced, writes, highest } = storage;
  return (
    <Part name={words.storage}>
      <p className={styles.fence} data-fenced={fenced}>
        {fenced ? words.fence(highest) : words.open}
      </p>
      {writes.length === 0 ? (
        <p className={styles.none}>{words.noWrites}</p>
      ) : (
        <ol className={styles.writes}>
          {writes.slice(-8).map(({ by, token, admitted, late }, i) => (
            <li key={i} data-admitted={admitted} data-late={late}>
              <strong>{by}</strong>
              <small>{token}</small>
              {!admitted && <em>{words.refused}</em>}
              {late && <em>{words.late}</em>}
            </li>
          ))}
        </ol>
      )}
    </Part>
  );
}
