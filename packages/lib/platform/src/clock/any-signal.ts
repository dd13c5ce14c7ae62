type Follower = (reason: unknown) => void;

/** Each signal gets only one listener, because Node searches a list to add or remove one. */
const followers = new WeakMap<AbortSignal, Set<Follower>>();

function followersOf(signal: AbortSignal): Set<Follower> {
  const known = followers.get(signal);
  if (known) return known;
  const added = new Set<Follower>();
  followers.set(signal, added);
  signal.addEventListener('abort', () => added.forEach((follow) => follow(signal.reason)), { once: true });
  return added;
}

/**
 * Replaces `AbortSignal.any` where a signal outlives the work, because Node keeps a record of each call as long as that signal lives.
 * One of the signals must abort when the work ends.
 */
export function anySignal(signals: readonly AbortSignal[]): AbortSignal {
  const aborted = signals.find((signal) => signal.aborted);
  if (aborted) return aborted;
  const any = new AbortController();
  const sets = signals.map(followersOf);
  const follow: Follower = (reason) => {
    for (const set of sets) set.delete(follow);
    any.abort(reason);
  };
  for (const set of sets) set.add(follow);
  return any.signal;
}
