import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { isRefusal, type Problem } from '../api/problem';
import { placeParameters } from '../api/request';
import { endScope, onScopeEnd, sender } from '../api/scope';
import { token } from '../api/token';
import { openHub, type HubLink } from './hub-link';
import type { RowsMessage, StateMessage, ToTab } from './messages';
import { RowChanges } from './row-changes';

const ALIVE_MS = 60_000;
/** After this time the sidebar says how old the data is; after the second one, nothing can be changed. Milliseconds. */
const LATE_MS = 3_000;
const LOST_MS = 10_000;

const lastBeat = signal(Date.now());
const now = signal(Date.now());
export const revision = signal(0);
/** Why the rows cannot be followed. */
export const failure = signal<Problem | undefined>(undefined);
/** The token may see nothing. */
export const isRefused = computed(() => isRefusal(failure.value));
/** Undefined until the agent has named it. */
let history: string | undefined;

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
let hub: HubLink | undefined;
/** The page was left. The browser may keep it for the back button. */
let hasLeft = false;
let attendedMs = Date.now();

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
export const reconnect = (): void => hub?.send({ type: 'hurry' });

export function startConnection(): void {
  openHub(receive, (link) => {
    hub = link;
    tellTopics();
  });
  onScopeEnd(() => waiting.clear());
  effect(() => {
    void sender.value;
    untracked(beginAnew);
  });
  const attend = (): void => {
    attendedMs = Date.now();
    tellTopics();
  };
  setInterval(() => (now.value = Date.now()), 1_000);
  setInterval(tellTopics, ALIVE_MS);
  addEventListener('focus', attend);
  document.addEventListener('visibilitychange', attend);
  addEventListener('pagehide', () => {
    hasLeft = true;
    tellTopics();
  });
  addEventListener('pageshow', () => {
    hasLeft = false;
    attend();
  });
}

function beginAnew(): void {
  history = undefined;
  failure.value = undefined;
  revision.value = 0;
  attendedMs = Date.now();
  tellTopics();
}

function tellTopics(): void {
  // Six tabs with a hub each would take all connections that a browser has.
  if (hasLeft || (document.hidden && !hub?.isShared)) return hub?.send({ type: 'leave' });
  hub?.send({
    type: 'follow',
    name: sender.peek(),
    sender: { secret: token.peek()?.secret ?? '', place: placeParameters() },
    topics: [...new Set(Array.from(listeners, ({ topic }) => topic))].filter((topic) => topic.includes(':')),
    attendedMs: document.hidden ? 0 : attendedMs,
  });
}

function receive(message: ToTab): void {
  if (message.name !== sender.peek()) return;
  if (message.type === 'rows') collect(message);
  else batch(() => takeState(message));
}

function takeState(state: StateMessage): void {
  const isOtherHistory = history !== undefined && state.history !== undefined && history !== state.history;
  if (isOtherHistory || (isRefusal(state.problem) && !isRefused.peek())) endScope();
  history = state.history ?? history;
  failure.value = state.problem;
  lastBeat.value = state.currentMs;
  now.value = Math.max(now.peek(), state.currentMs);
  revision.value = state.revision;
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
