import { Resolver } from 'node:dns/promises';
import { eventually } from '@tribune/testkit';
import { LOAD_FLAGS, QUERIES, unboundConfiguration } from '../dns-load';
import { Container } from './container';
import { build } from './engine';

const IMAGE = 'tribune-test/resolver';

export function answers(server: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: 10_000 });
  resolver.setServers([server]);
  return eventually(`an answer from ${server}`, () => resolver.resolve4('web.service.consul'));
}

/** Does the work while `dnsperf` queries a resolver that knows the gateways at these addresses. Returns its report. */
export async function underDnsLoad(
  network: string,
  addresses: readonly string[],
  work: () => Promise<void>,
): Promise<string> {
  const containers: Container[] = [];
  const run = async (INPUT: string, ...argv: readonly string[]): Promise<Container> => {
    const command = ['sh', '-c', 'printf %s "$INPUT" >/tmp/input; exec "$@" /tmp/input', 'sh', ...argv];
    containers.push(await Container.run(IMAGE, { command, environment: { INPUT }, options: ['--network', network] }));
    return containers.at(-1)!;
  };
  await build('packages/dev/acceptance/test/containers/resolver/Dockerfile', IMAGE);
  for (const address of addresses) await answers(`${address}:8600`);
  try {
    const resolver = await run(
      unboundConfiguration(addresses.map((address) => `${address}@8600`)),
      'unbound',
      '-d',
      '-c',
    );
    await answers(await resolver.address());
    const load = await run(QUERIES, 'dnsperf', '-s', await resolver.address(), ...LOAD_FLAGS, '-d');
    await work();
    expect((await load.state()).Status).toBe('running');
    await load.signal('SIGINT');
    await load.ended();
    return await load.output();
  } finally {
    for (const container of containers) await container.remove();
  }
}
