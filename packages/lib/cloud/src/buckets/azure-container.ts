import { createHmac } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { systemClock } from '@tribune/platform';
import { allPages, urlOf } from '../api';
import { AZURE_CLOUDS, azureCloud, azureToken } from '../credentials/azure';
import { textOf, textsIn, withRetries, xmlOf, type Environment } from '../remote';
import { contentHeaders, sendWithFile, type Bucket } from './bucket';

export interface AzureContainerSettings {
  readonly account: string;
  readonly container: string;
  /** Without a key here or in `AZURE_STORAGE_KEY`, the machine's identity is used. */
  readonly key?: string;
  /** @default AZUREPUBLICCLOUD */
  readonly environment?: string;
}

type Headers = Readonly<Record<string, string>>;

const API_VERSION = '2021-08-06';
const RESOURCE = 'https://storage.azure.com';
/** A signature covers these headers, in this order. */
const SIGNED_HEADERS = `content-encoding content-language content-length content-md5 content-type date
  if-modified-since if-match if-none-match if-unmodified-since range`.split(/\s+/);

/** A container of Azure Blob Storage. */
export function azureContainer(settings: AzureContainerSettings, env: Environment): Bucket {
  const { account, container } = settings;
  const cloud = azureCloud(settings.environment || env['AZURE_ENVIRONMENT']);
  if (!cloud) throw new Error(`the environment of Azure must be one of ${[...AZURE_CLOUDS.keys()].join(', ')}`);
  if (!/^[a-z\d]+$/.test(account))
    throw new Error('the name of a storage account has only lower-case letters and digits');
  const endpoint = env['AZURE_STORAGE_SERVICE_ENDPOINT'] || `https://${account}.${cloud.blobDomain}`;
  const secret = settings.key || env['AZURE_STORAGE_KEY'];
  const urlAt = (names: readonly string[], query?: Headers): URL =>
    urlOf(endpoint, `/${[container, ...names].map(encodeURIComponent).join('/')}`, query);
  const send = (method: string, url: URL, own: Headers = {}, path?: string): Promise<IncomingMessage> =>
    withRetries(async () => {
      const headers = {
        ...own,
        'x-ms-date': new Date(systemClock.wallMs()).toUTCString(),
        'x-ms-version': API_VERSION,
      };
      const authorization = secret
        ? `SharedKey ${account}:${signatureOf(secret, [method, ...signedLines(account, url, headers)])}`
        : `Bearer ${await azureToken(RESOURCE, { cloud }, env)}`;
      return sendWithFile({ method, url, headers: { ...headers, authorization } }, path);
    });
  return {
    async put(key, path) {
      const headers = { ...(await contentHeaders(path)), 'x-ms-blob-type': 'BlockBlob' };
      (await send('PUT', urlAt(key.split('/')), headers, path)).resume();
    },
    get: (key) => send('GET', urlAt(key.split('/'))),
    delete: async (key) => void (await send('DELETE', urlAt(key.split('/')))).resume(),
    list: (prefix) =>
      allPages(async (marker) => {
        const response = await send('GET', urlAt([], { restype: 'container', comp: 'list', prefix, marker }));
        const xml = xmlOf(await textOf(response), 'the listing');
        return { rows: textsIn(xml, 'Name'), next: textsIn(xml, 'NextMarker')[0] };
      }),
  };
}

const signatureOf = (key: string, lines: readonly string[]): string =>
  createHmac('sha256', Buffer.from(key, 'base64')).update(lines.join('\n')).digest('base64');

function signedLines(account: string, url: URL, headers: Headers): readonly string[] {
  const sorted = (pairs: Iterable<readonly [string, string]>): readonly string[] =>
    [...pairs].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, value]) => `${name}:${value}`);
  return [
    ...SIGNED_HEADERS.map((name) => headers[name] ?? ''),
    ...sorted(Object.entries(headers).filter(([name]) => name.startsWith('x-ms-'))),
    `/${account}${url.pathname}`,
    ...sorted(url.searchParams),
  ];
}
