import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { Metrics } from '@tribune/platform';
import { eventually, RecordingLogger, SimClock } from '@tribune/testkit';
import { Telemetry, TELEMETRY_DEFAULTS } from '../telemetry';
import { MetricsPush, type MetricsPushOptions } from './metrics-push';

const OPTIONS: MetricsPushOptions = { dogstatsdTags: ['env:test'] };
const NAMING = {
  ...TELEMETRY_DEFAULTS,
  hostName: 'host-1',
  filter: { allowed: ['consul.host-1.dns', 'consul.dns', 'consul.raft.commit'], blocked: [], otherwise: false },
};

async function udpReceiver() {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return {
    to: { host: '127.0.0.1', port: socket.address().port },
    next: async () => String(((await once(socket, 'message')) as [Buffer])[0]),
    close: () => socket.close(),
  };
}

let clock: SimClock;
let logger: RecordingLogger;
let metrics: Metrics;
let push: MetricsPush;
beforeEach(() => {
  [clock, logger, metrics] = [new SimClock(), new RecordingLogger(), new Metrics()];
});
afterEach(() => push.stop());

async function start(options: Partial<MetricsPushOptions>): Promise<void> {
  const telemetry = new Telemetry({ clock, metrics }, NAMING);
  push = new MetricsPush({ ...OPTIONS, ...options }, { clock, logger, metrics, telemetry });
  await push.start();
}

/** Until the next delivery is planned. */
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('statsd gets gauges with the host, and what counters have gained', async () => {
  const receiver = await udpReceiver();
  const answers = metrics.counter('tribune_dns_answers_total', 'x', ['code']);
  metrics.gauge('tribune_dns_clients', 'x').set(2.5);
  metrics.gauge('tribune_raft_term', 'filtered').set(7);
  await start({ statsd: receiver.to });
  answers.inc({ code: 'ok' }, 3);
  const [first] = await Promise.all([receiver.next(), clock.advance(10_000)]);
  expect(first.split('\n').sort()).toEqual(['', 'consul.dns_answers_total.ok:3|c', 'consul.host-1.dns_clients:2.5|g']);
  await turn();
  answers.inc({ code: 'ok' }, 2);
  const [second] = await Promise.all([receiver.next(), clock.advance(10_000)]);
  expect(second).toContain('consul.dns_answers_total.ok:2|c\n');
  receiver.close();
});

test('DogStatsD gets tags, and durations in milliseconds', async () => {
  const receiver = await udpReceiver();
  const seconds = metrics.histogram('tribune_dns_answer_seconds', 'x', [1], ['kind']);
  await start({ dogstatsd: receiver.to });
  seconds.observe({ kind: 'a:b' }, 0.001);
  seconds.observe({ kind: 'a:b' }, 0.002);
  const [text] = await Promise.all([receiver.next(), clock.advance(10_000)]);
  expect(text).toBe('consul.dns_answer:1.5|ms|#env:test,kind:a_b\nconsul.dns_answer_count:2|c|#env:test,kind:a_b\n');
  receiver.close();
});

test.each([
  [4, '0.25'],
  [6, '0.166666666666'],
  [3_000, '0.000333333333'],
])("Consul's names are sent, too: a duration as often as it was observed, such as %i times", async (times, rate) => {
  const receiver = await udpReceiver();
  const seconds = metrics.latency('tribune_raft_commit_seconds', 'x');
  await start({ statsd: receiver.to });
  for (let commit = 0; commit < times; commit++) seconds.observe(0.002);
  const [text] = await Promise.all([receiver.next(), clock.advance(10_000)]);
  expect(text).toBe(`consul.raft.commitTime:2|ms|@${rate}\n`);
  expect(Math.trunc(1 / Number(rate))).toBe(times);
  receiver.close();
});

test('statsite is connected again after it was away, and its absence is logged once', async () => {
  metrics.gauge('tribune_dns_clients', 'x').set(1);
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  await start({ statsite: { host: '127.0.0.1', port } });
  for (let failures = 0; failures < 2; failures++) {
    clock.advance(10_000);
    await eventually('the next delivery is planned', async () => clock.pending > 0);
    // A later connection is refused after that of the sink.
    await new Promise((closed) =>
      connect(port, '127.0.0.1')
        .on('error', () => undefined)
        .once('close', closed),
    );
    await turn();
  }
  expect(logger.records).toMatchObject([{ message: 'metrics cannot be sent', fields: { to: 'statsite' } }]);
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  const connected = once(server, 'connection');
  clock.advance(10_000);
  const [socket] = await connected;
  expect(String((await once(socket, 'data'))[0])).toBe('consul.host-1.dns_clients:1|g\n');
  socket.destroy();
  server.close();
});
