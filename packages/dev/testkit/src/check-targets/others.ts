/** The kinds of checks that open no TCP connection to their target: UDP, scripts and Docker. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { pages, type Page } from './kinds';
import { flood, type Target, type TargetCase, type Verdict } from './target';

const PASSES = { status: 'passing' } as const;
const FAILS = { status: 'critical' } as const;
const REFUSED = { ...FAILS, output: 'connection refused' };

/** It responds with so many datagrams, but only to an empty one. */
const responding =
  (datagrams: number): TargetCase['open'] =>
  async (target) => {
    const socket = target.add(createSocket('udp4'));
    socket.on('message', ({ length }, { port, address }) => {
      for (let sent = 0; length === 0 && sent < datagrams; sent++) socket.send('pong', port, address);
    });
    await once(socket.bind(0, '127.0.0.1'), 'listening');
    return { UDP: `127.0.0.1:${socket.address().port}` };
  };

const NEVER_ENDS = { status: 'none', reason: 'Consul waits for a datagram without a timeout' } as const;

export const UDP_CASES: readonly TargetCase[] = [
  { name: 'works', ...PASSES, open: responding(1) },
  { name: 'floods', ...PASSES, open: responding(100) },
  { name: 'is silent', ...PASSES, waits: true, consul: NEVER_ENDS, open: responding(0) },
  { name: 'refuses', ...REFUSED, open: async (target: Target) => ({ UDP: await target.closedPort() }) },
  { name: 'closes its listener', ...REFUSED, closesListener: true, open: responding(1) },
].map((row) => ({ ...row, kind: 'UDP' }));

const TIMED_OUT = { ...FAILS, waits: true, output: 'Timed out' };
const SCRIPTS: readonly (readonly [string, Verdict, string])[] = [
  ['works', { ...PASSES, output: 'out\nerr\n' }, 'echo out; echo err >&2'],
  ['exits with 1', { status: 'warning' }, 'echo out; exit 1'],
  ['exits with 2', FAILS, 'echo out; exit 2'],
  ['is killed', FAILS, 'echo out; kill -9 $$'],
  ['hangs', TIMED_OUT, 'sleep 60'],
  ['closes its output and hangs', TIMED_OUT, 'exec sleep 60 >&- 2>&-'],
  ['leaves a child that holds its output', TIMED_OUT, 'sleep 60 & echo out'],
  ['floods', { ...PASSES, output: 'y\nthe end' }, 'yes | head -c 3000000; echo the end'],
];

export const SCRIPT_CASES: readonly TargetCase[] = SCRIPTS.map(([name, verdict, line]) => ({
  ...{ ...verdict, kind: 'script', name },
  open: async () => ({ Args: ['sh', '-c', line] }),
}));

const frame = (output: string): Buffer => {
  const head = Buffer.of(1, 0, 0, 0, 0, 0, 0, 0);
  head.writeUInt32BE(output.length, 4);
  return Buffer.concat([head, Buffer.from(output)]);
};

const STEPS = ['create', 'start', 'inspect'] as const;
type Engine = Partial<Record<(typeof STEPS)[number], Page>>;

const exits =
  (ExitCode: number | null, Running = false): Page =>
  (_, response) =>
    response.end(JSON.stringify({ ExitCode, Running }));

const HANGS = {
  ...FAILS,
  waits: true,
  consul: { status: 'none', reason: "Consul's Docker checks have no timeout" },
} as const;
const UPGRADE = 'HTTP/1.1 101 UPGRADED\r\nUpgrade: tcp\r\nConnection: Upgrade\r\n\r\n';
const ENGINE_MISHAPS: readonly (readonly [string, Verdict, Page])[] = [
  ['fails', FAILS, (_, response) => response.writeHead(500).end('no')],
  ['hangs', HANGS, () => undefined],
  ['breaks off', FAILS, (_, __, cut) => cut()],
  ['hangs in the body', HANGS, (_, response) => response.write('{')],
  ['redirects', FAILS, (_, response) => response.writeHead(302).end()],
  ['upgrades', FAILS, ({ socket }) => socket.end(UPGRADE)],
];

const ENGINES: readonly (readonly [string, Verdict, Engine])[] = [
  ['works', { ...PASSES, output: 'out' }, {}],
  ['exits with 1', { status: 'warning' }, { inspect: exits(1) }],
  ['exits with 7', FAILS, { inspect: exits(7) }],
  [
    'ends the output of a running command',
    { ...FAILS, consul: { status: 'passing', reason: 'Consul takes a missing exit code for 0' } },
    { inspect: exits(null, true) },
  ],
  [
    'floods the output',
    { ...PASSES, output: 'xthe end' },
    { start: (_, response) => response.end(frame(`${'x'.repeat(3e6)}the end`)) },
  ],
  ['floods the exit code', { ...FAILS, consul: HANGS.consul }, { inspect: (_, response) => flood(response, ' ') }],
  ...STEPS.flatMap((step) =>
    ENGINE_MISHAPS.map(([name, verdict, page]) => [`${name} at the step ${step}`, verdict, { [step]: page }] as const),
  ),
];

export const DOCKER_CASES: readonly TargetCase[] = ENGINES.map(([name, verdict], at) => ({
  ...{ ...verdict, kind: 'Docker', name },
  open: async () => ({ DockerContainerID: String(at), Args: ['true'] }),
}));

/** An agent has only one engine, so the name of a container selects its behaviour. Returns the value for `DOCKER_HOST`. */
export async function openEngine(target: Target): Promise<string> {
  const route: Page = async (request, response, cut) => {
    await text(request).catch(() => '');
    const [, Id, path] = /\/(\d+)\/(exec|start|json)$/.exec(request.url!) ?? [];
    const {
      create = () => response.writeHead(201).end(JSON.stringify({ Id })),
      start = () => response.end(frame('out')),
      inspect = exits(0),
    } = ENGINES[Number(Id)]![2];
    return (path === 'exec' ? create : path === 'start' ? start : inspect)(request, response, cut);
  };
  return `tcp://${await target.listen(pages({ speaks: 'http1' }, route))}`;
}
