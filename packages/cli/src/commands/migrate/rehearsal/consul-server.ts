import type { HttpClient } from '@tribune/agent-client/http-client';
import type { HttpSettings } from '@tribune/agent-client/settings';
import type { RehearsalOptions } from '@tribune/launcher';
import { splitHostPort } from '@tribune/platform/dial-error';
import { CommandError, withContext } from '../../../errors/command-error';
import { ANONYMOUS } from './callers';
import type { DnsSettings } from './dns-answers';

/** What a rehearsal must know about the server that it asks. */
export interface ConsulServer {
  readonly shown: RehearsalOptions['agent'];
  readonly hasAcls: boolean;
  /** The secret of the token for requests without one. */
  readonly defaultToken: string;
  /** Undefined if DNS is not compared. */
  readonly dns: (DnsSettings & { readonly host: string; readonly port: number }) | undefined;
}

export const NO_DNS = 'none';

export async function inspectServer(
  client: HttpClient,
  { address, datacenter }: HttpSettings,
  dnsAddress: string,
): Promise<ConsulServer> {
  const shown = await withContext('Error connecting to the agent', () => client.ask('GET /v1/agent/self'));
  const { Server: isServer, NodeName: name, Datacenter: own } = shown.Config;
  if (!isServer || (datacenter || own) !== own)
    throw new CommandError(
      `${name} is no server of ${datacenter || own}. A rehearsal needs the settings of one: name it with -http-addr`,
    );
  const { ACLsEnabled, DNSPort, DNSDomain, DNSARecordLimit } = shown.DebugConfig ?? {};
  const place = dnsPlace(dnsAddress, address.host, Number(DNSPort));
  const hasAcls = ACLsEnabled === true;
  return {
    shown,
    hasAcls,
    defaultToken: hasAcls ? await defaultTokenOf(client) : '',
    dns: place && {
      ...place,
      domain: (DNSDomain as string).replace(/\.$/, '').toLowerCase(),
      recordLimit: Number(DNSARecordLimit),
    },
  };
}

function dnsPlace(
  given: string,
  host: string,
  port: number,
): { readonly host: string; readonly port: number } | undefined {
  if (given === NO_DNS) return undefined;
  if (given === '') return port > 0 ? { host, port } : undefined;
  const place = splitHostPort(given);
  if (!place) throw new CommandError(`-dns-addr: ${JSON.stringify(given)} is neither host:port nor "${NO_DNS}"`);
  return place;
}

async function defaultTokenOf(client: HttpClient): Promise<string> {
  const token = await withContext("Error reading the agent's default token", () =>
    client.withToken('').ask('GET /v1/acl/token/self', {}, { accepts: [403, 404] }),
  );
  return token?.SecretID || ANONYMOUS.secret;
}
