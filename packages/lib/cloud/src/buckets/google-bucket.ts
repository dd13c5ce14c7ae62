import type { IncomingMessage } from 'node:http';
import { allPages, bearer, urlOf } from '../api';
import { googleToken } from '../credentials/google';
import { jsonOf, textOf, withRetries, type Environment, type RemoteRequest } from '../remote';
import { contentHeaders, sendWithFile, type Bucket } from './bucket';

const SCOPE = 'https://www.googleapis.com/auth/devstorage.read_write';

/** A bucket of Google Cloud Storage, by its JSON API. */
export function googleBucket(name: string, env: Environment): Bucket {
  const given = env['STORAGE_EMULATOR_HOST'] || 'https://storage.googleapis.com';
  const endpoint = /^https?:\/\//.test(given) ? given : `http://${given}`;
  // An emulator needs no credentials, and Google's own clients send it none.
  const isAnonymous =
    endpoint.startsWith('http:') && !env['GOOGLE_APPLICATION_CREDENTIALS'] && !env['GCE_METADATA_HOST'];
  const objects = `/storage/v1/b/${encodeURIComponent(name)}/o`;
  const objectAt = (key: string): string => `${objects}/${encodeURIComponent(key)}`;
  const send = (request: RemoteRequest, path?: string): Promise<IncomingMessage> =>
    withRetries(async () => {
      const headers = { ...request.headers, ...(!isAnonymous && bearer(await googleToken(SCOPE, env))) };
      return sendWithFile({ ...request, headers }, path);
    });
  return {
    async put(key, path) {
      const { 'content-md5': md5, ...content } = await contentHeaders(path);
      const url = urlOf(endpoint, `/upload${objects}`, { uploadType: 'media', name: key });
      const response = await send({ method: 'POST', url, headers: { ...content, 'x-goog-hash': `md5=${md5}` } }, path);
      const { md5Hash = md5 } = jsonOf<{ md5Hash?: string }>(await textOf(response), 'the response to the upload');
      if (md5Hash !== md5) throw new Error(`gs://${name}/${key} has another checksum than the file that was sent`);
    },
    get: (key) => send({ url: urlOf(endpoint, objectAt(key), { alt: 'media' }) }),
    delete: async (key) => void (await send({ method: 'DELETE', url: urlOf(endpoint, objectAt(key)) })).resume(),
    list: (prefix) =>
      allPages(async (pageToken) => {
        const text = await textOf(await send({ url: urlOf(endpoint, objects, { prefix, pageToken }) }));
        const page = jsonOf<{ items?: { name: string }[]; nextPageToken?: string }>(text, 'the list of objects');
        return { rows: page.items?.map((object) => object.name), next: page.nextPageToken };
      }),
  };
}
