import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { discoverAddresses, parseHostPort, type AgentConfig } from '@tribune/config';
import { exactText } from '@tribune/formats/file-text';
import { fileErrorText, joinHostPort, type Logger, makeFolder, replacePrivateFile } from '@tribune/platform';
import type { ReceivedConfig } from './received-config';
import { CertificateRequests, expiryMs, type RequestCollaborators } from './certificate-requests';

/** Consul's file. */
const FILE = 'auto-config.json';

const pathOf = ({ keys }: AgentConfig): string | undefined =>
  keys.data_dir === '' ? undefined : join(keys.data_dir, FILE);

/** `auto_config`: asks the servers for the configuration, unless they gave one before whose certificate is still valid. */
export async function receiveConfig(
  config: AgentConfig,
  collaborators: RequestCollaborators,
  signal: AbortSignal,
): Promise<ReceivedConfig> {
  const { clock, logger } = collaborators;
  const path = pathOf(config);
  const kept = path === undefined ? undefined : readKept(path);
  if (kept && expiryMs(kept.issued) > clock.wallMs()) return kept;
  const { dnsNames, ipAddresses } = config.autoEncrypt;
  const options = {
    datacenter: config.datacenter,
    node: config.nodeName,
    partition: config.partition,
    dnsNames,
    ipAddresses,
  };
  const requests = new CertificateRequests({ ...options, tls: config.tls.internalRpc }, collaborators);
  const { answer, issued } = await requests.ask(
    () => serversOf(config, logger),
    signal,
    (api, request) => api.configure(introToken(config), request),
  );
  const received = { settings: answer.settings, issued };
  keepReceived(config, received);
  logger.info('configuration received from the servers');
  return received;
}

/** Read at each attempt: an orchestrator may replace the file. */
export function introToken({ autoConfig: { introToken: given, introTokenFile } }: AgentConfig): string {
  if (given !== '') return given;
  try {
    return exactText(readFileSync(introTokenFile)).trim();
  } catch (error) {
    throw new Error(`auto_config.intro_token_file: ${fileErrorText('open', introTokenFile, error)}`);
  }
}

async function serversOf({ autoConfig, serverRpc: { port } }: AgentConfig, logger: Logger): Promise<readonly string[]> {
  const { addresses } = await discoverAddresses(autoConfig.serverAddresses, logger);
  return addresses.flatMap((address) => {
    const server = parseHostPort(address, port);
    return server ? [joinHostPort(server.host, server.port)] : [];
  });
}

function readKept(path: string): ReceivedConfig | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as ReceivedConfig;
  } catch {
    // There is none, or an unfinished one: the servers are asked.
    return undefined;
  }
}

export function keepReceived(config: AgentConfig, received: ReceivedConfig): void {
  const path = pathOf(config);
  if (path === undefined) return;
  makeFolder(dirname(path), 0o755);
  replacePrivateFile(path, JSON.stringify(received));
}
