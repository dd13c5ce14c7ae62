import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

const PAGE = 2;

/** A bucket in memory. It lists two objects at a time, and refuses content that does not match its hash. */
export class S3Mock {
  readonly objects = new Map<string, Buffer>();
  readonly headers: Record<string, unknown>[] = [];
  refuses = false;
  /** Objects can be listed, written and deleted, but not read. */
  isWriteOnly = false;
  /** This many of the next requests get a 503. */
  slowDowns = 0;
  private readonly server: Server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const body = Buffer.concat(chunks);
    this.headers.push(request.headers);
    const { pathname, searchParams } = new URL(request.url!, 'http://s3');
    const [, bucket, ...key] = pathname.split('/');
    const isWhole = createHash('sha256').update(body).digest('hex') === request.headers['x-amz-content-sha256'];
    const isKnown = /Credential=key\/\d+\/us-east-1\/s3\/aws4_request/.test(String(request.headers.authorization));
    if (this.refuses || bucket !== 'backups' || !isWhole || !isKnown)
      return response.writeHead(403).end('<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>');
    if (this.slowDowns-- > 0) return response.writeHead(503).end('<Error><Code>SlowDown</Code></Error>');
    if (request.method === 'PUT' && createHash('md5').update(body).digest('base64') !== request.headers['content-md5'])
      return response.writeHead(400).end('<Error><Message>Object Lock requires Content-MD5</Message></Error>');
    const [status, answer] = this.answer(request.method!, key.join('/'), searchParams, body);
    response.writeHead(status).end(answer);
  });

  async start(): Promise<string> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close();
  }

  private answer(
    method: string,
    key: string,
    query: URLSearchParams,
    body: Buffer,
  ): [number, string | Buffer | undefined] {
    if (method === 'PUT') this.objects.set(key, body);
    if (method === 'DELETE') return [this.objects.delete(key) ? 204 : 404, undefined];
    if (method === 'GET' && key !== '' && this.isWriteOnly) return [403, '<Message>Access Denied</Message>'];
    if (key !== '')
      return this.objects.has(key) ? [200, this.objects.get(key)] : [404, '<Message>No such key</Message>'];
    const keys = [...this.objects.keys()].filter((one) => one.startsWith(query.get('prefix') ?? '')).sort();
    const from = Number(query.get('continuation-token') ?? 0);
    const next =
      from + PAGE < keys.length
        ? `<NextContinuationToken>${from + PAGE}</NextContinuationToken>`
        : '<NextContinuationToken></NextContinuationToken>';
    const contents = keys.slice(from, from + PAGE).map((one) => `<Contents><Key>${one}</Key></Contents>`);
    return [200, `<ListBucketResult>${contents.join('')}${next}</ListBucketResult>`];
  }
}
