import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { askRemote, type RemoteRequest } from '../remote';

/** A store of objects. Requests are retried after transient errors. */
export interface Bucket {
  /** Uploads a file. The store refuses it if it does not match its checksum. */
  put(key: string, path: string): Promise<void>;
  get(key: string): Promise<Readable>;
  delete(key: string): Promise<void>;
  /** Returns all keys that begin with the prefix. */
  list(prefix: string): Promise<readonly string[]>;
}

/** Returns the headers that describe a file as the body of a request. */
export async function contentHeaders(
  path: string,
): Promise<Record<'content-type' | 'content-length' | 'content-md5', string>> {
  const md5 = createHash('md5');
  for await (const piece of createReadStream(path)) md5.update(piece as Buffer);
  const { size } = await stat(path);
  return {
    'content-type': 'application/octet-stream',
    'content-length': String(size),
    'content-md5': md5.digest('base64'),
  };
}

/** Sends a request, with a file as its body if there is a path. */
export async function sendWithFile(request: RemoteRequest, path: string | undefined): Promise<IncomingMessage> {
  const body = path === undefined ? undefined : createReadStream(path);
  try {
    return await askRemote({ ...request, body });
  } finally {
    body?.destroy();
  }
}
