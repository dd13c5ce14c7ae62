import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { tenancyNamed, tenantParameters, type Tenancy } from '@tribune/agent-client/tenancy';
import { foregroundClock, sleep } from '@tribune/platform/clock';
import { withContext } from '../../errors/command-error';
import { printJson } from '../../json/exact-json';
import { refuseLeadingSlash } from './key';

export interface KeyEntry {
  readonly key: string;
  readonly flags: bigint;
  readonly value: Buffer;
  /** Undefined means the namespace or the partition of the command. */
  readonly namespace: string | undefined;
  readonly partition: string | undefined;
}

/** Every version of Consul accepts transactions of this size. */
const BATCH_KEYS_MAX = 64;
/** The request has the values in base64, and may have 512 KiB. */
const BATCH_BYTES_MAX = 256 * 1024;
/** Smaller batches are written key by key, as Consul's command does. */
const BATCH_KEYS_MIN = 8;
const RATE_LIMIT_PAUSES_MS: readonly number[] = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 10_000, 10_000, 20_000];

/** Writes the entries in their order, in transactions where possible, and yields each key once it is stored. */
export async function* writeKeys(client: HttpClient, entries: readonly KeyEntry[]): AsyncGenerator<string> {
  // With TLS, a new connection for each transaction would cost more than the transaction.
  const connected = client.pooled(1);
  for (const batch of batchesOf(entries, client.tenancy)) {
    const isWritten = batch.length >= BATCH_KEYS_MIN && (await writeBatch(connected, batch));
    for (const entry of batch) {
      if (!isWritten) await writeKey(client, entry);
      yield entry.key;
    }
  }
}

function* batchesOf(entries: readonly KeyEntry[], chosen: Tenancy): Generator<readonly KeyEntry[]> {
  // A server without namespaces can ignore the tenant in a transaction, so the first key of each tenant is written alone.
  const tried = new Set(['{}']);
  let [batch, bytes] = [[] as KeyEntry[], 0];
  for (const entry of entries) {
    const tenant = JSON.stringify(destinationOf(entry, chosen));
    const isAlone = !tried.has(tenant) || needsOwnRequest(entry);
    tried.add(tenant);
    // An entry that needs its own request counts as a full batch.
    const size = isAlone ? Infinity : Buffer.byteLength(entry.key) + entry.value.length;
    if (batch.length === BATCH_KEYS_MAX || bytes + size > BATCH_BYTES_MAX) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push(entry);
    bytes += size;
  }
  yield batch;
}

const destinationOf = ({ namespace, partition }: KeyEntry, chosen: Tenancy): Tenancy =>
  tenancyNamed(namespace ?? chosen.Namespace, partition ?? chosen.Partition);

/** A URL path is normalized or refused where a transaction would take the key as it is. */
const needsOwnRequest = ({ key }: KeyEntry): boolean => /(?:^|\/)(?:\.{0,2}\/|\.{1,2}$)/.test(key);

/** Returns false if the agent refused the transaction. Single writes then find the key that caused it. */
async function writeBatch(client: HttpClient, batch: readonly KeyEntry[]): Promise<boolean> {
  const operations = batch.map((entry) => ({
    KV: {
      Verb: 'set',
      Key: entry.key,
      Flags: entry.flags,
      Value: entry.value.toString('base64'),
      ...destinationOf(entry, client.tenancy),
    },
  }));
  const body = printJson(operations);
  return withContext(`Error! Failed writing data for key ${batch[0]!.key}`, async () => {
    try {
      await withinRateLimit(() => client.tell('PUT /v1/txn', {}, { body }));
      return true;
    } catch (error) {
      if (error instanceof HttpFailure && !error.isTransient && error.status !== 429) return false;
      throw error;
    }
  });
}

async function writeKey(client: HttpClient, { key, flags, value, ...place }: KeyEntry): Promise<void> {
  refuseLeadingSlash(key);
  const query = {
    flags: flags === 0n ? undefined : String(flags),
    ...tenantParameters(tenancyNamed(place.namespace, place.partition)),
  };
  await withContext(`Error! Failed writing data for key ${key}`, () =>
    withinRateLimit(() => client.tell('PUT /v1/kv/{key}', { key, ...query }, { body: value })),
  );
}

/** Retries a request for about a minute while the agent responds with 429. */
async function withinRateLimit(send: () => Promise<void>): Promise<void> {
  for (const pauseMs of RATE_LIMIT_PAUSES_MS) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof HttpFailure) || error.status !== 429) throw error;
      await sleep(foregroundClock, pauseMs);
    }
  }
  return send();
}
