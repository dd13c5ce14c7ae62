import { text } from 'node:stream/consumers';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { timeoutSignal } from '@tribune/platform/clock';
import { parseJson, type Json, type JsonObject } from '../../../json/exact-json';
import { printable } from '../../../output/printable';
import type { Answer, HttpQuestion } from './question';

const RESPONSE_MS = 60_000;

/** Returns a function that asks one agent. It keeps connections for each token. */
export function httpRespondent(client: HttpClient, connections: number): (question: HttpQuestion) => Promise<Answer> {
  const clients = new Map<string, HttpClient>();
  return async ({ address, caller: { secret }, identity }) => {
    if (!clients.has(secret)) clients.set(secret, client.withToken(secret).pooled(connections));
    const response = await clients.get(secret)!.stream({ ...address, signal: timeoutSignal(RESPONSE_MS) });
    const [status, body] = [String(response.statusCode), await text(response)];
    if (status !== '200') return { status, error: printable(body), records: new Map() };
    return { status, records: recordsOf(parseJson(body), identity) };
  };
}

const isObject = (value: Json | undefined): value is JsonObject => typeof value === 'object' && value !== null;

/** Splits a response into the elements of its lists and its other members, each under a name. */
export function recordsOf(body: Json, identity: readonly string[]): ReadonlyMap<string, Json> {
  const records = new Map<string, Json>();
  const addList = (list: readonly Json[]): void => {
    for (const element of list) {
      let name = nameOf(element, identity);
      while (records.has(name)) name += '+';
      records.set(name, element);
    }
  };
  if (Array.isArray(body)) addList(body);
  else
    for (const [name, member] of Object.entries(isObject(body) ? body : {})) {
      if (identity.length > 0 && Array.isArray(member)) addList(member);
      // The only other lists are the tags of services, which come in any order.
      else if (member !== null) records.set(name, Array.isArray(member) ? member.map(String).sort() : member);
    }
  return records;
}

function nameOf(element: Json, identity: readonly string[]): string {
  const fieldAt = (path: string): Json | undefined =>
    path.split('.').reduce<Json | undefined>((value, name) => (isObject(value) ? value[name] : undefined), element);
  if (typeof element === 'string') return element;
  // The names of nodes are case-insensitive.
  const parts = identity.map((path) => (path === 'Node' ? (fieldAt(path) as string).toLowerCase() : fieldAt(path)));
  return parts.filter(Boolean).map(String).join('/');
}
