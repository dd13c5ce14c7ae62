import { keyringRequest, keyringResponses } from '../structures/operator';
import type { Read } from './answer';
import { RemoteError } from './remote-calls';

/** An operation on the gossip keys of the LAN pools of a Consul datacenter. It is marked as forwarded, so it goes no further. */
export const keyringCall =
  (Operation: 'list' | 'install' | 'use' | 'remove'): Read =>
  async ({ query, token: Token, body }, { calls, datacenter: Datacenter, signal }) => {
    const Key = Operation === 'list' ? '' : keyIn(body);
    const RelayFactor = Number(query.get('relay-factor')) || 0;
    const request = { Operation, Key, Datacenter, Token, RelayFactor, Forwarded: true };
    const found = await calls.call('Internal.KeyringOperation', [keyringRequest, request], keyringResponses, signal);
    const pools = (found.Responses ?? []).flatMap((pool) => pool ?? []);
    const failure = pools.find((pool) => pool.Error);
    if (failure) throw new RemoteError([failure.Error, ...Object.values(failure.Messages ?? {})].join(': '));
    const rows = pools.map(({ WAN, Segment, Keys, PrimaryKeys, NumNodes }) => ({
      WAN,
      Datacenter,
      Segment,
      Keys,
      PrimaryKeys,
      NumNodes,
    }));
    return [found, JSON.stringify(rows)];
  };

/** The first server has validated the body. As in Go, the name of the field is case-insensitive. */
const keyIn = (body: string): unknown =>
  Object.entries(JSON.parse(body) as object).findLast(([name]) => name.toLowerCase() === 'key')?.[1];
