import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ROOT, TRIBUNE } from '../child';
import { installed, run } from '../client-program';

const CONSUL = process.env['CONSUL_BINARY'] ?? 'consul';
const ENVOY = process.env['TRIBUNE_ENVOY'] ?? 'envoy';
const BUNDLE = resolve(TRIBUNE, '../../../../dist');
const LIBRARY = '/usr/lib/tribune';
const SCRIPTS = join(ROOT, 'deploy/docker');
const BIN = '/usr/local/bin';
const ENTRYPOINT = `${BIN}/docker-entrypoint.sh`;

/** What a container finds beside the programs of this machine. */
export interface Image {
  /** Path in the container → file or folder here. */
  readonly programs: Readonly<Record<string, string>>;
  readonly entrypoint: readonly string[];
}

/** The images that HashiCorp's chart and our own one name. */
export class Images {
  private readonly folder = mkdtempSync(join(tmpdir(), 'images-'));
  private readonly found = new Map<string, Promise<Image>>();

  of(image: string): Promise<Image> {
    const [name, tag = ''] = image.split(':');
    if (!this.found.has(image)) this.found.set(image, this.find(name!, tag));
    return this.found.get(image)!;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }

  /** Only the programs of consul-k8s are of the version that the tag names. */
  private async find(name: string, tag: string): Promise<Image> {
    switch (name) {
      case 'tribune/agent': {
        const scripts = readdirSync(SCRIPTS).map((script) => [`${BIN}/${script}`, join(SCRIPTS, script)]);
        const tribune = this.script('tribune', `${process.execPath} ${LIBRARY}/tribune.js`);
        const names = [`${BIN}/tribune`, `${BIN}/consul`, '/usr/bin/consul'].map((path) => [path, tribune]);
        const programs = {
          ...Object.fromEntries([...scripts, ...names]),
          [LIBRARY]: BUNDLE,
          '/consul/config': this.emptyFolder(),
          '/tribune/config': this.emptyFolder(),
        };
        return { programs, entrypoint: [ENTRYPOINT] };
      }
      case 'hashicorp/consul': {
        const program = (await run('sh', ['-c', 'command -v "$0"', CONSUL])).trim();
        const programs = { [`${BIN}/consul`]: program, [ENTRYPOINT]: this.script('entrypoint') };
        return { programs, entrypoint: [ENTRYPOINT] };
      }
      case 'hashicorp/consul-k8s-control-plane': {
        const program = await compiled('consul-k8s-control-plane', `consul-k8s@${tag}/control-plane`);
        return { programs: { [`${BIN}/consul-k8s-control-plane`]: program }, entrypoint: [] };
      }
      case 'hashicorp/consul-dataplane': {
        const program = await compiled('consul-dataplane', `consul-dataplane@${tag}/cmd/consul-dataplane`);
        const path = `${BIN}/consul-dataplane`;
        return { programs: { [path]: program, [`${BIN}/envoy`]: ENVOY }, entrypoint: [path] };
      }
      default:
        throw new Error(`no image ${name}`);
    }
  }

  private emptyFolder(): string {
    const path = join(this.folder, 'empty');
    mkdirSync(path, { recursive: true });
    return path;
  }

  /** Passes its arguments to a command. */
  private script(name: string, command = ''): string {
    chmodSync(this.folder, 0o755);
    const path = join(this.folder, name);
    writeFileSync(path, `#!/bin/sh\nexec ${command} "$@"\n`);
    chmodSync(path, 0o755);
    return path;
  }
}

/** A program of HashiCorp's (`repository@version/folder`): from `HASHICORP_PROGRAMS`, or compiled once, which takes a quarter of an hour. */
async function compiled(name: string, source: string): Promise<string> {
  const given = process.env['HASHICORP_PROGRAMS'];
  if (given !== undefined) return join(given, name);
  const [, repository, version, main] = /^(.+)@([\d.]+)\/(.+)$/.exec(source)!;
  const folder = await installed(`${name}-${version}`, async (target) => {
    const checkout = join(target, 'source');
    const clone = ['clone', '--quiet', '--depth=1', `--branch=v${version}`];
    await run('git', [...clone, `https://github.com/hashicorp/${repository}`, checkout]);
    const environment = { CGO_ENABLED: '0' };
    await run('go', ['build', '-o', join(target, name), '.'], { cwd: join(checkout, main!), environment });
    rmSync(checkout, { recursive: true });
  });
  return join(folder, name);
}
