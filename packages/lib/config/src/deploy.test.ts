import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig } from './load-config';
import { parseFlags } from './load/flags';
import { testMachine } from './testing';

const deploy = join(__dirname, '../../../../deploy');
const machine = testMachine('eth0 10.0.0.11/24');
const load = (...argv: string[]) => loadConfig(parseFlags(argv), machine);
const TOKEN = ['-hcl', 'pieces { token = "t" }'];

test('the example server is one of three', () => {
  expect(load('-config-dir', join(deploy, 'server'))).toMatchObject({
    mode: 'server',
    bootstrapExpect: 3,
    keys: { data_dir: '/var/lib/tribune' },
    advertiseHost: '10.0.0.11',
    joinLan: { addresses: ['10.0.0.11', '10.0.0.12', '10.0.0.13'], intervalMs: 5000 },
    grpc: [{ host: '127.0.0.1', port: 8502 }],
  });
});

test('the example client runs the example service', () => {
  const config = load('-config-dir', join(deploy, 'client'), '-config-dir', join(deploy, 'services'));
  expect(config).toMatchObject({ mode: 'client', leaveOnTerminate: true });
  expect(config.services).toMatchObject([
    { service: { service: 'web', port: 8080 }, checks: [{ http: 'http://127.0.0.1:8080/', intervalNs: 10e9 }] },
  ]);
});

test('flags turn the examples into agents of a test', () => {
  const config = load(
    '-config-file',
    join(deploy, 'server/agent.hcl'),
    '-bind=127.0.0.1',
    '-data-dir=/tmp/x',
    '-bootstrap-expect=1',
    '-http-port=18500',
  );
  expect(config).toMatchObject({
    bindHost: '127.0.0.1',
    keys: { data_dir: '/tmp/x' },
    bootstrap: true,
    http: [{ host: '127.0.0.1', port: 18500 }],
  });
});

test('with the examples for TLS, clients get certificates from the servers', () => {
  const server = load('-config-dir', join(deploy, 'server'), '-config-file', join(deploy, 'tls/server.hcl'));
  expect(server).toMatchObject({ autoEncrypt: { allowTls: true }, https: [{ port: 8501 }], grpcTls: [{ port: 8503 }] });
  const client = load('-config-dir', join(deploy, 'client'), '-config-file', join(deploy, 'tls/client.hcl'));
  expect(client).toMatchObject({ autoEncrypt: { tls: true }, tls: { internalRpc: { verifyOutgoing: true } } });
});

test.each(['processes', 'compose/pieces'])('all pieces of %s have the same configuration', (folder) => {
  const config = load('-config-dir', join(deploy, folder), '-pieces=dns-gateway', ...TOKEN);
  expect(config).toMatchObject({ mode: 'server', bootstrap: true, pieces: { here: ['dns-gateway'] } });
  // Pieces on other machines cannot reach what is on loopback.
  expect(config.keys.pieces.owner.startsWith('127.')).toBe(folder === 'processes');
});

test.each(['server', 'client'])('with TLS, the pieces have a certificate of a %s', (kind) => {
  const files = [
    '-config-dir',
    join(deploy, 'compose/pieces'),
    '-config-file',
    join(deploy, `compose/pieces-tls/${kind}.hcl`),
  ];
  expect(load(...files, ...TOKEN)).toMatchObject({
    tls: { internalRpc: { verifyIncoming: true, verifyServerHostname: true } },
    https: kind === 'server' ? [{ port: 8501 }] : [],
  });
});

test("a copied consul.hcl gets a warning until the package's data_dir is removed, as the migration guide says", () => {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-d-'));
  const packaged = readFileSync(join(deploy, 'packages/debian/tribune.hcl'), 'utf8');
  const loadWith = (text: string) => {
    writeFileSync(join(directory, 'tribune.hcl'), text);
    const { keys, warnings } = load('-config-dir', directory, '-bind=127.0.0.1');
    return [keys.data_dir, warnings.filter((warning) => warning.includes('is overridden')).length];
  };
  try {
    writeFileSync(join(directory, 'consul.hcl'), 'data_dir = "/opt/consul"');
    expect(loadWith(packaged)).toEqual(['/var/lib/tribune', 1]);
    expect(loadWith(packaged.replace(/^data_dir.*\n/m, ''))).toEqual(['/opt/consul', 0]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
