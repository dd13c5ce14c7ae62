import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { eventually, PermanentError } from '@tribune/testkit';

/** The program `gossip`, known by its addresses only. It needs the build. */
export class GossipProcess {
  output = '';
  errors = '';
  readonly exited: Promise<number | null>;
  private readonly child: ChildProcess;

  constructor(...args: string[]) {
    const anyPort = [
      '--log-json=true',
      '--grpc-address=127.0.0.1:0',
      '--admin-address=127.0.0.1:0',
      '--lan-port=0',
      '--bind=127.0.0.1',
    ];
    this.child = spawn(process.execPath, [join(__dirname, '../../../dist/gossip.js'), ...anyPort, ...args]);
    this.child.stdout?.on('data', (chunk: Buffer) => (this.output += chunk.toString()));
    this.child.stderr?.on('data', (chunk: Buffer) => (this.errors += chunk.toString()));
    this.exited = once(this.child, 'close').then(([code]) => code as number | null);
  }

  /** The ports that it chose. */
  ready(): Promise<{ lanPort: number; grpcPort: number; adminPort: number }> {
    const probe = () => {
      const line = this.output.split('\n').find((text) => text.includes('gossip is ready'));
      if (line) return JSON.parse(line);
      const ending = this.child.exitCode ?? this.child.signalCode;
      if (ending !== null) throw new PermanentError(`it ended with ${ending}`);
    };
    return eventually('gossip is ready', probe, { details: () => this.errors + this.output });
  }

  kill(signal: NodeJS.Signals): Promise<number | null> {
    this.child.kill(signal);
    return this.exited;
  }
}
