import type { HttpClient } from '@tribune/agent-client/http-client';
import { tenancyNamed, tenantPath } from '@tribune/agent-client/tenancy';
import type { Address, AnswerOf, HttpApi } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { CommandError } from '../../errors/command-error';
import { parseJson } from '../../json/exact-json';

export type Intention = AnswerOf<HttpApi['GET /v1/connect/intentions/exact']> & {
  readonly SourcePartition?: string;
  readonly DestinationPartition?: string;
  readonly SourceSamenessGroup?: string;
};

export function sourceOf(one: Intention): string {
  const name = tenantPath(one.SourceName, tenancyNamed(one.SourceNS, one.SourcePartition));
  return one.SourceSamenessGroup ? `${name} (sameness group ${one.SourceSamenessGroup})` : name;
}

export const destinationOf = (one: Intention): string =>
  tenantPath(one.DestinationName, tenancyNamed(one.DestinationNS, one.DestinationPartition));

/** `web => db (allow)` */
export function intentionText(one: Intention): string {
  const count = one.Permissions?.length ?? 0;
  const detail = count === 0 ? (one.Action ?? '') : count === 1 ? '1 permission' : `${count} permissions`;
  return `${sourceOf(one)} => ${destinationOf(one)} (${detail})`;
}

/** Where to find or delete the intention that the arguments name: by its id, or by source and destination. */
export function placeOf(method: 'GET' | 'DELETE', args: readonly string[]): Address {
  const [id = '', destination] = args;
  if (args.length < 1 || args.length > 2) throw new CommandError('command requires exactly 1 or 2 arguments');
  if (destination === undefined) return addressOf(`${method} /v1/connect/intentions/{id}`, { id });
  return addressOf(`${method} /v1/connect/intentions/exact`, { source: id, destination });
}

const REFUSALS = [400, 401, 403, 404, 405, 413, 429, 500, 502, 503];

/** Undefined when there is none. */
export async function readIntention(client: HttpClient, address: Address): Promise<Intention | undefined> {
  const { status, body } = await client.request({ ...address, accepts: REFUSALS });
  if (status === 404) return undefined;
  // Worded otherwise than the refusals of other requests, as in Consul's client.
  if (status !== 200) throw new Error(`Unexpected response ${status}: ${body.toString()}`);
  return parseJson(body.toString()) as unknown as Intention;
}
