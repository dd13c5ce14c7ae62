import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import {
  askAws,
  EMPTY_HASH,
  encodedQuery,
  endpointFrom,
  environmentOf,
  findCredentials,
  signedHeaders,
  type AwsCredentials,
  type AwsRole,
} from '@tribune/cloud/aws';
import { textOf, textsIn, withRetries, xmlOf } from '@tribune/cloud/remote';
import { objectUrl, type BucketAddress } from './s3-url';
import { snapshotNames, type SnapshotStore } from './snapshot-store';

export interface S3Settings extends BucketAddress {
  readonly prefix: string;
  /** '' for a new name each time. */
  readonly staticName: string;
  readonly encryption: '' | 'AES256' | 'aws:kms';
  readonly kmsKey: string;
  readonly credentials: AwsCredentials;
  readonly role: AwsRole;
}

/** What the variables of AWS's own programs say. */
export const s3Environment = (
  env: Readonly<Record<string, string | undefined>>,
  sessionName: string,
): Pick<S3Settings, 'region' | 'endpoint' | 'role'> => ({
  ...environmentOf(env, sessionName),
  endpoint: env['AWS_S3_ENDPOINT'] || endpointFrom(env, 'S3'),
});

interface Sent {
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** A file. */
  readonly body?: string;
}

/** A page has up to a thousand keys. */
const PAGES_MAX = 1_000;

/** A bucket of S3, or of a store that speaks its protocol. */
export class S3Store implements SnapshotStore {
  constructor(
    private readonly settings: S3Settings,
    readonly folder: string,
    private readonly env: Readonly<Record<string, string | undefined>>,
  ) {}

  async keep(path: string, name: string): Promise<void> {
    const { staticName, encryption, kmsKey } = this.settings;
    const headers = {
      ...(encryption !== '' && { 'x-amz-server-side-encryption': encryption }),
      ...(encryption === 'aws:kms' && kmsKey !== '' && { 'x-amz-server-side-encryption-aws-kms-key-id': kmsKey }),
    };
    const answer = await this.send('PUT', staticName.replace(/^\/+/, '') || this.keyOf(name), { headers, body: path });
    answer.resume();
    await rm(path);
  }

  async names(): Promise<readonly string[]> {
    if (this.settings.staticName !== '') return [];
    const keys: string[] = [];
    const tokens = new Set<string>();
    for (let next: string | undefined = ''; next !== undefined && !tokens.has(next);) {
      if (tokens.add(next).size > PAGES_MAX) throw new Error(`the listing has more than ${PAGES_MAX} pages`);
      const query = {
        'list-type': '2',
        prefix: this.keyOf('consul-'),
        delimiter: '/',
        ...(next !== '' && { 'continuation-token': next }),
      };
      const xml = xmlOf(await textOf(await this.send('GET', '', { query })), 'the listing');
      for (const key of textsIn(xml, 'Key')) keys.push(key.slice(this.keyOf('').length));
      const [token] = textsIn(xml, 'NextContinuationToken');
      next = textsIn(xml, 'IsTruncated')[0] === 'false' || !token ? undefined : token;
    }
    return snapshotNames(keys);
  }

  async remove(name: string): Promise<void> {
    (await this.send('DELETE', this.keyOf(name))).resume();
  }

  read(name: string): Promise<IncomingMessage> {
    return this.send('GET', this.keyOf(name));
  }

  private keyOf(name: string): string {
    const prefix = this.settings.prefix.replace(/^\/+|\/+$/g, '');
    return prefix === '' ? name : `${prefix}/${name}`;
  }

  private send(method: string, key: string, sent: Sent = {}): Promise<IncomingMessage> {
    return withRetries(() => this.sendOnce(method, key, sent));
  }

  private async sendOnce(
    method: string,
    key: string,
    { query = {}, headers: given = {}, body }: Sent,
  ): Promise<IncomingMessage> {
    const { settings } = this;
    const url = objectUrl(settings, key);
    url.search = encodedQuery(query);
    // The store compares the content with its hashes: what it has accepted is complete. Object Lock requires the MD5.
    const { sha256: bodyHash, md5 } =
      body === undefined ? { sha256: EMPTY_HASH, md5: undefined } : await fileHashes(body);
    const headers = { ...given, ...(md5 && { 'content-md5': md5 }) };
    const unsigned = { method, host: url.host, path: url.pathname, query, headers, bodyHash };
    const credentials = await findCredentials(settings, this.env);
    const signed = await signedHeaders(unsigned, credentials, { region: settings.region, service: 's3' }, new Date());
    if (body === undefined) return askAws({ method, url, headers: signed });
    const length = { 'content-length': String((await stat(body)).size) };
    const content = createReadStream(body);
    return askAws({ method, url, headers: { ...signed, ...length }, body: content }).catch((error: unknown) => {
      content.destroy();
      throw error;
    });
  }
}

async function fileHashes(path: string): Promise<{ readonly sha256: string; readonly md5: string }> {
  const [sha256, md5] = [createHash('sha256'), createHash('md5')];
  for await (const piece of createReadStream(path)) for (const hash of [sha256, md5]) hash.update(piece as Buffer);
  return { sha256: sha256.digest('hex'), md5: md5.digest('base64') };
}
