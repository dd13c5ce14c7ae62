import { ApiError } from '../api/api-error';
import type { AuthorityApi } from '../api/authority';
import { ApiCaller } from '../grpc/api-unary';
import { configurationFromWire, configurationToWire } from '../grpc/authority-service';
import type { Ask, AuthorityProto } from '../grpc/messages';
import { declinedOrUnreached, linkOf, type LinkSource } from '../link/server-link';

const SERVICE = 'tribune.authority.v1.Authority';
/** A certificate takes a server some milliseconds, and longer while many are asked for. */
const TIMEOUT_MS = 10_000;
/** A new RSA key can take some seconds. */
const CONFIGURE_TIMEOUT_MS = 60_000;

/** The `authority.v1` client. Asks the next server if one does not answer. */
export function connectAuthority(options: LinkSource): AuthorityApi & { close(): void } {
  const [link, close] = linkOf(options);
  const ask: Ask<AuthorityProto['Authority'], [token: string, timeoutMs?: number]> = (
    method,
    request,
    token,
    timeoutMs = TIMEOUT_MS,
  ) =>
    link.call({
      lane: 'state',
      holdMs: 0,
      send: (connection) =>
        new ApiCaller<AuthorityProto['Authority']>(connection.stubOf(SERVICE), timeoutMs, () => token).read(
          method,
          request,
        ),
      failureOf: (thrown, connection) =>
        thrown instanceof ApiError && thrown.code === 'UNAVAILABLE'
          ? declinedOrUnreached(thrown, connection)
          : 'refused',
    });
  return {
    async signLeaf(request, token) {
      const issued = await ask('signLeaf', request, token);
      return { ...issued, revision: Number(issued.revision) };
    },
    signRequest: async (request, token) => (await ask('signRequest', { request }, token)).certificate,
    signIntermediate: (request, token) => ask('signIntermediate', request, token),
    configuration: async (token) => configurationFromWire(await ask('readConfiguration', {}, token)),
    configure: async (given, token) =>
      void (await ask('configure', configurationToWire(given), token, CONFIGURE_TIMEOUT_MS)),
    close,
  };
}
