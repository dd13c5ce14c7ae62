import { batch, computed, effect, signal } from '@preact/signals';
import type { Problem } from '../api/problem';
import { tenantParameters } from '../api/tenancy';
import { token } from '../api/token';
import { settings } from '../settings';
import { datacenter, tenant } from '../shell/router';
import type { FromTab, RowsMessage, ToTab } from './messages';
import { RowChanges } from './row-changes';

declare global {
  interface WorkerOptions {
    /** Chromium since 2026; others end a shared thread with its last tab. */
    readonly extendedLifetime?: boolean;
  }
}

const ALIVE_MS = 60_000;
/** After this time the sidebar says how old the data is; after the second one, nothing can be changed. Milliseconds. */
const LATE_MS = 3_000;
const LOST_MS = 10_000;

const lastBeat = signal(Date.now());
const now = signal(Date.now());
export const revision = signal(0);
/** The stream was refused: with which status, and why. */
export const refusal = signal<Problem | undefined>(undefined);

/** Milliseconds since the agent has last been heard. Counts in whole seconds. */
export const ageMs = computed(() => Math.max(0, now.value - lastBeat.value));
export const connection = computed(() => (ageMs.value < LATE_MS ? 'live' : ageMs.value < LOST_MS ? 'late' : 'lost'));
/** When the data on the screen was current. */
export const currentAt = computed(() => lastBeat.value);

interface Listener {
  readonly topic: string;
  readonly apply: (changes: RowChanges) => void;
}

const listeners = new Set<Listener>();
/** Changes since the last frame. A hidden tab has no frames, so they are kept as rows, not as messages. */
const waiting = new Map<string, RowChanges>();
let frame = 0;
let send: (message: FromTab) => void = () => undefined;

/** @param apply gets the rows that are known, then all changes, at most once a frame */
export function follow(topic: string, apply: (changes: RowChanges) => void): () => void {
  const listener = { topic, apply };
  listeners.add(listener);
  tellTopics();
  return () => {
    listeners.delete(listener);
    if (!isFollowed(topic)) waiting.delete(topic);
    tellTopics();
  };
}

/** Tries to connect at once. */
export const reconnect = (): void => send({ type: 'alive' });

export function startConnection(): void {
  send = openHub(receive);
  effect(() => {
    void [token.value, datacenter.value, tenant.value];
    refusal.value = undefined;
    revision.value = 0;
    waiting.clear();
    tellTopics();
  });
  setInterval(() => (now.value = Date.now()), 1_000);
  setInterval(() => send({ type: 'alive' }), ALIVE_MS);
  addEventListener('pagehide', () => send({ type: 'leave' }));
  addEventListener('pageshow', ({ persisted }) => persisted && tellTopics());
}

function tellTopics(): void {
  const dc = datacenter.peek();
  const topics = [...new Set(Array.from(listeners, ({ topic }) => topic))].filter((topic) => topic.includes(':'));
  send({
    type: 'follow',
    secret: token.peek()?.secret ?? '',
    datacenter: dc === settings.datacenter ? '' : dc,
    tenant: tenantParameters(),
    topics,
  });
}

/** One for all tabs; where a browser has none, one for this tab. */
function openHub(onMessage: (message: ToTab) => void): (message: FromTab) => void {
  if (typeof SharedWorker === 'function') {
    // The only tab that is loaded again finds it as it was, with the lists.
    const { port } = new SharedWorker(new URL('./hub/shared.ts', import.meta.url), {
      type: 'module',
      name: 'tribune',
      extendedLifetime: true,
    });
    port.onmessage = ({ data }: MessageEvent<ToTab>) => onMessage(data);
    return (message) => port.postMessage(message);
  }
  const early: FromTab[] = [];
  let receive = (message: FromTab): void => void early.push(message);
  void import('./hub/hub').then(({ Hub }) => {
    receive = new Hub().join({ postMessage: (message: ToTab) => onMessage(message) });
    early.forEach(receive);
  });
  // Six tabs with a connection each would take all that a browser has.
  document.addEventListener('visibilitychange', () => (document.hidden ? receive({ type: 'leave' }) : tellTopics()));
  return (message) => receive(message);
}

function receive(message: ToTab): void {
  if (message.type === 'trouble') return void (refusal.value = message.problem);
  if (message.type === 'rows') return collect(message);
  batch(() => {
    refusal.value = undefined;
    lastBeat.value = message.atMs;
    now.value = Math.max(now.peek(), message.atMs);
    revision.value = Math.max(revision.peek(), message.revision);
  });
}

function collect(message: RowsMessage): void {
  const { topic } = message;
  if (!isFollowed(topic)) return;
  let changes = waiting.get(topic);
  if (!changes) waiting.set(topic, (changes = new RowChanges()));
  changes.add(message);
  if (changes.isComplete) frame ||= requestAnimationFrame(applyWaiting);
}

function applyWaiting(): void {
  frame = 0;
  batch(() => {
    for (const [topic, changes] of waiting) {
      if (!changes.isComplete) continue;
      waiting.delete(topic);
      for (const listener of listeners) if (listener.topic === topic) listener.apply(changes);
    }
  });
}

const isFollowed = (topic: string): boolean => [...listeners].some((listener) => listener.topic === topic);
