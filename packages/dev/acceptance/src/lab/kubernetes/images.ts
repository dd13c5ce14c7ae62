import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { installed, run } from '../../client-program';
import { debianRoot } from '../downloads';
import { Sandbox } from '../sandbox';
import { exportTools } from './tools';

/** An archive with a container image, and the names under which the nodes know it. */
export interface Image {
  readonly archive: string;
  readonly names: readonly string[];
}

/** The guides say REGISTRY for this. Nothing is ever pulled from it. */
export const REGISTRY = 'registry.test';

const BUILDAH = `echo '{"default": [{"type": "insecureAcceptAnything"}]}' > policy.json
  export BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker TMPDIR=$PWD
  mount -t tmpfs none /var/lib
  mount -t overlay -o "lowerdir=/usr/lib:$DEBIAN_FILES/usr/lib:$DEBIAN_FILES/lib" none /usr/lib
  buildah() {
    command buildah --storage-driver overlay \\
      --root "$PWD/storage" --runroot /run/storage "$1" --signature-policy "$PWD/policy.json" "\${@:2}"
  }
  build() { buildah build --network host --ulimit nofile=1024:1024 --ulimit nproc=1024:1024 \\
    --tag docker-archive:"$archive":lab/imported:latest "$@"; }`;

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 12);

/** Returns a directory that a script has filled, which gets it as `$1`. Only that of the latest `version` is kept. */
async function cached(name: string, version: string, scriptOf: () => string | Promise<string>): Promise<string> {
  const digest = digestOf(version);
  const tools = await exportTools();
  const directory = await installed(`images/${name}/${digest}`, async (target) => {
    const script = await scriptOf();
    const sandbox = await Sandbox.start();
    await sandbox.run(`${tools}\n${script}`, target).finally(() => sandbox.dispose());
  });
  for (const other of readdirSync(dirname(directory)))
    if (other !== digest) rmSync(join(dirname(directory), other), { recursive: true });
  return directory;
}

/** Runs a script that calls `build`, unless neither it nor its input files have changed. Returns the archive. */
async function built(name: string, inputs: readonly string[], script: string): Promise<string> {
  const files = await run('find', ['-H', ...inputs, '-type', 'f', '-printf', '%p %s %T@\n']);
  return join(
    await cached(name, `${files}${script}`, () => `archive=$1/image.tar\n${BUILDAH}\n${script}`),
    'image.tar',
  );
}

/** Returns the disk of a node on which containerd has unpacked these images. */
export async function diskWith(images: readonly Image[]): Promise<string> {
  const words = [await systemImage(), ...images].map(({ names, archive }) => `'${names.join()}=${archive}'`);
  const node = `bash '${join(__dirname, 'node.sh')}'`;
  const name = `disk-${digestOf(images.flatMap(({ names }) => names).join())}`;
  return cached(name, `${node} load "$1" ${words.join(' ')}`, async () => {
    const copy = images.length > 0 ? `${node} copy "$1" '${await diskWith(images.slice(0, -1))}'` : '';
    return `${copy}\n${node} load "$1" ${words.at(-1)!}`;
  });
}

/** The lab uses no registry, so this takes the place of `node:26-bookworm-slim` and the Dockerfile's `TOOLS`. */
async function baseArchive(): Promise<string> {
  const root = await debianRoot(['ca-certificates', 'curl', 'jq', 'libatomic1', 'wget']);
  const script = `build --build-context node='${dirname(process.execPath)}' --file - '${root}' <<< '
    FROM scratch
    COPY . /
    COPY --from=node ${basename(process.execPath)} /usr/local/bin/node
    ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin CHECKPOINT_DISABLE=1 TRIBUNE_CLOUD_METADATA=off
    RUN useradd --uid 1000 --create-home node && rm -r /var/lib/apt/lists /usr/share/doc /usr/share/locale'`;
  return built('base', [process.execPath], script);
}

export const versionOf = (checkout: string): string =>
  (JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string }).version;

/** Builds `deploy/Dockerfile` of a built checkout. The image of any other checkout than this one is `released/agent`. */
export async function agentImage(checkout = ROOT): Promise<Image> {
  const paths = [
    'dist',
    'deploy/Dockerfile',
    'deploy/docker',
    'packages/dev/tooling/bundle/code-cache.cjs',
    '.dockerignore',
  ];
  const script = `mkdir context; tar -C '${checkout}' --exclude dist/packages -c ${paths.join(' ')} | tar -xC context
    base=$(buildah pull --quiet 'docker-archive:${await baseArchive()}')
    build --file context/deploy/Dockerfile --target agent --build-arg NODE_IMAGE=$base --build-arg TOOLS= context`;
  const version = versionOf(checkout);
  const inputs = paths.map((path) => join(checkout, path));
  const archive = await built(checkout === ROOT ? 'agent' : `agent-${version}`, inputs, script);
  const owners = checkout === ROOT ? ['docker.io/tribune', `${REGISTRY}/tribune`] : ['docker.io/released'];
  return { archive, names: owners.map((owner) => `${owner}/agent:${version}`) };
}

/** Builds an image of Debian with these files in `/usr/local/bin`, and with further lines of a Dockerfile. */
export async function programImage(
  name: string,
  programs: Readonly<Record<string, string>>,
  ...lines: readonly string[]
): Promise<Image> {
  const copies = Object.entries(programs).map(([program, path]) => `cp -rH '${path}' context/${program}`);
  const dockerfile = [`FROM docker-archive:${await baseArchive()}`, 'COPY . /usr/local/bin/', ...lines];
  const script = ['mkdir context', ...copies, "build --file - context << 'END'", ...dockerfile, 'END'].join('\n');
  return { archive: await built(basename(name).split(':')[0]!, Object.values(programs), script), names: [name] };
}

/** This image holds the namespaces of each pod, and also has CoreDNS. */
async function systemImage(): Promise<Image> {
  const found = await run('bash', [
    '-ec',
    `${await exportTools()}; command -v coredns; echo "$DEBIAN_FILES/bin/busybox"`,
  ]);
  const [coredns = '', busybox = ''] = found.split('\n');
  return programImage('docker.io/lab/system:1', { coredns, busybox }, 'ENTRYPOINT ["busybox", "sleep", "2147483647"]');
}
