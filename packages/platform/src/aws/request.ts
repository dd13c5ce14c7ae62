import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { urlToHttpOptions } from 'node:url';
import { sendRequest } from '../http/send-request';
import { throughProxy } from '../http/through-proxy';
import { readLimited } from '../network/read-limited';

export interface AwsRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Readable;
}

/** Without any sign of life. */
const SILENCE_MS = 60_000;
/** A page of a list has a thousand rows. */
const ANSWER_BYTES_MAX = 16 << 20;
const ERROR_TEXT_MAX = 500;

/** Resolves with the answer of a service outside of the cluster. Rejects when it refuses. */
export async function askAws({ method, url, headers, body }: AwsRequest): Promise<IncomingMessage> {
  const bundle = process.env['AWS_CA_BUNDLE'];
  const options = throughProxy({
    ...urlToHttpOptions(url),
    method,
    headers,
    ...(bundle && { ca: await readFile(bundle) }),
  });
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = sendRequest(options, body, resolve).on('error', reject);
    sent.setTimeout(SILENCE_MS, () => sent.destroy(new Error(`${url.host} does not answer`)));
  });
  const status = answer.statusCode ?? 0;
  if (status >= 200 && status < 300) return answer;
  const text = (await textOf(answer)).replace(/\s+/g, ' ').slice(0, ERROR_TEXT_MAX);
  const region = answer.headers['x-amz-bucket-region'];
  const reason = `${elementIn(text, 'Message') ?? text}${region ? ` (the bucket is in the region ${region})` : ''}`;
  throw Object.assign(new Error(`${method} ${url.origin}${url.pathname}: ${status} ${reason}`), { status });
}

export const textOf = async (answer: IncomingMessage): Promise<string> =>
  (await readLimited(answer, ANSWER_BYTES_MAX)).toString('utf8');

/** The text of the first XML element with this name. */
export const elementIn = (xml: string, name: string): string | undefined =>
  new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1];
