import { Agent, get } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { readFileSync } from 'node:fs';
import { TestAuthority } from '@tribune/formats/testing';
import { TransportSecurity, type TlsSettings } from '@tribune/platform';
import { eventually, RecordingLogger } from '@tribune/testkit';
import { ConnectionCap } from './connection-cap';
import type { Dispatcher } from './dispatcher';
import { HttpServer } from './http-server';

const SERVER = 'server.dc1.consul';
const dispatcher = {
  dispatch: (_request: IncomingMessage, response: ServerResponse) => void response.end('hello'),
} as unknown as Dispatcher;

describe('HTTPS', () => {
  let ca: TestAuthority;
  let security: TransportSecurity;
  let server: HttpServer;
  const logger = new RecordingLogger();

  beforeAll(async () => {
    ca = await TestAuthority.create();
  });
  afterEach(() => server.stop());
  afterAll(() => ca.remove());

  const listen = async (changed: Partial<TlsSettings> = {}): Promise<void> => {
    security = new TransportSecurity('https', { ...(await ca.settings(SERVER)), ...changed });
    const listeners = [{ address: { host: '127.0.0.1', port: 0 }, security }];
    server = new HttpServer(
      listeners,
      dispatcher,
      new ConnectionCap(
        () => 100,
        () => undefined,
      ),
      logger,
    );
    await server.start();
  };
  const fetched = (options: object = {}): Promise<string> =>
    new Promise((resolve, reject) => {
      const url = `https://localhost:${server.securePort}/`;
      get(url, { ca: readFileSync(ca.caFile), ...options }, (response) => {
        response.setEncoding('utf8').on('data', resolve).on('error', reject);
      }).on('error', reject);
    });
  const certificate = async (name: string) => {
    await ca.write(name);
    return { cert: readFileSync(ca.certFile(name)), key: readFileSync(ca.keyFile(name)) };
  };

  test('answers clients that trust its authority', async () => {
    await listen();
    await expect(fetched()).resolves.toBe('hello');
    await expect(fetched({ ca: [] })).rejects.toThrow(/certificate/);
  });

  test('with verify_incoming, only clients with a certificate are answered', async () => {
    await listen({ verifyIncoming: true });
    await expect(fetched({ agent: false })).rejects.toThrow();
    await expect(fetched({ agent: false, ...(await certificate('cli.dc1.consul')) })).resolves.toBe('hello');
  });

  test("the log says why a client's certificate was refused", async () => {
    await listen({ verifyIncoming: true });
    await ca.write('old', { notAfter: new Date(Date.now() - 60_000) });
    const [cert, key] = [readFileSync(ca.certFile('old')), readFileSync(ca.keyFile('old'))];
    await expect(fetched({ agent: false, cert, key })).rejects.toThrow();
    await eventually('the reason', async () => JSON.stringify(logger.records).includes('CERT_HAS_EXPIRED'));
  });

  test('a new certificate is used for new connections, and no request fails', async () => {
    await listen();
    const agent = new Agent({ keepAlive: true });
    let isDone = false;
    const load = (async () => {
      let requests = 0;
      for (; !isDone; requests++) expect(await fetched({ agent })).toBe('hello');
      return requests;
    })();
    for (let round = 1; round <= 3; round++) {
      await ca.write(SERVER, { serialNumber: `0${round}` });
      security.prepareReload()();
      await expect(fetched({ agent: false, checkServerIdentity: serialOf(`0${round}`) })).resolves.toBe('hello');
    }
    isDone = true;
    expect(await load).toBeGreaterThan(0);
    agent.destroy();
  });
});

const serialOf =
  (expected: string) =>
  (_host: string, { serialNumber }: { readonly serialNumber: string }): Error | undefined =>
    serialNumber === expected ? undefined : new Error(`the serial number is ${serialNumber}`);
