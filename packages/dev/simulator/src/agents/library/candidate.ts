import type { Registration, Tribune } from '@tribune/client';
import { LEASE_TTL_MS, SERVICE, type Application } from './application';

export const LEADER_KEY = 'library/leader';
const CHANGE_MS = 5_000;

/** Keeps an instance registered, and takes its turn as the leader. Returns what tells the instances that its watch has. */
export function runCandidate(application: Application, transport: 'http' | 'grpc'): () => readonly string[] {
  const tribune = application.tribune(transport);
  let seen: readonly string[] = [];
  application.repeat(1_000, () => lead(application, tribune));
  register(application, tribune);
  const watch = async (): Promise<void> => {
    for await (const instances of tribune.services.watch(SERVICE)) seen = instances.map(({ id }) => id);
  };
  watch().catch(application.warn);
  return () => seen;
}

async function lead(application: Application, tribune: Tribune): Promise<void> {
  const { nowMs: sentMs, timeline } = application.workload;
  let resolve: () => void;
  const hasLed = new Promise<void>((done) => (resolve = done));
  const election = tribune.elect(LEADER_KEY, {
    onElected: (lost, fencingToken) =>
      application.hold({ lock: LEADER_KEY, sentMs, fencingToken }, lost, timeline.between(0, 2_000)).then(resolve),
  });
  await hasLed;
  await election.stop();
}

/** The library gives up a first registration during a long outage, so the application repeats it. */
function register(application: Application, tribune: Tribune): void {
  const { name: id, workload } = application;
  let registration: Registration | undefined;
  application.instances.set(id, undefined);
  application.repeat(CHANGE_MS, async () => {
    registration ??= await tribune.services.register({ name: SERVICE, id, port: 80, lease: { ttlMs: LEASE_TTL_MS } });
    const sentMs = workload.nowMs;
    await registration.update({ meta: { sent: String(sentMs) } });
    application.confirmed(id, sentMs);
  });
}
