import { createHash } from 'node:crypto';
import { MockService, type MockRequest, type MockResponse } from './mock-service';

const PAGE = 2;
const TOKEN = 'token of the machine';

/**
 * The bucket `backups` in memory, by the protocols of Google and of Azure, with the metadata services of both. It lists two objects
 * at a time, and refuses content that does not match its checksum.
 */
export class ObjectStoreMock extends MockService {
  readonly objects = new Map<string, Buffer>();
  /** This many of the next uploads get a 503. */
  failures = 0;

  constructor() {
    super();
    this.respond = (request) => this.serve(request);
  }

  /** These variables direct all requests here. */
  get environment(): Readonly<Record<string, string>> {
    const names =
      'STORAGE_EMULATOR_HOST GCE_METADATA_HOST AZURE_STORAGE_SERVICE_ENDPOINT AZURE_POD_IDENTITY_AUTHORITY_HOST';
    return { ...Object.fromEntries(names.split(' ').map((name) => [name, this.url])), CLOUDSDK_CONFIG: '/nonexistent' };
  }

  private serve({ method, path, fields, headers, body }: MockRequest): MockResponse {
    if (path.endsWith('/token')) return { access_token: TOKEN, expires_in: 3_600 };
    if (headers.authorization !== `Bearer ${TOKEN}`) return 403;
    const [, isGoogle, name] =
      /^(?:(?:\/upload)?(\/storage\/v1\/b)\/backups\/o|\/backups)(?:\/(.*))?$/.exec(path) ?? [];
    const key = fields['name'] ?? decodeURIComponent(name ?? '');
    if (method === 'DELETE') return this.objects.delete(key) ? 204 : 404;
    if (method === 'GET') return key === '' ? this.page(fields, isGoogle !== undefined) : this.objects.get(key);
    if (this.failures-- > 0) return 503;
    const md5Hash = createHash('md5').update(body).digest('base64');
    if (headers['content-md5'] !== md5Hash && headers['x-goog-hash'] !== `md5=${md5Hash}`) return 400;
    this.objects.set(key, body);
    return { md5Hash };
  }

  private page({ prefix = '', pageToken, marker }: MockRequest['fields'], isGoogle: boolean): MockResponse {
    const all = [...this.objects.keys()].filter((key) => key.startsWith(prefix)).sort();
    const from = Number(pageToken ?? marker ?? 0);
    const [names, next] = [all.slice(from, from + PAGE), from + PAGE < all.length ? String(from + PAGE) : ''];
    if (isGoogle) return { items: names.map((name) => ({ name })), nextPageToken: next };
    const blobs = names.map((name) => `<Blob><Name>${name.replaceAll('&', '&amp;')}</Name></Blob>`);
    return `<EnumerationResults><Blobs>${blobs.join('')}</Blobs><NextMarker>${next}</NextMarker></EnumerationResults>`;
  }
}
