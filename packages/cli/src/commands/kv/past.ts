import type { HttpClient } from '@tribune/agent-client/http-client';
import type { KvPair } from '@tribune/agent-client/kv-pair';
import { CommandError } from '../../errors/command-error';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { queryKv } from './get';

/** A revision, a time, or how long ago it was: the parameter of `/v1/kv` for it. */
export const momentQuery = (text: string): { readonly revision: string } | { readonly at: string } =>
  /^[0-9]+$/.test(text) ? { revision: text } : { at: text };

/** The key as it was, or as it is stored now. Undefined if it did not exist. */
export async function pairAt(client: HttpClient, key: string, moment: string | undefined): Promise<KvPair | undefined> {
  return (await queryKv(client, { key, ...(moment === undefined ? { stored: true } : momentQuery(moment)) }))?.[0];
}

/** What one revision did to a key. The members of the entry are absent if it was deleted. */
export type KeyVersion = AnswerOf<HttpApi['GET /v1/kv/{key}'], { history: true }>['Versions'][number];

/** The newest first. */
export async function versionsOf(
  client: HttpClient,
  key: string,
  { limit, before }: { readonly limit: number; readonly before?: string },
): Promise<readonly KeyVersion[]> {
  const history = await queryKv(client, { key, history: true, limit, before });
  return history?.Versions ?? [];
}

export const noHistory = (key: string): CommandError =>
  new CommandError(`Error! The history has no change of the key: ${key}`);
