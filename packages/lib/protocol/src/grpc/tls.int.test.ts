import { once } from 'node:events';
import { connect as connectPlainly } from 'node:net';
import { connect } from 'node:tls';
import type { Client } from '@grpc/grpc-js';
import { TestAuthority } from '@tribune/formats/testing';
import {
  HandshakeQueue,
  silentLogger,
  systemClock,
  TransportSecurity,
  type HandshakeFailure,
  type Security,
  type TlsSettings,
} from '@tribune/platform';
import { callUnary, GrpcServer, openClient, refused, type Access, type ServiceName } from '../index';

const SERVER = 'server.dc1.consul';
const CLIENT = 'client.dc1.consul';
const HEALTH = 'grpc.health.v1.Health';
const STRICT = { verifyIncoming: true, verifyOutgoing: true, verifyServerHostname: true };

describe('gRPC with TLS', () => {
  let ca: TestAuthority;
  let otherCa: TestAuthority;
  let server: GrpcServer;
  const clients: Client[] = [];

  beforeAll(async () => {
    ca = await TestAuthority.create();
    otherCa = await TestAuthority.create();
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    for (const client of clients.splice(0)) client.close();
    await server.stop();
  });
  afterAll(() => {
    ca.remove();
    otherCa.remove();
  });

  const security = async (from: TestAuthority, name: string, changed: Partial<TlsSettings> = {}) =>
    new TransportSecurity('internal_rpc', { ...(await from.settings(name)), ...changed });
  const listen = async (given: Security, access: Access = {}) => {
    server = new GrpcServer({ address: '127.0.0.1:0', security: given, acceptsPlain: true }, silentLogger);
    server.add(
      'tribune.control.v1.Control',
      {
        metrics: (_: unknown, done: (error: null, value: object) => void) =>
          done(null, { program: 'reached', readings: '' }),
      },
      access,
    );
    await server.start();
  };
  const open = (given: Security, name: ServiceName = HEALTH): Client => {
    const client = openClient<Client>(name, { address: `127.0.0.1:${server.port}`, security: given });
    clients.push(client);
    return client;
  };
  const ask = (given: Security): Promise<unknown> => callUnary(open(given), 'check', { service: '' }, 2_000);
  const askMetrics = (given: Security): Promise<unknown> =>
    callUnary(open(given, 'tribune.control.v1.Control'), 'metrics', {}, 2_000);
  const serving = { status: 'SERVING' };

  test('the port for agents resumes no session, so each connection shows its certificate', async () => {
    await listen(await security(ca, SERVER, STRICT));
    const options = { ...(await security(ca, CLIENT, STRICT)).clientOptions(), servername: SERVER };
    const first = connect(server.port, '127.0.0.1', options).resume();
    const [session] = await once(first, 'session');
    const second = connect(server.port, '127.0.0.1', { ...options, session });
    await once(second, 'secureConnect');
    expect(second.isSessionReused()).toBe(false);
    for (const socket of [first, second]) socket.destroy();
  });

  test.each([
    ['succeeds', () => ca, serving],
    ['fails', () => otherCa, undefined],
  ])('a handshake that %s frees its place in the queue', async (_, authority, response) => {
    await listen(await security(ca, SERVER, STRICT));
    const queued = jest.spyOn(HandshakeQueue.prototype, 'add');
    const ended = new Promise((resolve) => queued.mockImplementationOnce(({ begin }) => begin(resolve)));
    expect(await ask(await security(authority(), CLIENT, STRICT)).catch(() => undefined)).toEqual(response);
    await ended;
    queued.mockRestore();
  });

  test('a client that gives up while it waits for its handshake loses its connection', async () => {
    server = new GrpcServer({ address: '127.0.0.1:0', security: await security(ca, SERVER, STRICT) }, silentLogger);
    await server.start();
    const queued = jest.spyOn(HandshakeQueue.prototype, 'add');
    await new Promise<void>((closed) => {
      const socket = connectPlainly({ port: server.port, host: '127.0.0.1', allowHalfOpen: true });
      queued.mockImplementation(() => void socket.end());
      socket.on('error', () => undefined).on('close', () => closed());
      socket.resume().write(Buffer.from([0x16]));
    });
    expect(queued).toHaveBeenCalledTimes(1);
    queued.mockRestore();
  });

  test('the name of a server can be an IP address, which its certificate must have', async () => {
    await listen(await security(ca, SERVER, STRICT));
    const askFor = async (serverName: string) => ask(await security(ca, CLIENT, { ...STRICT, serverName }));
    expect(await askFor('127.0.0.1')).toEqual(serving);
    await expect(askFor('192.0.2.1')).rejects.toThrow(/./);
  });

  test('another server does not wait for its handshake behind the agents', async () => {
    const own = await security(ca, SERVER, STRICT);
    server = new GrpcServer({ address: '127.0.0.1:0', security: own }, silentLogger);
    await server.start();
    const queued = jest.spyOn(HandshakeQueue.prototype, 'add');
    const peer = openClient(HEALTH, { address: `127.0.0.1:${server.port}`, security: own, isAmongServers: true });
    clients.push(peer);
    expect(await callUnary(peer, 'check', { service: '' })).toEqual(serving);
    expect(queued).not.toHaveBeenCalled();
    expect(await ask(await security(ca, CLIENT, STRICT))).toEqual(serving);
    expect(queued).toHaveBeenCalledTimes(1);
    queued.mockRestore();
  });

  test('connections for another protocol are for servers, of any datacenter', async () => {
    server = new GrpcServer({ address: '127.0.0.1:0', security: await security(ca, SERVER, STRICT) }, silentLogger);
    await server.addProtocol('gossip', (socket) => socket.end('hello')).start();
    const hear = async (name: string): Promise<string> => {
      const client = await security(ca, name, STRICT);
      const socket = connect({
        ...{ ...client.clientOptions(), host: '127.0.0.1', port: server.port },
        ...{ servername: SERVER, ALPNProtocols: ['gossip'] },
      });
      return (await socket.toArray().catch(() => [])).join('');
    };
    expect(await hear('server.dc2.consul')).toBe('hello');
    expect(await hear(CLIENT)).toBe('');
  });

  test('an intermediate authority is trusted without its root, and its siblings are not', async () => {
    const [issuer, sibling] = [await ca.intermediate(), await ca.intermediate()];
    await listen(await security(issuer, SERVER, STRICT));
    await expect(ask(await security(issuer, CLIENT, STRICT))).resolves.toEqual(serving);
    await expect(ask(await security(sibling, CLIENT, { ...STRICT, caFile: issuer.caFile }))).rejects.toThrow();
    await expect(ask(await security(issuer, CLIENT, { ...STRICT, caFile: sibling.caFile }))).rejects.toThrow();
    for (const one of [issuer, sibling]) one.remove();
  });

  test('servers and clients of one authority reach each other; plain text does not', async () => {
    await listen(await security(ca, SERVER, STRICT));
    await expect(ask(await security(ca, CLIENT, STRICT))).resolves.toEqual(serving);
    await expect(ask('plain')).rejects.toThrow();
  });

  test('a client of another authority is refused, and so is a server of another one', async () => {
    await listen(await security(ca, SERVER, STRICT));
    const trusting = { ...STRICT, caFile: ca.caFile };
    await expect(ask(await security(otherCa, CLIENT, trusting))).rejects.toThrow();
    await expect(ask(await security(ca, CLIENT, { ...STRICT, caFile: otherCa.caFile }))).rejects.toThrow();
  });

  test('an expired certificate is refused', async () => {
    await listen(await security(ca, SERVER, STRICT));
    const expired = await ca.settings('expired', { notAfter: new Date(Date.now() - 1_000) });
    await expect(ask(new TransportSecurity('internal_rpc', { ...expired, ...STRICT }))).rejects.toThrow();
  });

  describe('both ends of a failed handshake', () => {
    const expired = { notAfter: new Date(Date.now() - 60_000) };
    const failureAt = (own: TransportSecurity): Promise<HandshakeFailure> =>
      new Promise((resolve) => own.followFailures(resolve));
    const failure = (refused: string, reason: RegExp) => ({ refused, reason: expect.stringMatching(reason) });

    test.each([
      ['expired', () => ca.settings(CLIENT, expired), /CERT_HAS_EXPIRED \(CN=client/, /it has expired \(CN=client/],
      ['foreign', () => otherCa.settings(CLIENT), /not valid: .*\(CN=client/, /not trust the issuer \(CN=client/],
    ])("name a client's %s certificate", async (_, settings, atServer, atClient) => {
      const own = await security(ca, SERVER, STRICT);
      await listen(own);
      const client = new TransportSecurity('internal_rpc', { ...(await settings()), ...STRICT, caFile: ca.caFile });
      const failures = Promise.all([failureAt(own), failureAt(client)]);
      await expect(ask(client)).rejects.toThrow();
      expect(await failures).toMatchObject([failure('client', atServer), failure('own', atClient)]);
    });

    test("a client names the server's expired certificate", async () => {
      await listen(new TransportSecurity('internal_rpc', { ...(await ca.settings(SERVER, expired)), ...STRICT }));
      const client = await security(ca, CLIENT, STRICT);
      const failed = failureAt(client);
      await expect(ask(client)).rejects.toThrow();
      expect(await failed).toMatchObject(failure('server', /certificate has expired \(CN=server.dc1.consul; serial/));
    });

    test.each([
      ['is from another CA', () => security(ca, SERVER, STRICT), () => security(otherCa, CLIENT, STRICT)],
      ['has another name', () => security(ca, 'elsewhere', STRICT), () => security(ca, CLIENT, STRICT)],
    ])("name a server's certificate that %s", async (_, atServer, atClient) => {
      const [own, client] = [await atServer(), await atClient()];
      await listen(own);
      const failures = Promise.all([failureAt(own), failureAt(client)]);
      // Each attempt seems to come seconds after the one before.
      let nowMs = systemClock.monotonicMs();
      jest.spyOn(systemClock, 'monotonicMs').mockImplementation(() => (nowMs += 1_001));
      for (let attempt = 0; attempt < 3; attempt++) await expect(ask(client)).rejects.toThrow();
      expect(await failures).toMatchObject([failure('served', /not trust.*\(CN=/), failure('server', /\(CN=/)]);
    });

    test('a client that has given up on a stalled server has refused nobody', async () => {
      const own = await security(ca, SERVER, { verifyOutgoing: true });
      await listen(own);
      const failures: HandshakeFailure[] = [];
      own.followFailures((one) => failures.push(one));
      const socket = connect({ host: '127.0.0.1', port: server.port, rejectUnauthorized: false }, () => socket.end());
      await once(socket.resume(), 'close');
      await ask(await security(ca, CLIENT, STRICT));
      expect(failures).toEqual([]);
    });

    test('a client that leaves after its request has refused nobody', async () => {
      const own = await security(ca, SERVER, STRICT);
      await listen(own);
      const failed = failureAt(own);
      await ask(await security(ca, CLIENT, STRICT));
      await expect(
        ask(new TransportSecurity('internal_rpc', { ...(await ca.settings(CLIENT, expired)), ...STRICT })),
      ).rejects.toThrow();
      expect(await failed).toMatchObject({ refused: 'client' });
    });

    test('a server that stops has refused nobody', async () => {
      await listen(await security(ca, SERVER, STRICT));
      const client = await security(ca, CLIENT, STRICT);
      const failures: HandshakeFailure[] = [];
      client.followFailures((one) => failures.push(one));
      await ask(client);
      await server.stop();
      await expect(ask(client)).rejects.toThrow();
      expect(failures).toEqual([]);
    });
  });

  test("a server with a client's certificate is not accepted as a server, unless names are not checked", async () => {
    await listen(await security(ca, CLIENT, STRICT));
    await expect(ask(await security(ca, SERVER, STRICT))).rejects.toThrow(/server\.dc1\.consul/);
    await expect(ask(await security(ca, SERVER, { ...STRICT, verifyServerHostname: false }))).resolves.toEqual(serving);
  });

  test('what only servers may call is refused to other agents with the reason', async () => {
    const agents = refused('tribune.control.v1.Control', 'only for servers');
    await listen(await security(ca, SERVER, STRICT), { agents });
    await expect(askMetrics(await security(ca, SERVER, STRICT))).resolves.toEqual({ program: 'reached', readings: '' });
    await expect(askMetrics(await security(ca, CLIENT, STRICT))).rejects.toThrow(/only for servers/);
  });

  test("an issued certificate with a server's name is not a server", async () => {
    const agents = refused('tribune.control.v1.Control', 'only for servers');
    const own = await security(ca, SERVER, STRICT);
    own.useIssued({ ...otherCa.issuer, authorities: [otherCa.issuer.certificate], verifyServerHostname: true });
    await listen(own, { agents });
    const forged = await security(otherCa, SERVER, { ...STRICT, caFile: ca.caFile });
    await expect(ask(forged)).resolves.toEqual(serving);
    await expect(askMetrics(forged)).rejects.toThrow(/only for servers/);
  });

  test("a client agent takes no certificate of the mesh's CA for a server's", async () => {
    await listen(await security(otherCa, SERVER));
    const [own, mesh] = [ca, otherCa].map(({ issuer }) => issuer.certificate);
    const agentWith = async (serverAuthorities: string[]) => {
      const agent = await security(ca, CLIENT, STRICT);
      agent.useIssued({
        ...agent.dialedKeyPair,
        authorities: [own, mesh],
        serverAuthorities,
        verifyServerHostname: true,
      });
      return agent;
    };
    await expect(ask(await agentWith([own]))).rejects.toThrow(/certificate/);
    await expect(ask(await agentWith([own, mesh]))).resolves.toEqual(serving);
  });

  test('open connections end with the trust in their authority, and others stay', async () => {
    const own = await security(ca, SERVER, STRICT);
    own.trust([otherCa.issuer.certificate]);
    await listen(own);
    const open = async (from: TestAuthority) => {
      const options = (await security(from, CLIENT)).clientOptions();
      const socket = connect({
        ...options,
        host: '127.0.0.1',
        port: server.port,
        rejectUnauthorized: false,
        ALPNProtocols: ['h2'],
      });
      await once(socket, 'data');
      return socket;
    };
    const [staying, ending] = [await open(ca), await open(otherCa)];
    own.trust([]);
    own.connections.closeUntrusted();
    await once(ending, 'close');
    expect(staying.readyState).toBe('open');
    staying.destroy();
  });

  test('clients without a certificate reach only what is for strangers', async () => {
    const answer = {
      metrics: (_: unknown, done: (error: null, value: object) => void) =>
        done(null, { program: 'open', readings: '' }),
    };
    await listen(await security(ca, SERVER, STRICT), { strangers: answer });
    const nobody = new TransportSecurity('internal_rpc', {
      ...(await ca.settings(CLIENT)),
      verifyOutgoing: true,
      certFile: '',
    });
    await expect(askMetrics(nobody)).resolves.toEqual({ program: 'open', readings: '' });
    await expect(ask(nobody)).rejects.toThrow(/UNIMPLEMENTED/);
  });

  test('a client without a certificate can only send small requests', async () => {
    const metrics = (_: unknown, done: (error: null, value: object) => void) => done(null, {});
    await listen(await security(ca, SERVER, STRICT), { strangers: { metrics } });
    const given = { ...(await ca.settings(CLIENT)), ...STRICT, verifyIncoming: false };
    const answers = async (certFile: string, bytes: number): Promise<unknown> => {
      const client = open(new TransportSecurity('internal_rpc', { ...given, certFile }), 'tribune.control.v1.Control');
      return callUnary(client, 'metrics', { names: ['x'.repeat(bytes)] }, 2_000);
    };
    await expect(answers('', 1_000)).resolves.toMatchObject({ program: '' });
    await expect(answers('', 100_000)).rejects.toThrow(/RESOURCE_EXHAUSTED/);
    await expect(answers(given.certFile, 100_000)).resolves.toMatchObject({ program: 'reached' });
  });

  test('while client certificates are not required, plain text and TLS are both accepted', async () => {
    await listen(await security(ca, SERVER));
    await expect(ask('plain')).resolves.toEqual(serving);
    await expect(ask(await security(ca, CLIENT, { verifyOutgoing: true }))).resolves.toEqual(serving);
  });

  test('new certificates and a new authority are used without a failed call', async () => {
    const own = await security(ca, SERVER, STRICT);
    await listen(own);
    const client = await security(ca, CLIENT, STRICT);
    const stub = open(client);
    let isDone = false;
    const failures: unknown[] = [];
    const load = (async () => {
      for (let calls = 0; ; calls++) {
        if (isDone) return calls;
        await callUnary(stub, 'check', { service: '' }, 2_000).catch((error: unknown) => failures.push(error));
      }
    })();
    for (let round = 0; round < 3; round++) {
      await ca.write(SERVER);
      await ca.write(CLIENT);
      own.prepareReload()();
      client.prepareReload()();
      await expect(ask(client)).resolves.toEqual(serving);
    }
    isDone = true;
    expect(await load).toBeGreaterThan(0);
    expect(failures).toEqual([]);
  });

  test('a certificate that does not belong to its key is refused, and the old one stays', async () => {
    const own = await security(ca, SERVER, STRICT);
    await listen(own);
    const wrong = { ...own.settings, keyFile: ca.keyFile(CLIENT) };
    await ca.write(CLIENT);
    expect(() => own.prepareReload(wrong)).toThrow(/private key .* does not belong to the certificate/);
    await expect(ask(await security(ca, CLIENT, STRICT))).resolves.toEqual(serving);
  });
});
