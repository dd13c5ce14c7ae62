import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { decode, encode } from 'dns-packet';
import { eventually } from '@tribune/testkit';
import {
  catalogService,
  connectCatalog,
  connectDns,
  DNS_SERVICE,
  dnsService,
  GrpcServer,
  type CatalogApi,
  type DnsTransport,
} from '@tribune/protocol';
import { Metrics, silentLogger, systemClock, systemRandom, type LogFields, type Logger } from '@tribune/platform';
import { createDnsGateway } from './gateway';
import { dnsBoundsDefaults, dnsGatewayDefaults, dnsSettingsDefaults } from './options';
import { OptionsInvalid } from './options-validation';
import {
  ask,
  exchange,
  MemoryCatalog,
  nodeRegistration,
  registration,
  startGateway,
  type Reply,
  type TestGateway,
} from './testing';

const WEB = { name: 'web.service.consul', type: 'A' };

/** Asks until the answer is as wanted: what was registered travels by a stream of its own. */
const replyThat = (port: number, asked: typeof WEB, wanted: (reply: Reply) => boolean): Promise<boolean> =>
  eventually(`the reply for ${asked.name} meets ${String(wanted)}`, async () => wanted(await ask(port, asked)));

describe('the gateway', () => {
  let test: TestGateway;
  afterEach(() => test.stop());

  it('answers over UDP and TCP on one port, and is ready once the catalog has been read', async () => {
    const catalog = new MemoryCatalog();
    await catalog.register(registration('web'));
    test = await startGateway({}, catalog);
    for (const tcp of [false, true]) {
      const reply = await ask(test.gateway.port, { ...WEB, tcp });
      expect(reply).toMatchObject({ rcode: 'NOERROR', aa: true, answer: ['web.service.consul. 0 A 10.0.0.1'] });
    }
    expect(test.gateway.readiness()).toEqual({ ready: true });
  });

  it('answers queries that come by gRPC, as long as their transport allows and as their token may read', async () => {
    const [catalog, secret] = [new MemoryCatalog(), new MemoryCatalog()];
    for (let i = 0; i < 20; i++)
      await secret.register(registration('web', { node: `n${i}`, nodeAddress: `10.0.0.${i}` }));
    const options = { ...dnsGatewayDefaults, addresses: [] };
    const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
    const gateway = createDnsGateway(options, { ...ports, catalog, catalogFor: () => secret });
    test = { gateway, catalog, metrics: ports.metrics, stop: () => gateway.stop() };
    await gateway.start();
    const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
    await server.add(DNS_SERVICE, dnsService(gateway)).start();
    const client = connectDns({ address: `127.0.0.1:${server.port}`, security: 'plain' });
    const msg = encode({ type: 'query', id: 7, questions: [{ name: WEB.name, type: 'A' }] });
    const answers = async (transport: DnsTransport, token: string): Promise<number> =>
      decode(Buffer.from((await client.answer(msg, transport, token))!)).answers!.length;
    expect(await answers('tcp', '')).toBe(0);
    expect(await answers('tcp', 'secret')).toBe(20);
    expect(await answers('udp', 'secret')).toBe(3);
    await expect(client.answer(Buffer.from('x'), 'udp', '')).rejects.toThrow('msg: is no DNS query');
    client.close();
    await server.stop();
  });

  it('finds what peered clusters export', async () => {
    const [catalog, east] = [new MemoryCatalog(), new MemoryCatalog()];
    catalog.peers.set('east', east);
    await east.register(registration('web', { port: 80 }));
    test = await startGateway({}, catalog);
    const { port } = test.gateway;
    const name = 'web.service.east.peer.consul';
    expect(await ask(port, { name, type: 'A' })).toMatchObject({ answer: [`${name}. 0 A 10.0.0.1`] });
    const target = '0a000001.addr.dc1.consul.';
    expect(await ask(port, { name, type: 'SRV' })).toMatchObject({
      answer: [`${name}. 0 SRV 1 1 80 ${target}`],
      additional: [`${target} 0 A 10.0.0.1`],
    });
    east.virtualAddresses.set('web', '240.0.0.9');
    for (const virtual of ['web.virtual.east.consul', 'web.virtual.east.peer.consul'])
      expect(await ask(port, { name: virtual, type: 'A' })).toMatchObject({ answer: [`${virtual}. 0 A 240.0.0.9`] });
    east.virtualAddresses.set('six', 'fd00::9');
    const six = 'six.virtual.east.consul';
    expect(await ask(port, { name: six, type: 'AAAA' })).toMatchObject({ answer: [`${six}. 0 AAAA fd00::9`] });
    expect(await ask(port, { name: six, type: 'A' })).toMatchObject({ answer: [] });
    for (const none of ['db.service.east.peer.consul', 'web.service.west.peer.consul', 'n1.node.east.peer.consul'])
      expect(await ask(port, { name: none, type: 'A' })).toMatchObject({ rcode: 'NXDOMAIN' });
  });

  it('watches a service from its first use, once, and shows every change', async () => {
    test = await startGateway();
    await test.catalog.register(registration('web', { node: 'n1', nodeAddress: '10.0.0.1' }));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    await test.catalog.register(registration('web', { node: 'n2', nodeAddress: '10.0.0.2' }));
    await replyThat(test.gateway.port, WEB, ({ answer }) => answer.length === 2);
    await test.catalog.register(registration('web', { node: 'n1', nodeAddress: '10.0.0.1', checks: ['critical'] }));
    await replyThat(test.gateway.port, WEB, ({ answer }) => answer.join() === 'web.service.consul. 0 A 10.0.0.2');
    await test.catalog.register(nodeRegistration('n2', '10.0.0.22'));
    await replyThat(test.gateway.port, WEB, ({ answer }) => answer.join() === 'web.service.consul. 0 A 10.0.0.22');
    await test.catalog.deregister({ node: 'n2' });
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NXDOMAIN');
    expect(test.catalog.opened.filter((name) => name === 'service/web')).toHaveLength(1);
  });

  it('asks nothing of the catalog for names that do not exist', async () => {
    test = await startGateway();
    for (const name of ['a.service.consul', 'b.node.consul', 'c.d.service.consul']) {
      expect((await ask(test.gateway.port, { name, type: 'A' })).rcode).toBe('NXDOMAIN');
    }
    expect(test.catalog.opened.sort()).toEqual(['nodes', 'services']);
  });

  it('goes on answering while the catalog is away, and catches up when it is back', async () => {
    test = await startGateway();
    await test.catalog.register(registration('web'));
    await test.catalog.register(registration('api', { node: 'n3', nodeAddress: '10.0.0.3' }));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    test.catalog.cut();
    expect((await ask(test.gateway.port, WEB)).answer).toHaveLength(1);
    expect((await ask(test.gateway.port, { name: 'n3.node.consul', type: 'A' })).answer).toHaveLength(1);
    // Known by name, but never asked for before: nothing can be said.
    expect((await ask(test.gateway.port, { name: 'api.service.consul', type: 'A' })).rcode).toBe('SERVFAIL');
    await test.catalog.register(registration('web', { node: 'n2', nodeAddress: '10.0.0.2' }));
    for (const name of ['n2.node.consul', 'new.service.consul', 'new.web.service.consul'])
      expect((await ask(test.gateway.port, { name, type: 'A' })).rcode).toBe('SERVFAIL');
    test.catalog.restore();
    await replyThat(test.gateway.port, { name: 'new.service.consul', type: 'A' }, ({ rcode }) => rcode === 'NXDOMAIN');
    await replyThat(test.gateway.port, WEB, ({ answer }) => answer.length === 2);
    await replyThat(test.gateway.port, { name: 'api.service.consul', type: 'A' }, ({ rcode }) => rcode === 'NOERROR');
  });

  it('without any catalog says SERVFAIL, and is not ready', async () => {
    const catalog = new MemoryCatalog();
    catalog.cut();
    test = await startGateway({ bounds: { snapshotWaitMs: 100 } }, catalog);
    expect((await ask(test.gateway.port, WEB)).rcode).toBe('SERVFAIL');
    expect(test.gateway.readiness()).toMatchObject({ ready: false });
    // Names of no domain of ours need no catalog.
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A' })).rcode).toBe('REFUSED');
  });

  it('lets queries wait while the catalog is not there yet at its start', async () => {
    const catalog = new MemoryCatalog();
    await catalog.register(registration('web'));
    catalog.cut();
    test = await startGateway({ bounds: { snapshotWaitMs: 30_000 } }, catalog);
    const reply = ask(test.gateway.port, WEB);
    await ask(test.gateway.port, { name: 'example.com', type: 'A' });
    catalog.restore();
    expect((await reply).rcode).toBe('NOERROR');
  });

  it('closes the watch that was used first when there are too many, and opens it again', async () => {
    test = await startGateway({ bounds: { watchesMax: 2 } });
    for (const service of ['a', 'b', 'c']) await test.catalog.register(registration(service));
    for (const service of ['a', 'b', 'c', 'a']) {
      await replyThat(
        test.gateway.port,
        { name: `${service}.service.consul`, type: 'A' },
        ({ rcode }) => rcode === 'NOERROR',
      );
    }
    expect(test.catalog.opened.filter((name) => name.startsWith('service/'))).toEqual([
      'service/a',
      'service/b',
      'service/c',
      'service/a',
    ]);
    expect(await test.metrics.expose()).toContain('tribune_dns_gateway_catalog_watches 2');
  });

  it('answers every query that has arrived before it stops', async () => {
    test = await startGateway();
    const client = createSocket('udp4');
    client.connect(test.gateway.port, '127.0.0.1');
    await once(client, 'connect');
    let answered = 0;
    client.on('message', () => answered++);
    // Sent at once, so that all are in the kernel's queue.
    for (let i = 0; i < 100; i++) client.send(encode({ type: 'query', id: i, questions: [{ ...WEB, type: 'A' }] }));
    await test.stop();
    await eventually('an answer to each query', async () => answered === 100);
    client.close();
  });

  it('says SERVFAIL to queries that cannot be answered before it stops', async () => {
    const catalog = new MemoryCatalog();
    catalog.cut();
    test = await startGateway({ bounds: { snapshotWaitMs: 30_000 } }, catalog);
    const reply = ask(test.gateway.port, WEB);
    // Answered at once, after the first query was received.
    await ask(test.gateway.port, { name: 'example.com', type: 'A' });
    await test.stop();
    expect((await reply).rcode).toBe('SERVFAIL');
  });

  it('takes new settings without a restart', async () => {
    test = await startGateway();
    await test.catalog.register(registration('web', { checks: ['warning'] }));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    test.gateway.reload({ ...dnsSettingsDefaults, onlyPassing: true });
    expect((await ask(test.gateway.port, WEB)).rcode).toBe('NXDOMAIN');
    const wrong = { ...dnsSettingsDefaults, nodeTtl: -1, recursors: ['nowhere'] };
    expect(() => test.gateway.reload(wrong)).toThrow(OptionsInvalid);
  });

  it('writes names in full when compression is off, and keeps one answer for all spellings', async () => {
    test = await startGateway({ settings: { disableCompression: true } });
    await test.catalog.register(registration('web'));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    for (const name of ['WEB.service.consul', 'web.SERVICE.consul']) {
      const reply = await ask(test.gateway.port, { name, type: 'A' });
      expect(reply.answer).toEqual(['web.service.consul. 0 A 10.0.0.1']);
      expect(reply.bytes.includes(0xc0)).toBe(false);
    }
    expect(await test.metrics.expose()).toContain('tribune_dns_gateway_cached_answers 1');
  });

  it('repeats the case of the question from one kept answer', async () => {
    test = await startGateway();
    await test.catalog.register(registration('web'));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    for (const name of ['WEB.service.consul', 'wEb.sErViCe.CoNsUl']) {
      expect((await ask(test.gateway.port, { name, type: 'A' })).answer).toEqual([`${name}. 0 A 10.0.0.1`]);
    }
    expect(await test.metrics.expose()).toContain('tribune_dns_gateway_cached_answers 1');
  });

  it('counts answers by code and type, and logs why one is empty', async () => {
    const lines: LogFields[] = [];
    const logger: Logger = {
      ...silentLogger,
      reaches: () => true,
      debug: (message, fields = {}) => void (message === 'query' && lines.push(fields)),
      child: () => logger,
    };
    test = await startGateway({ logger });
    await ask(test.gateway.port, { name: 'none.service.consul', type: 'SRV' });
    expect(lines).toEqual([
      {
        name: 'none.service.consul.',
        type: 'SRV',
        transport: 'udp',
        rcode: 'NXDOMAIN',
        answers: 0,
        reason: 'no such service',
      },
    ]);
    expect(await test.metrics.expose()).toContain('tribune_dns_gateway_queries_total{rcode="NXDOMAIN",qtype="SRV"} 1');
  });

  it('answers unusual requests as RFC 8906 says', async () => {
    test = await startGateway();
    await test.catalog.register(registration('web'));
    await replyThat(test.gateway.port, WEB, ({ rcode }) => rcode === 'NOERROR');
    const plain = encode({ type: 'query', id: 1, flags: 256, questions: [{ name: WEB.name, type: 'A' }] });
    const changed = async (change: (packet: Buffer) => void, tail: Buffer = Buffer.alloc(0)): Promise<Buffer> => {
      const packet = Buffer.concat([plain, tail]);
      change(packet);
      return exchange(test.gateway.port, packet);
    };
    const unknownType = await changed((packet) => packet.writeUInt16BE(1000, packet.length - 4));
    expect([unknownType[3]! & 15, unknownType.readUInt16BE(6), unknownType.readUInt16BE(8)]).toEqual([0, 0, 1]);
    const zoneTransfer = await changed((packet) => packet.writeUInt16BE(252, packet.length - 4));
    expect([zoneTransfer[3]! & 15, zoneTransfer.readUInt16BE(4)]).toEqual([4, 1]);
    const unknownOpcode = await changed((packet) => (packet[2] = 0x38));
    expect([unknownOpcode[3]! & 15, unknownOpcode[2]! & 0x78]).toEqual([4, 0x38]);
    const opt = (version: number, flags: number): Buffer =>
      Buffer.from([0, 0, 41, 4, 208, 0, version, flags >> 8, flags & 255, 0, 0]);
    const badVersion = await changed((packet) => (packet[11] = 1), opt(1, 0));
    // Extended code 16: one in the OPT record, zero in the header.
    expect([badVersion[3]! & 15, badVersion.at(-6), badVersion.at(-5)]).toEqual([0, 1, 0]);
    const chaos = await changed((packet) => [(packet[11] = 1), (packet[plain.length - 1] = 3)], opt(0, 0));
    // The question and an OPT record are in refusals, too.
    expect([chaos[3]! & 15, chaos.readUInt16BE(4), chaos.readUInt16BE(10), chaos.at(-9)]).toEqual([5, 1, 1, 41]);
    expect(chaos.subarray(12, plain.length)).toEqual(Buffer.concat([plain.subarray(12, -1), Buffer.of(3)]));
    const unknownFlags = await changed((packet) => (packet[11] = 1), opt(0, 0xffff));
    expect(unknownFlags.subarray(-4).readUInt16BE(0)).toBe(0x8000);
  });
});

