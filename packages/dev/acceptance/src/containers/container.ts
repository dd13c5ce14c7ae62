import { Resolver } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, HttpClient } from '@tribune/testkit';
import { engine, logsOf } from './engine';

export interface RunOptions {
  /** Publishes only this port, on loopback. For all addresses, Docker can choose ports that it has already published there. */
  readonly port?: number;
  /** After the image's name. */
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** Further options of `docker run`. */
  readonly options?: readonly string[];
}

interface State {
  readonly Status: string;
  readonly ExitCode: number;
  readonly Health?: { readonly Status: string };
}

/** The engine checks health every ten seconds, and each question to it starts a process. */
const HEALTH_POLL_MS = 1000;

/** A container under test. Every port that its image exposes is published at a free port of this machine. */
export class Container {
  constructor(readonly id: string) {}

  static async run(
    image: string,
    { command = [], environment = {}, options = [], port }: RunOptions = {},
  ): Promise<Container> {
    const variables = Object.entries(environment).flatMap(([name, value]) => ['--env', `${name}=${value}`]);
    const publish = port ? `--publish=127.0.0.1::${port}` : '--publish-all';
    const id = await engine('run', '--detach', publish, ...variables, ...options, image, ...command);
    return new Container(id.split('\n').at(-1)!);
  }

  /** The port of this machine that leads to `port`, such as `8600/udp`. */
  async port(port: string): Promise<number> {
    const [first = ''] = (await engine('port', this.id, port)).split('\n');
    return Number(first.slice(first.lastIndexOf(':') + 1));
  }

  /** Its own IP address, which other containers and this machine reach. */
  address(): Promise<string> {
    const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
    return engine('inspect', '--format', format, this.id);
  }

  async http(port = '8500'): Promise<HttpClient> {
    return new HttpClient(await this.port(port));
  }

  async resolver(): Promise<Resolver> {
    const resolver = new Resolver({ timeout: 10_000 });
    resolver.setServers([`127.0.0.1:${await this.port('8600/udp')}`]);
    return resolver;
  }

  exec(...command: readonly string[]): Promise<string> {
    return engine('exec', this.id, ...command);
  }

  output(): Promise<string> {
    return logsOf(this.id);
  }

  async state(): Promise<State> {
    return JSON.parse(await engine('inspect', '--format', '{{json .State}}', this.id)) as State;
  }

  /** The exit code. */
  async ended(): Promise<number> {
    return Number(await engine('wait', this.id));
  }

  async healthy(): Promise<void> {
    await eventually(`${this.id} is healthy`, async () => {
      return (await this.state()).Health?.Status === 'healthy' || sleep(HEALTH_POLL_MS, false);
    });
  }

  async signal(signal: NodeJS.Signals): Promise<void> {
    await engine('kill', '--signal', signal, this.id);
  }

  /** With the same data, but other published ports. */
  async restart(): Promise<void> {
    await engine('restart', '--time', '30', this.id);
  }

  /** With its anonymous volumes. */
  async remove(): Promise<void> {
    await engine('rm', '--force', '--volumes', this.id);
  }
}
