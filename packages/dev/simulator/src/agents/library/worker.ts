import { PassThrough } from 'node:stream';
import type { GrpcApi, OpenSession } from '@tribune/client/grpc-api';
import { LEASE_TTL_MS, SERVICE, type Application } from './application';

export const JOB_KEY = 'library/job';
/** A change would repair what a stalled agent has removed, so changes are rare. */
const CHANGE_MS = 15_000;
const BRIEF_MS = 100;
const STALL_MS = 3_000;
const LATE_MS = 20_000;

/**
 * Holds a lease with `connectGrpc`, and takes one lock again and again with the same session. An eager worker waits for the lock and
 * keeps it for a while. The other only tries to take it.
 */
export function runWorker(application: Application, isEager: boolean): void {
  const grpc = application.connectGrpc();
  let session: OpenSession | undefined;
  let spanMs = BRIEF_MS;
  holdLease(application, grpc).catch(application.warn);
  application.repeat(isEager ? 10 : 1_000, async () => {
    const { timeline, nowMs: sentMs } = application.workload;
    if (session?.lost.aborted) void session.end().catch(application.warn);
    if (!session || session.lost.aborted) session = await grpc.openSession({ lockDelayMs: 1_000 });
    const [lock, { lost }] = [{ key: JOB_KEY, session: session.id }, session];
    const { acquired, fencingToken } = await grpc.sessions.lock({ ...lock, noWait: !isEager }, { signal: lost });
    if (!acquired) return;
    await application.hold({ lock: JOB_KEY, sentMs, fencingToken: Number(fencingToken) }, lost, spanMs);
    const releasedMs = timeline.nowMs;
    // Programs with the released `.proto` file name no acquisition. After a failure, the next turn finds the lock held or free.
    await grpc.sessions.unlock(timeline.pick([lock, { ...lock, fencingToken }])).catch(application.warn);
    // After a stall, the worker keeps its next acquisition until a late copy can have arrived.
    if (isEager) spanMs = timeline.nowMs - releasedMs > STALL_MS ? LATE_MS : timeline.between(BRIEF_MS, 2_000);
  });
}

/** Each change gets a response, which tells the checkers for how long the instance must stay. */
async function holdLease(application: Application, { leases }: GrpcApi): Promise<void> {
  const { workload } = application;
  const id = `${application.name}-held`;
  let stream = openHold(leases);
  application.instances.set(id, undefined);
  await workload.repeat(CHANGE_MS, async () => {
    const sentMs = workload.nowMs;
    stream.requests.write({ registration: { service: SERVICE, id, port: 80, ttlMs: LEASE_TTL_MS } });
    try {
      await stream.responses.next();
      application.confirmed(id, sentMs);
    } catch (error) {
      // A stream may fail only if no agent accepts it in the first place.
      if (application.instances.get(id)) throw error;
      application.warn(new Error(`no agent has accepted the Hold: ${(error as Error).message}`));
      stream = openHold(leases);
    }
  });
}

function openHold(leases: GrpcApi['leases']): { requests: PassThrough; responses: AsyncIterator<unknown> } {
  const requests = new PassThrough({ objectMode: true });
  return { requests, responses: leases.hold(requests)[Symbol.asyncIterator]() };
}