describe('the gateway behind gRPC', () => {
  it('resumes where it was when the catalog service comes back', async () => {
    const backend = new MemoryCatalog();
    await backend.register(registration('web'));
    const serve = async (port: number, api: CatalogApi): Promise<GrpcServer> => {
      const server = new GrpcServer({ security: 'plain', address: `127.0.0.1:${port}` }, silentLogger);
      server.add(
        'tribune.catalog.v1.Catalog',
        catalogService(() => api),
      );
      await server.start();
      return server;
    };
    const first = await serve(0, backend);
    const { port } = first;
    const catalog = connectCatalog({ security: 'plain', address: `127.0.0.1:${port}` });
    const gateway = createDnsGateway(
      { ...dnsGatewayDefaults, port: 0, bounds: dnsBoundsDefaults },
      { catalog, clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() },
    );
    await gateway.start();
    expect((await ask(gateway.port, WEB)).answer).toEqual(['web.service.consul. 0 A 10.0.0.1']);

    await first.stop();
    expect((await ask(gateway.port, WEB)).answer).toHaveLength(1);
    await backend.register(registration('web', { node: 'n2', nodeAddress: '10.0.0.2' }));
    const second = await serve(port, backend);
    await replyThat(gateway.port, WEB, ({ answer }) => answer.length === 2);
    await backend.register(registration('web', { node: 'n3', nodeAddress: '10.0.0.3' }));
    await replyThat(gateway.port, WEB, ({ answer }) => answer.length === 3);

    await gateway.stop();
    catalog.close();
    await second.stop();
  });
});
