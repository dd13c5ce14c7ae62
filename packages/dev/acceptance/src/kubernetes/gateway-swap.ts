import { debianProgram } from '../client-program';
import { expectNoFailedQuery, LOAD_FLAGS, QUERIES, unboundConfiguration } from '../dns-load';
import { exampleGateway } from '../example-gateway';
import type { Kubernetes } from '../lab/kubernetes/cluster';
import { programImage, REGISTRY, type Image } from '../lab/kubernetes/images';
import { prints, type Shell } from '../lab/shell';
import { readme } from './pages';

const PODS = 'kubectl -n tribune get pods';
const GATEWAYS = `${PODS} -l app.kubernetes.io/component=dns-gateway -o 'jsonpath={.items[*].spec.containers[*].name}'`;
const OTHERS = `${PODS} -l 'app.kubernetes.io/component notin (dns-gateway,tokens)' -o 'jsonpath={..containerStatuses[*].containerID}'`;

export const exampleImage = async (): Promise<Image> =>
  programImage(
    `${REGISTRY}/examples/dns-gateway:1`,
    { 'dns-gateway': await exampleGateway() },
    'ENTRYPOINT ["dns-gateway"]',
  );

/** Follows the README to the example gateway and back. No query through a resolver may fail, and no other container restart. */
export async function expectSeamlessSwap(kubernetes: Kubernetes, operator: Shell): Promise<void> {
  const before = await kubernetes.run(OTHERS);
  const report = await underDnsLoad(kubernetes, async () => {
    for (const [block, container] of ['replacement', 'dns-gateway'].entries()) {
      await kubernetes.operate(readme('Replace the DNS gateways', block));
      await prints(kubernetes, GATEWAYS, new RegExp(`^(${container} ?)+$`));
      const [pod] = await kubernetes.pods('tribune', 'app.kubernetes.io/component=dns-gateway');
      expect(await operator.run(`tribune troubleshoot dns-gateway -dns-addr=${pod!.status.podIP}:8600`)).toMatch(
        /^core +pass/m,
      );
    }
  });
  expectNoFailedQuery(report);
  expect(before).toContain('containerd://');
  expect(await kubernetes.run(OTHERS)).toBe(before);
}

/** Does the work while `dnsperf` queries a resolver that forwards to the Service. Returns its report. */
async function underDnsLoad(kubernetes: Kubernetes, work: () => Promise<void>): Promise<string> {
  const service = await kubernetes.run('kubectl -n tribune get service tribune-dns -o jsonpath={.spec.clusterIP}');
  await kubernetes.run(
    'echo "$1" > unbound.conf; printf %s "$2" > queries',
    unboundConfiguration([`${service}@53`]),
    QUERIES,
  );
  const start = (command: string, log: string): Promise<string> => kubernetes.run(`${command} &> ${log} & printf $!`);
  const dnsperf = `${await commandOf('dnsperf')} -s 127.0.0.1 -d queries`;
  const resolver = await start(`${await commandOf('unbound')} -d -c unbound.conf`, 'unbound.log');
  await prints(kubernetes, `cat unbound.log; ${dnsperf}`, /NOERROR 2 /);
  const load = await start(`${dnsperf} ${LOAD_FLAGS.join(' ')}`, 'dnsperf.log');
  await work().finally(() => kubernetes.run(`kill -INT ${load}; tail -f --pid=${load} /dev/null; kill ${resolver}`));
  return kubernetes.run('cat dnsperf.log');
}

async function commandOf(program: string): Promise<string> {
  const variables = Object.entries(await debianProgram(program)).map(([name, value]) => `${name}='${value}'`);
  return ['env', ...variables, program].join(' ');
}
