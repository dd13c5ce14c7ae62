import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Member } from '@tribune/model';
import type { MembershipClient } from '@tribune/protocol';

/** The program `gossip`, known by its addresses only. It needs the build. */
export class GossipProcess {
  output = '';
  errors = '';
  readonly exited: Promise<number | null>;
  private readonly child: ChildProcess;
  private heard: () => void = () => undefined;

  constructor(...args: string[]) {
    const anyPort = [
      '--log-json=true',
      '--grpc-address=127.0.0.1:0',
      '--admin-address=127.0.0.1:0',
      '--lan-port=0',
      '--bind=127.0.0.1',
    ];
    this.child = spawn(process.execPath, [join(__dirname, '../../../dist/gossip.js'), ...anyPort, ...args]);
    this.child.stdout?.on('data', (chunk: Buffer) => {
      this.output += chunk.toString();
      this.heard();
    });
    this.child.stderr?.on('data', (chunk: Buffer) => (this.errors += chunk.toString()));
    this.exited = once(this.child, 'close').then(([code]) => code as number | null);
    void this.exited.then(() => this.heard());
  }

  /** The ports that it chose. */
  async ready(): Promise<{ lanPort: number; grpcPort: number; adminPort: number }> {
    for (;;) {
      const line = this.output.split('\n').find((text) => text.includes('gossip is ready'));
      if (line) return JSON.parse(line);
      const { exitCode, signalCode } = this.child;
      if (exitCode !== null || signalCode !== null)
        throw new Error(`gossip ended with ${exitCode ?? signalCode}: ${this.errors}${this.output}`);
      await new Promise<void>((resolve) => (this.heard = resolve));
    }
  }

  kill(signal: NodeJS.Signals): Promise<number | null> {
    this.child.kill(signal);
    return this.exited;
  }
}

/** Resolves when the members are as wanted. */
export async function until(client: MembershipClient, holds: (members: readonly Member[]) => boolean): Promise<void> {
  const abort = new AbortController();
  for await (const { kind } of client.watch(abort.signal)) {
    if (kind !== 'userEvent' && holds(await client.members('lan'))) abort.abort();
  }
}
