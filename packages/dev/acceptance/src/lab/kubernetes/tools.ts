import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { installed, pathWith, run } from '../../client-program';
import { unpackedPackages } from '../downloads';

const VERSION = '1.34';
const CONDA = [
  ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=${VERSION}`),
  ...['kubernetes-helm', 'etcd', 'coredns'],
];
const DEBIAN = [
  ...['containerd', 'runc', 'containernetworking-plugins', 'busybox-static', 'uuid-runtime'],
  ...['buildah', 'libsubid4', 'libgpgme11', 'libassuan0', 'libdevmapper1.02.1'],
];

/** Fetches the lab's programs, and returns the line with which a script finds them and `tribune`. */
export async function exportTools(): Promise<string> {
  const conda = await installed(`conda-kubernetes-${VERSION}`, (target) =>
    run('micromamba', ['create', '--yes', '--prefix', target, '--channel', 'conda-forge', ...CONDA]),
  );
  const debian = await unpackedPackages(DEBIAN);
  const path = pathWith(`${conda}/bin`, `${debian}/usr/bin`, `${debian}/usr/sbin`, join(ROOT, 'node_modules/.bin'));
  return `export PATH='${path}' DEBIAN_FILES='${debian}'`;
}
