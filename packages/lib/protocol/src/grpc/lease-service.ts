import { type LocalCalls } from '../api/catalog';
import type { LeaseApi, LeasedInstance } from '../api/lease';
import { apiErrorToStatus, asAnswer } from './api-status';
import { apiUnary } from './api-unary';
import { senderOf, type CallSender } from './call-sender';
import { callerLeft, hasClosed, isAwaited, keepPinging, requireStream } from './caller-presence';
import { HeldLease, type HoldApi } from './held-lease';
import { HolderLife } from './holder-life';
import * as wire from './lease-wire';
import type { Implementation, LeaseProto, Received } from './messages';
import { PacedWriter } from './paced-writer';
import { tokenOf } from './permission';
import { safeFromWire } from './wire-fields';

type HoldCall = Parameters<Implementation<LeaseProto['Leases']>['hold']>[0];

const keyOf = ({ id, lease }: Pick<Received<LeaseProto['Lease']>, 'id' | 'lease'>) => ({ instance: id, lease });

/** `lease.v1` over gRPC: converts requests, calls the {@link LeaseApi} of the caller's token, converts results. */
export function leaseService(
  apiFor: (token: string, sender?: CallSender) => LocalCalls<LeaseApi>,
): Implementation<LeaseProto['Leases']> {
  return {
    register: apiUnary(async (request, token, sender) => {
      requireStream(sender.call!);
      return wire.instanceToWire(await apiFor(token, sender).register(wire.registrationFromWire(request)));
    }),
    renew: apiUnary(async (request, token, sender) => {
      const key = { ...keyOf(request), hold: safeFromWire(request.hold ?? '0', 'hold') };
      return wire.instanceToWire(await apiFor(token, sender).renew(key));
    }),
    release: apiUnary(async ({ drainMs, ...lease }, token, sender) => {
      await apiFor(token, sender).release(keyOf(lease), drainMs);
      return {};
    }),
    suspend: apiUnary(async ({ reason, ...lease }, token, sender) => {
      await apiFor(token, sender).suspend(keyOf(lease), reason);
      return {};
    }),
    hold(call) {
      const [token, sender] = [tokenOf(call), senderOf(call)];
      // A registration needs a client that still waits, whereas a release outlasts its stream.
      const [api, awaited] = [apiFor(token, sender), apiFor(token, { ...sender, call })];
      void hold(call, {
        register: (registration) => awaited.register(registration),
        renew: (key) => api.renew(key),
        release: (key, drainMs) => api.release(key, drainMs),
      });
    },
  };
}

/** Messages are handled one after the other. Only an end by the client is a release: a broken connection may come back elsewhere. */
async function hold(call: HoldCall, api: HoldApi): Promise<void> {
  const fail = (error: unknown): void => void call.emit('error', asAnswer(apiErrorToStatus(error)));
  const writer = new PacedWriter(call);
  const respond = (instance: LeasedInstance): boolean =>
    writer.write(wire.instanceToWire({ ...instance, revision: undefined }));
  const broken = new AbortController();
  const life = new HolderLife(call, broken.signal);
  const lease = new HeldLease(api, {
    isPresent: () => isAwaited(call),
    isAlive: (silenceMsMax) => life.isAlive(silenceMsMax),
    changed: respond,
    lost: fail,
  });
  for (const event of ['cancelled', 'error', 'close'] as const)
    call.on(event, () => {
      lease.abandon();
      broken.abort();
    });
  void keepPinging(call, broken.signal);
  let [drainMs, release] = [0, false];
  try {
    requireStream(call);
    // The end of the requests is not yet that of the answers.
    for await (const { registration, heartbeat, ...request } of requestsOf(call)) {
      ({ drainMs, release } = request);
      life.heard(heartbeat);
      if (release) break;
      if (!registration) continue;
      const instance = await lease.register(wire.registrationFromWire(registration));
      // Who sends registrations without reading the answers has to wait.
      if (!respond(instance)) await writer.taken();
    }
    lease.abandon();
    if (!release && !(await hasClosed(call))) throw callerLeft();
    await lease.release(drainMs);
    call.end();
  } catch (error) {
    lease.abandon();
    if (!call.cancelled) fail(error);
  }
}

const requestsOf = (call: HoldCall): AsyncIterable<Received<LeaseProto['HoldRequest']>> =>
  call.iterator({ destroyOnReturn: false }) as AsyncIterable<Received<LeaseProto['HoldRequest']>>;
