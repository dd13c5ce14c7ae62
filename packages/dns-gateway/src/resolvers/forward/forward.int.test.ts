import { createSocket, type Socket } from 'node:dgram';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { once } from 'node:events';
import { decode, encode, type Answer } from 'dns-packet';
import { freePort } from '@tribune/testkit';
import { dnsSettingsDefaults } from '../../options';
import { ask, framed, registration, startGateway, type TestGateway } from '../../testing';

/** A resolver of the outside world that knows one name. */
class FakeRecursor {
  private readonly udp: Socket = createSocket('udp4');
  private readonly tcp: Server;
  readonly asked: string[] = [];

  constructor(
    private readonly answers: (name: string, type: string) => Answer[],
    truncates = false,
  ) {
    this.udp.on('message', (packet, { port, address }) =>
      this.udp.send(this.respond(packet, truncates), port, address),
    );
    this.tcp = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', (data: Buffer) => socket.end(framed(this.respond(data.subarray(2)))));
    });
  }

  async start(): Promise<number> {
    const port = await freePort();
    this.tcp.listen(port, '127.0.0.1');
    this.udp.bind(port, '127.0.0.1');
    await Promise.all([once(this.tcp, 'listening'), once(this.udp, 'listening')]);
    return port;
  }

  stop(): void {
    this.udp.close();
    this.tcp.close();
  }

  private respond(packet: Buffer, isTruncated = false): Buffer {
    const { id, questions } = decode(packet);
    const { name, type } = questions![0]!;
    this.asked.push(`${name} ${type}`);
    // Flags: recursion desired and available.
    return encode({
      type: 'response',
      id: id!,
      flags: isTruncated ? 0x0380 : 0x0180,
      questions: questions!,
      answers: isTruncated ? [] : this.answers(name, type),
    });
  }
}

