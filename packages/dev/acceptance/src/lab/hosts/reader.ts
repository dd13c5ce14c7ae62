import { invitationsIn } from '../../invited-machine';
import { prints } from '../shell';
import type { Host } from './host';
import type { HostCluster } from './host-cluster';

export const START_OVER = 'systemctl stop tribune; rm -r /etc/tribune.d/cluster.hcl /var/lib/tribune/*';

const PLACES: Readonly<Record<string, RegExp>> = {
  'each server': /^server-/,
  'each machine': /./,
  'each other server': /^server-[23]$/,
  'each other machine': /^(server-[23]|web-1)$/,
  'the new server': /^server-3$/,
  'the first server of dc2': /^east-1$/,
};

/** Types each block of the manual where its first line says, and pastes the invitations and the token that it has been shown. */
export class Reader {
  private invitations: string[] = [];
  private secret = '';

  constructor(private readonly cluster: HostCluster) {}

  /** Returns all output. Like a person, it waits for an election before it goes on. */
  async follow(scripts: readonly string[], afterStart = async (): Promise<void> => undefined): Promise<string> {
    let output = '';
    for (const script of scripts) {
      const place = /^# On (.*)/.exec(script)![1]!;
      const chosen = this.cluster.hosts.filter(({ name }) => PLACES[place]?.test(name) ?? name === place);
      if (chosen.length === 0) throw new Error(`no host is "${place}"`);
      const starts = /systemctl (enable|restart)/.test(script);
      for (const host of chosen) {
        output += await this.type(host, script);
        if (starts) await afterStart();
      }
      if (starts)
        for (const server of this.cluster.servers)
          await prints(server, 'curl -s http://127.0.0.1:8500/readyz', /^ready/);
    }
    return output;
  }

  async type(host: Host, script: string): Promise<string> {
    const pasted = script.includes('tribune cluster join') ? this.invitations.shift()! : '';
    const output = await host.run(`{\n${script.replace('<secret>', this.secret)}\n} <<< "$1"`, pasted);
    const shown = invitationsIn(output);
    if (shown.length > 0) this.invitations = [...shown];
    this.secret = /^SecretID: +(\S+)/m.exec(output)?.[1] ?? this.secret;
    return output;
  }
}
