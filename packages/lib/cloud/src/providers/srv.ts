import { Resolver } from 'node:dns/promises';
import { missing, type Provider } from '../discovery/provider';

/** Finds the targets of DNS SRV records. */
export const srv: Provider = {
  names: ['service', 'proto', 'domain', 'nameserver'],
  problem: (given) => missing(given, 'service', 'domain'),
  async find({ service, proto, domain, nameserver }) {
    const resolver = new Resolver({ timeout: 2_000, tries: 3 });
    if (nameserver) resolver.setServers([nameserver]);
    const records = await resolver.resolveSrv(`_${service}._${proto || 'tcp'}.${domain}`);
    return records.sort((a, b) => a.priority - b.priority).map(({ name, port }) => `${name}:${port}`);
  },
};
