import { decodedNames } from '@tribune/tenancy';
import type { AuthorityApi, GivenConfiguration, ShownConfiguration } from '../api/authority';
import { apiUnary } from './api-unary';
import type { AuthorityProto, Implementation, Received, Sent } from './messages';

export const configurationToWire = (
  one: GivenConfiguration & Partial<ShownConfiguration>,
): Sent<AuthorityProto['Configuration']> => ({
  ...one,
  config: JSON.stringify(one.config),
  createIndex: String(one.createIndex ?? 0),
  modifyIndex: String(one.modifyIndex),
});

export const configurationFromWire = (one: Received<AuthorityProto['Configuration']>): ShownConfiguration => ({
  ...one,
  config: JSON.parse(one.config) as ShownConfiguration['config'],
  createIndex: Number(one.createIndex),
  modifyIndex: Number(one.modifyIndex),
});

/** `authority.v1` over gRPC. */
export function authorityService(api: AuthorityApi): Implementation<AuthorityProto['Authority']> {
  return {
    signLeaf: apiUnary(async (request, token) => {
      const issued = await api.signLeaf(decodedNames(request), token);
      return { ...issued, revision: String(issued.revision) };
    }),
    signRequest: apiUnary(async ({ request }, token) => ({
      certificate: await api.signRequest(request, token),
    })),
    signIntermediate: apiUnary((request, token) => api.signIntermediate(request, token)),
    readConfiguration: apiUnary(async (_, token) => configurationToWire(await api.configuration(token))),
    configure: apiUnary(async (given, token) => {
      await api.configure(configurationFromWire(given), token);
      return {};
    }),
  };
}
