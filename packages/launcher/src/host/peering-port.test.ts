import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig, parseFlags } from '@tribune/config';
import { withPeeringPort } from './peering-port';

test("only the successor of a Consul server opens Consul's default port for peers", () => {
  const directory = mkdtempSync(join(tmpdir(), 'peering-port-'));
  const portsOf = (...more: string[]) => {
    const flags = parseFlags(['-server', '-bind=127.0.0.1', `-data-dir=${directory}`, ...more]);
    return loadConfig(withPeeringPort(flags, loadConfig(flags))).grpcTls;
  };
  expect(portsOf()).toEqual([]);
  mkdirSync(join(directory, 'raft.consul'));
  expect(portsOf()).toMatchObject([{ port: 8503 }]);
  expect([portsOf('-grpc-tls-port=-1'), portsOf('-grpc-port=8502')]).toEqual([[], []]);
  rmSync(directory, { recursive: true });
});
