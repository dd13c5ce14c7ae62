import type { Fleet } from './fleet';

/** Creates the CA that signs from now on, and returns its certificate. */
export const createAuthority = ({ first }: Fleet): Promise<string> =>
  first.run('rm -f consul-agent-ca*; tribune tls ca create > /dev/null; cat consul-agent-ca.pem');

export async function installAuthorities({ agents }: Fleet, certificates: readonly string[]): Promise<void> {
  for (const agent of agents) await agent.configure('tls/ca.pem', certificates.join('\n'));
}

export async function installServerCertificates({ first, servers }: Fleet): Promise<void> {
  for (const server of servers) {
    await first.run('rm -f dc1-server-*; tribune tls cert create -server');
    for (const ending of ['.pem', '-key.pem'])
      await server.configure(`tls/server${ending}`, await first.run(`cat dc1-server-consul-0${ending}`));
  }
}
