import { PassThrough } from 'node:stream';
import type { GrpcApi, OpenSession } from '@tribune/client/grpc-api';
import { LEASE_TTL_MS, SERVICE, type Application } from './application';

export const JOB_KEY = 'library/job';
/** A change would repair what a stalled agent has removed, so changes are rare. */
const CHANGE_MS = 15_000;

/**
 * Holds a lease with `connectGrpc`, and takes one lock again and again with the same session. An eager worker waits for the lock and
 * keeps it for a while. The other only tries, so the eager one mostly has it back when a late copy of its `Unlock` arrives.
 */
export function runWorker(application: Application, isEager: boolean): void {
  const grpc = application.connectGrpc();
  let session: OpenSession | undefined;
  holdLease(application, grpc).catch(application.warn);
  application.repeat(isEager ? 10 : 1_500, async () => {
    if (session?.lost.aborted) void session.end().catch(application.warn);
    if (!session || session.lost.aborted) session = await grpc.openSession({ lockDelayMs: 1_000 });
    await work(application, grpc, session, isEager).catch((error: unknown) => {
      // The session may still have the lock.
      void session?.end().catch(application.warn);
      session = undefined;
      throw error;
    });
  });
}

async function work(
  application: Application,
  { sessions }: GrpcApi,
  own: OpenSession,
  isEager: boolean,
): Promise<void> {
  const { nowMs: sentMs, timeline } = application.workload;
  const lock = { key: JOB_KEY, session: own.id };
  const { acquired, fencingToken } = await sessions.lock({ ...lock, noWait: !isEager }, { signal: own.lost });
  if (!acquired) return;
  const spanMs = isEager ? timeline.pick([500, 3_000, 10_000]) : 0;
  await application.hold({ lock: JOB_KEY, sentMs, fencingToken: Number(fencingToken) }, own.lost, spanMs);
  // Programs with the released `.proto` file name no acquisition.
  await sessions.unlock(timeline.pick([lock, { ...lock, fencingToken }]));
}

/** Each change gets a response, which tells the checkers for how long the instance must stay. */
async function holdLease(application: Application, { leases }: GrpcApi): Promise<void> {
  const { workload } = application;
  const id = `${application.name}-held`;
  const requests = new PassThrough({ objectMode: true });
  const responses = leases.hold(requests)[Symbol.asyncIterator]();
  application.instances.set(id, undefined);
  await workload.repeat(CHANGE_MS, async () => {
    const sentMs = workload.nowMs;
    requests.write({ registration: { service: SERVICE, id, port: 80, ttlMs: LEASE_TTL_MS } });
    await responses.next();
    application.confirmed(id, sentMs);
  });
}
