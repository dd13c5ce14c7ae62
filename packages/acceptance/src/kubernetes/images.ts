import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ROOT, TRIBUNE } from '@tribune/testkit';
import { run } from '../client-program';
import { hashicorpProgram } from './hashicorp-files';

const CONSUL = process.env['CONSUL_BINARY'] ?? 'consul';
const ENVOY = process.env['TRIBUNE_ENVOY'] ?? 'envoy';
const BUNDLE = resolve(TRIBUNE, '../../../../dist');
const LIBRARY = '/usr/lib/tribune';
const SCRIPTS = join(ROOT, 'deploy/docker');
const BIN = '/usr/local/bin';
/** Node gets a path of its own, because a pod's volume can hide the checkout: the chart mounts one at /tmp. */
const NODE = '/opt/node/bin/node';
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
    const [name] = image.split(':');
    if (!this.found.has(image)) this.found.set(image, this.find(name!));
    return this.found.get(image)!;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }

  /** Tags are ignored: an image has the programs that were given to the tests. */
  private async find(name: string): Promise<Image> {
    switch (name) {
      case 'tribune/agent': {
        const scripts = readdirSync(SCRIPTS).map((script) => [`${BIN}/${script}`, join(SCRIPTS, script)]);
        const tribune = this.script('tribune', `${NODE} ${LIBRARY}/tribune.js`);
        const names = [`${BIN}/tribune`, `${BIN}/consul`, '/usr/bin/consul'].map((path) => [path, tribune]);
        const programs = {
          ...Object.fromEntries([...scripts, ...names]),
          [LIBRARY]: BUNDLE,
          [NODE]: process.execPath,
          [`${BIN}/node`]: this.script('node', NODE),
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
        const program = hashicorpProgram('consul-k8s-control-plane');
        return { programs: { [`${BIN}/consul-k8s-control-plane`]: program }, entrypoint: [] };
      }
      case 'hashicorp/consul-dataplane': {
        const program = hashicorpProgram('consul-dataplane');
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
