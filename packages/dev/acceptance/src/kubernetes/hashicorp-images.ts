import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../client-program';
import { unpackedPackages } from '../lab/downloads';
import { type Image, programImage } from '../lab/kubernetes/images';
import { consulChart, hashicorpProgram } from './hashicorp-files';

export const CONSUL = process.env['CONSUL_BINARY'] ?? 'consul';
const IPTABLES = ['iptables', 'libxtables12', 'libmnl0', 'libnftnl11'];

/** Returns the name under which the chart uses the image of a program. */
function nameOf(program: string): string {
  const values = readFileSync(join(consulChart(), 'values.yaml'), 'utf8');
  return `docker.io/${new RegExp(`^  image\\w*: "?(hashicorp/${program}:[\\w.-]+)`, 'm').exec(values)![1]!}`;
}

const pathOf = async (program: string): Promise<string> => (await run('sh', ['-c', 'command -v "$0"', program])).trim();

export async function controlPlaneImage(): Promise<Image> {
  const name = 'consul-k8s-control-plane';
  const files = { [name]: hashicorpProgram(name), packages: await unpackedPackages(IPTABLES) };
  // Transparent proxies need iptables.
  const install =
    'RUN cp -a /usr/local/bin/packages/usr / && for name in iptables ip6tables; do ln -s $name-nft /usr/sbin/$name; done';
  return programImage(nameOf(name), files, install, 'USER 100');
}

export async function dataPlaneImage(): Promise<Image> {
  const name = 'consul-dataplane';
  const programs = { [name]: hashicorpProgram(name), envoy: await pathOf(process.env['TRIBUNE_ENVOY'] ?? 'envoy') };
  return programImage(nameOf(name), programs, 'USER 100', `ENTRYPOINT ["${name}"]`);
}

export async function consulImage(): Promise<Image> {
  return programImage(
    nameOf('consul'),
    { consul: await pathOf(CONSUL) },
    'RUN ln -s /usr/bin/env /usr/local/bin/docker-entrypoint.sh',
  );
}
