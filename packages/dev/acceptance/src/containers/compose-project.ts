import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { Container } from './container';
import { engine } from './engine';

interface Configuration {
  readonly services: Record<string, { image: string; readonly ports?: { published?: string }[] }>;
}

/** For a container that does nothing. */
const IDLE = 'tribune/agent';
const SUBNET = /\b172\.30\.\d+\./g;

export interface ComposeOptions {
  /** Other names for images. */
  readonly images?: Readonly<Record<string, string>>;
  /** The folder that takes the place of `certificates` beside the file. */
  readonly certificates?: string;
  /** The ports on the host stay as the files name them, so they outlast a container. */
  readonly keepsPorts?: boolean;
}

/** The containers of compose files, beside others on the same machine: with free ports and a subnet of their own. */
export class ComposeProject {
  private readonly name = `tribune-test-${process.pid}`;
  /** Containers that hold an address. */
  private readonly others: string[] = [];
  private readonly folder = mkdtempSync(join(tmpdir(), 'tribune-compose-'));

  private readonly source: string;

  /** `paths` are absolute, or from the project's root; later files add to the first. */
  constructor(
    private readonly paths: readonly [string, ...string[]],
    private readonly options: ComposeOptions = {},
  ) {
    this.source = dirname(resolve(ROOT, paths[0]));
  }

  /** Creates and starts these services, or all; also again after a change. */
  async up(...services: readonly string[]): Promise<void> {
    await this.configure();
    await this.compose('up', '--detach', ...services);
  }

  /** Recreates one service as these further files describe it, or without them. The others go on. */
  async override(service: string, ...paths: readonly string[]): Promise<void> {
    await this.configure([...this.paths, ...paths]);
    await this.compose('up', '--detach', '--no-deps', service);
  }

  /** Reads the files again, and changes no container. */
  async configure(paths: readonly string[] = this.paths): Promise<void> {
    const { images = {}, certificates = '', keepsPorts = false } = this.options;
    const files = ['--profile', 'cli', ...paths.flatMap((path) => ['--file', resolve(ROOT, path)])];
    const text = await engine('compose', '--project-name', this.name, ...files, 'config', '--format', 'json');
    const configuration = JSON.parse(
      text
        .replace(SUBNET, `172.30.${process.pid % 256}.`)
        .replaceAll(join(this.source, 'certificates'), () => certificates),
    ) as Configuration;
    for (const service of Object.values(configuration.services)) {
      service.image = images[service.image] ?? service.image;
      if (!keepsPorts) for (const port of service.ports ?? []) delete port.published;
    }
    writeFileSync(this.file, JSON.stringify(configuration));
  }

  /** Recreates one service from another image, as an upgrade does. The others go on. */
  async replace(service: string, image: string): Promise<void> {
    const configuration = JSON.parse(readFileSync(this.file, 'utf8')) as Configuration;
    configuration.services[service]!.image = image;
    writeFileSync(this.file, JSON.stringify(configuration));
    await this.compose('up', '--detach', '--no-deps', service);
  }

  /** Recreates one service with its volumes, but with another address, as Kubernetes does with a pod. */
  async move(service: string): Promise<void> {
    await this.compose('rm', '--force', '--stop', service);
    await this.takeAddress();
    await this.compose('up', '--detach', '--no-deps', service);
  }

  /** Gives a container another address while its program runs, as a network can do with a machine. */
  async readdress({ id }: Container): Promise<void> {
    await engine('network', 'disconnect', this.network, id);
    await this.takeAddress();
    await engine('network', 'connect', this.network, id);
  }

  /** Another container takes the address that is free now, and keeps it. */
  private async takeAddress(): Promise<void> {
    const sleep = ['--no-healthcheck', '--entrypoint', 'sleep', IDLE, 'infinity'];
    this.others.push(await engine('run', '--detach', '--network', this.network, ...sleep));
  }

  /** For `--network` of other containers. */
  get network(): string {
    return `${this.name}_default`;
  }

  async container(service: string): Promise<Container> {
    return new Container(await this.compose('ps', '--all', '--quiet', service));
  }

  async containers(service: string): Promise<readonly Container[]> {
    return (await this.compose('ps', '--quiet', service)).split('\n').map((id) => new Container(id));
  }

  compose(...args: readonly string[]): Promise<string> {
    const project = ['--project-name', this.name, '--project-directory', this.source];
    return engine('compose', ...project, '--file', this.file, ...args);
  }

  /** With these, a script's `docker compose` means this project. */
  get variables(): Readonly<Record<string, string>> {
    return { COMPOSE_PROJECT_NAME: this.name, COMPOSE_FILE: this.file };
  }

  /** With its volumes. */
  async down(): Promise<void> {
    if (this.others.length > 0) await engine('rm', '--force', '--volumes', ...this.others);
    await this.compose('down', '--volumes', '--timeout', '5');
    rmSync(this.folder, { recursive: true });
  }

  private get file(): string {
    return join(this.folder, 'compose.json');
  }
}