describe('names that are not ours', () => {
  let recursor: FakeRecursor;
  let test: TestGateway;
  let port: number;

  beforeAll(async () => {
    recursor = new FakeRecursor((name, type) =>
      type === 'A' ? [{ name, type: 'A', ttl: 77, data: '192.0.2.7' }] : [],
    );
    port = await recursor.start();
  });
  beforeEach(() => recursor.asked.splice(0));
  afterEach(() => test.stop());
  afterAll(() => recursor.stop());

  it.each([false, true])('go to the recursor, whose answer comes back as it is (tcp: %s)', async (tcp) => {
    test = await startGateway({ settings: { recursors: [`127.0.0.1:${port}`] } });
    const reply = await ask(test.gateway.port, { name: 'example.com', type: 'A', tcp });
    expect(reply).toMatchObject({ rcode: 'NOERROR', ra: true, aa: false, answer: ['example.com. 77 A 192.0.2.7'] });
  });

  it.each([false, true])('are answered before the gateway stops (tcp: %s)', async (tcp) => {
    const slow = new FakeRecursor((name) => {
      void test.stop();
      return [{ name, type: 'A', ttl: 77, data: '192.0.2.7' }];
    });
    test = await startGateway({ settings: { recursors: [`127.0.0.1:${await slow.start()}`] } });
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A', tcp })).answer).toHaveLength(1);
    slow.stop();
  });

  it('are asked of the next recursor when one does not answer', async () => {
    const silent = createSocket('udp4');
    silent.bind(0, '127.0.0.1');
    await once(silent, 'listening');
    const recursors = [`127.0.0.1:${silent.address().port}`, `127.0.0.1:${port}`];
    // Long enough for the one that does answer, also when all stands still for a moment.
    test = await startGateway({ settings: { recursors, recursorTimeoutMs: 1_000 } });
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A' })).answer).toHaveLength(1);
    expect(await test.metrics.expose()).toContain(`recursor_failures_total{recursor="${recursors[0]}"} 1`);
    silent.close();
  });

  it('are SERVFAIL when no recursor answers, REFUSED when there is none', async () => {
    const recursors = [`127.0.0.1:${await freePort()}`];
    test = await startGateway({ settings: { recursors, recursorTimeoutMs: 30 } });
    expect(await ask(test.gateway.port, { name: 'example.com', type: 'A' })).toMatchObject({
      rcode: 'SERVFAIL',
      ra: true,
    });
    test.gateway.reload(dnsSettingsDefaults);
    expect(await ask(test.gateway.port, { name: 'example.com', type: 'A' })).toMatchObject({
      rcode: 'REFUSED',
      ra: false,
      aa: false,
    });
  });

  it('that stand for a service are resolved behind its alias, with the TTL of the service', async () => {
    test = await startGateway({ settings: { recursors: [`127.0.0.1:${port}`], serviceTtl: { '*': 5 } } });
    await test.catalog.register(registration('db', { address: 'db.example.com' }));
    expect((await ask(test.gateway.port, { name: 'db.service.consul', type: 'A' })).answer).toEqual([
      'db.example.com. 5 A 192.0.2.7',
      'db.service.consul. 5 CNAME db.example.com.',
    ]);
    expect((await ask(test.gateway.port, { name: 'db.service.consul', type: 'SRV' })).additional).toEqual([
      'db.example.com. 5 A 192.0.2.7',
    ]);
    expect(recursor.asked).toEqual(['db.example.com A']);
  });

  it('that stand for a service are asked again by TCP when the answer is truncated', async () => {
    const truncating = new FakeRecursor(
      (name, type) => (type === 'A' ? [{ name, type: 'A', ttl: 77, data: '192.0.2.7' }] : []),
      true,
    );
    const port = await truncating.start();
    test = await startGateway({ settings: { recursors: [`127.0.0.1:${port}`], serviceTtl: { '*': 5 } } });
    await test.catalog.register(registration('db', { address: 'db.example.com' }));
    expect((await ask(test.gateway.port, { name: 'db.service.consul', type: 'A' })).answer).toEqual([
      'db.example.com. 5 A 192.0.2.7',
      'db.service.consul. 5 CNAME db.example.com.',
    ]);
    expect((await ask(test.gateway.port, { name: 'db.service.consul', type: 'SRV' })).additional).toEqual([
      'db.example.com. 5 A 192.0.2.7',
    ]);
    truncating.stop();
  });

  it('go to a recursor that is given by its name', async () => {
    test = await startGateway({ settings: { recursors: [`localhost:${port}`] } });
    expect(await ask(test.gateway.port, { name: 'example.com', type: 'A' })).toMatchObject({
      rcode: 'NOERROR',
      ra: true,
    });
  });

  it('are SERVFAIL when a recursor refuses, after the next one was asked', async () => {
    const refusing = createSocket('udp4', (packet, { port: to }) => {
      const answer = Buffer.from(packet);
      answer.writeUInt16BE(0x8185, 2);
      refusing.send(answer, to);
    });
    refusing.bind(0, '127.0.0.1');
    await once(refusing, 'listening');
    const refuser = `127.0.0.1:${refusing.address().port}`;
    test = await startGateway({ settings: { recursors: [refuser, `127.0.0.1:${port}`] } });
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A' })).answer).toHaveLength(1);
    test.gateway.reload({ ...dnsSettingsDefaults, recursors: [refuser] });
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A' })).rcode).toBe('SERVFAIL');
    refusing.close();
  });

  it.each([false, true])('end when the recursor is ourselves (tcp: %s)', async (tcp) => {
    const own = await freePort();
    const settings = { recursors: [`127.0.0.1:${own}`], recursorTimeoutMs: 100 };
    test = await startGateway({ settings, options: { port: own } });
    expect((await ask(own, { name: 'example.com', type: 'A', tcp })).rcode).toBe('SERVFAIL');
    // One question went out, and came back to wait for itself.
    expect(await test.metrics.expose()).toContain(`recursor_failures_total{recursor="127.0.0.1:${own}"} 1`);
  });

  it('fail when a recursor on TCP sends something else without end', async () => {
    const flood = createServer((socket) => {
      socket.on('error', () => undefined);
      const send = (): void =>
        void (socket.destroyed || (socket.write(framed(Buffer.alloc(60_000))) && setImmediate(send)));
      socket.on('drain', send);
      send();
    });
    flood.listen(0, '127.0.0.1');
    await once(flood, 'listening');
    const recursor = `127.0.0.1:${(flood.address() as AddressInfo).port}`;
    // The default patience of two seconds is not used up.
    test = await startGateway({ settings: { recursors: [recursor], recursorTimeoutMs: 60_000 } });
    expect((await ask(test.gateway.port, { name: 'example.com', type: 'A', tcp: true })).rcode).toBe('SERVFAIL');
    flood.close();
  });

  it('include addresses that we know nothing of', async () => {
    test = await startGateway({ settings: { recursors: [`127.0.0.1:${port}`] } });
    await ask(test.gateway.port, { name: '9.9.0.10.in-addr.arpa', type: 'PTR' });
    expect(recursor.asked).toEqual(['9.9.0.10.in-addr.arpa PTR']);
  });
});
