import type { IncomingHttpHeaders } from 'node:http';
import { unexpectedStatus } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { KvPair } from '@tribune/agent-client/kv-pair';
import { addressOf } from '@tribune/http-api/address';
import { CommandError } from '../../errors/command-error';
import { parseJson } from '../../json/exact-json';
import type { Advance } from '../../terminal/progress';

const HIDDEN =
  'Error! The token may not read all of these keys. Use one with key:read for them, or pass -allow-partial';

/**
 * Yields the stored entries below a prefix in batches, as they arrive. Each line that begins with an object is an entry. The other lines are
 * the rest of the list: its brackets, or all of it if the server does not know `stream`, like Consul.
 */
export async function* streamedPairs(
  client: HttpClient,
  prefix: string,
  advance: Advance,
  allowsPart: boolean,
): AsyncGenerator<readonly KvPair[]> {
  const request = addressOf('GET /v1/kv/{key}', { key: prefix, recurse: true, stream: true, stored: true });
  const message = await client.stream(request);
  const { statusCode = 0 } = message;
  if (!allowsPart && (await isPartial(client, prefix, message.headers))) {
    message.destroy();
    throw new CommandError(HIDDEN);
  }
  let [rest, unfinished] = ['', ''];
  for await (const piece of client.textOf(request, message)) {
    advance(Buffer.byteLength(piece));
    const lines = piece.split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop()!;
    const pairs: KvPair[] = [];
    for (const line of lines) {
      if (statusCode !== 200 || !line.startsWith('{')) rest += `${line}\n`;
      else pairs.push(parseJson(line.endsWith(',') ? line.slice(0, -1) : line) as unknown as KvPair);
    }
    yield pairs;
  }
  if (statusCode === 200) yield parseJson(rest + unfinished) as unknown as readonly KvPair[];
  else if (statusCode !== 404) throw unexpectedStatus(statusCode, rest + unfinished);
}

/** Consul does not tell the anonymous token of hidden keys, but it refuses a single one. No key has the empty name. */
async function isPartial(client: HttpClient, prefix: string, headers: IncomingHttpHeaders): Promise<boolean> {
  if (headers['x-consul-results-filtered-by-acls'] === 'true') return true;
  if (client.hasToken || headers['x-consul-default-acl-policy'] !== 'deny') return false;
  const message = await client.stream(addressOf('GET /v1/kv/{key}', { key: prefix || '_' }));
  return message.resume().statusCode === 403;
}
