import { askAws, isAwsHost } from '@tribune/cloud/aws';
import { readLimited, sleep, type AddressGuard, type Clock } from '@tribune/platform';

/** A request to Amazon that somebody else has signed: its answer tells who that is. */
export interface SignedRequest {
  readonly url: URL;
  /** Names in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  /** The parameters of a form. */
  readonly body: string;
}

/** Where such requests are answered. */
export interface AwsService {
  readonly name: 'STS' | 'IAM';
  /** '' for Amazon's own. */
  readonly endpoint: string;
  /** '' for any. */
  readonly region: string;
}

interface Asking {
  readonly retries: number;
  readonly clock: Clock;
  readonly guard?: AddressGuard | undefined;
}

const ANSWER_MAX = 1 << 20;
const PAUSE_MS = 500;

/**
 * Where the request is sent: to the configured endpoint, or to the one of Amazon that is signed for. A login could otherwise make the servers
 * send requests to anybody, who would answer that he is somebody else.
 */
function targetOf({ url }: SignedRequest, service: AwsService): URL {
  const { name, endpoint } = service;
  const refusal = new Error(`invalid ${name} URL: ${JSON.stringify(url.href.slice(0, 200))}`);
  if (url.search !== '' || url.username !== '' || url.hash !== '') throw refusal;
  const own = endpoint === '' ? undefined : new URL(endpoint);
  const isOwn = own?.host === url.host;
  if (!isOwn && !(isAwsHost(url.host, name.toLowerCase(), service.region) && url.port === '')) throw refusal;
  if (own) {
    if (url.pathname !== '/' && url.pathname !== own.pathname) throw refusal;
    return own;
  }
  if (url.protocol !== 'https:' || url.pathname !== '/') throw refusal;
  return url;
}

/** The XML that the service answers. */
export async function answerTo(
  request: SignedRequest,
  service: AwsService,
  { retries, clock, guard }: Asking,
): Promise<string> {
  const url = targetOf(request, service);
  // The signature holds for the name that was signed for.
  const headers = {
    ...Object.fromEntries(request.headers),
    host: request.url.host,
    'content-length': String(Buffer.byteLength(request.body)),
  };
  for (let attempt = 0; ; attempt++) {
    try {
      const answer = await askAws({ method: 'POST', url, headers, body: request.body, guard });
      if (!/^text\/xml\b/.test(answer.headers['content-type'] ?? '')) throw new Error('response body is invalid');
      return (await readLimited(answer, ANSWER_MAX)).toString('utf8');
    } catch (error) {
      if (attempt >= retries) throw error;
      await sleep(clock, PAUSE_MS * 2 ** attempt);
    }
  }
}
