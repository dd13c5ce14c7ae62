import type { SessionApi } from '../api/session';
import { openClient } from '../grpc/channel';
import { resultFromWire } from '../grpc/list-wire';
import type { SessionProto } from '../grpc/messages';
import { safeFromWire } from '../grpc/wire-fields';
import { callerIn, type ApiClientSettings } from './tenant-caller';

/** Returns the {@link SessionApi} of another process. It reconnects by itself. */
export function connectSessions(settings: ApiClientSettings): SessionApi & { close(): void } {
  const stub = openClient('tribune.session.v1.Sessions', settings);
  const caller = callerIn<SessionProto['Sessions']>(stub, settings);
  return {
    create: (session) => caller.write('create', session),
    renew: (id) => caller.read('renew', { id }),
    async destroy(id) {
      await caller.write('destroy', { id });
    },
    async get(id) {
      const response = await caller.read('get', { id });
      return resultFromWire(response, response.session ?? undefined);
    },
    async lock(request) {
      const { acquired, fencingToken } = await (request.noWait ? caller.write : caller.wait)('lock', request);
      return acquired ? safeFromWire(fencingToken, 'fencing_token') : undefined;
    },
    unlock: async (request) => (await caller.write('unlock', request)).released,
    close: () => stub.close(),
  };
}
