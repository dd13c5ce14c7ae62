import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import type { JsonObject } from '../../json/exact-json';
import { momentQuery } from '../kv/past';

export interface EntryName {
  readonly kind: string;
  readonly name: string;
}

/** What one revision did to an entry. `Entry` is absent if it was deleted. */
export type EntryVersion = AnswerOf<HttpApi['GET /v1/config/{kind}/{name}'], { history: true }>['Versions'][number];

const PROBLEM = 'Error querying Consul agent';
const IF_EXISTS = { accepts: [404] } as const;

/** The newest first. */
export async function versionsOf(
  client: HttpClient,
  { kind, name }: EntryName,
  { limit, before }: { readonly limit: number; readonly before?: string },
): Promise<readonly EntryVersion[]> {
  const history = await withContext(PROBLEM, () =>
    client.ask('GET /v1/config/{kind}/{name}', { kind, name, history: true, limit, before }, IF_EXISTS),
  );
  return history?.Versions ?? [];
}

/** The entry as it was, or as it is now. Undefined if it did not exist. */
export const entryAt = (
  client: HttpClient,
  { kind, name }: EntryName,
  moment?: string,
): Promise<JsonObject | undefined> =>
  withContext(PROBLEM, () =>
    client.ask(
      'GET /v1/config/{kind}/{name}',
      { kind, name, ...(moment !== undefined && momentQuery(moment)) },
      IF_EXISTS,
    ),
  );

export const noHistory = ({ kind, name }: EntryName): CommandError =>
  new CommandError(`Error! The history has no change of ${kind}/${name}`);
