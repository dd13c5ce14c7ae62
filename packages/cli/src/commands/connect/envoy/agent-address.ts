import { readdirSync, readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../../errors/command-error';
import type { Terminal } from '../../../terminal/terminal';
import { ipAddressOf, splitAddress } from '../../../network/address';
import type { BootstrapOptions } from './bootstrap/bootstrap';

/** The agent, as far as the token may know it. */
export interface FoundAgent {
  /** Where it listens on this machine. */
  readonly loopback: '127.0.0.1' | '::1';
  readonly ports: { readonly plain: number; readonly tls: number };
}

const DEFAULT_PORT = 8502;

/** Tokens of services often may not read the agent: then it has the defaults. */
export async function findAgent(client: HttpClient): Promise<FoundAgent> {
  const self = await withContext('Error looking up xDS port', () =>
    client.ask('GET /v1/agent/self', {}, { accepts: [403] }),
  );
  const { Plaintext: plain = 0, TLS: tls = 0 } = self?.xDS?.Ports ?? {};
  return { loopback: isIPv6(self?.Config?.BindAddr ?? '') ? '::1' : '127.0.0.1', ports: { plain, tls } };
}

export interface AddressFlags {
  readonly address: string;
  readonly caFile: string;
  readonly caPath: string;
  /** Of the HTTP API, where the flags have none. */
  readonly httpCaFile: string;
  readonly httpCaPath: string;
}

/** How Envoy reaches the agent: the flag, or what the agent says. */
export async function agentAddress(
  flags: AddressFlags,
  { loopback, ports }: FoundAgent,
  terminal: Terminal,
): Promise<Pick<BootstrapOptions['agent'], 'address' | 'authorities'>> {
  if (flags.address.startsWith('unix://')) {
    const usesTls = flags.caFile !== '' || flags.caPath !== '';
    return {
      address: { path: flags.address.slice('unix://'.length) },
      authorities: usesTls ? authoritiesOf(flags) : undefined,
    };
  }
  const known = ports.tls > 0 || ports.plain > 0;
  if (flags.address === '' && !known)
    terminal.printError(`-grpc-addr is not given and the agent reports no address: using ${loopback}:${DEFAULT_PORT}`);
  const isTls = flags.address === '' ? ports.tls > 0 : /^https:/i.test(flags.address);
  const found = { host: loopback, port: ports.tls > 0 ? ports.tls : ports.plain > 0 ? ports.plain : DEFAULT_PORT };
  const given = flags.address === '' ? found : splitAddress(flags.address.replace(/^https?:\/\//i, ''));
  if (!given) throw new CommandError(`-grpc-addr: ${JSON.stringify(flags.address)} is not host:port`);
  const host = await ipAddressOf(given.host || loopback, 'agent address');
  return { address: { host, port: given.port }, authorities: isTls ? authoritiesOf(flags) : undefined };
}

function authoritiesOf({ caFile, caPath, httpCaFile, httpCaPath }: AddressFlags): string {
  const file = caFile || httpCaFile;
  const folder = file === '' ? caPath || httpCaPath : '';
  const files =
    folder === ''
      ? [file]
      : readdirSync(folder)
          .sort()
          .map((name) => join(folder, name));
  const pems = files.filter((path) => path !== '').map((path) => readFileSync(path, 'utf8'));
  if (pems.join('').trim() === '')
    throw new CommandError('The agent uses TLS for proxies: name its certificate authority with -grpc-ca-file');
  return pems.join('');
}
