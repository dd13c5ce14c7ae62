import { askJson } from '@tribune/pipeline/forwarding';
import type { Datacenters } from '../../datacenters/datacenters';

/** `read-prefix`: all keys that begin like this. */
type Question = readonly [key: string, access: 'read' | 'read-prefix'];

/** Which keys of another datacenter a token may read. Without access control, everybody may read all. */
export class ReadableKeys {
  constructor(
    private readonly datacenters: Pick<Datacenters, 'agentFor'>,
    private readonly source: string,
    private readonly token: string,
  ) {}

  /** Whether these are all keys below the prefix. Rejects unless the prefix itself may be read. */
  async areAll(prefix: string): Promise<boolean> {
    const [isReadable, areAll = false] = await this.ask([prefix, 'read'], [prefix, 'read-prefix']);
    if (!isReadable) throw new Error(`the token may not read the keys below "${prefix}" in ${this.source}`);
    return areAll;
  }

  async include(key: string): Promise<boolean> {
    const [isReadable = false] = await this.ask([key, 'read']);
    return isReadable;
  }

  private async ask(...questions: readonly Question[]): Promise<readonly boolean[]> {
    const agent = this.datacenters.agentFor(this.source);
    if (!agent) throw new Error(`no server of ${this.source} is known`);
    const { status, body } = await askJson(agent, {
      method: 'POST',
      path: '/v1/internal/acl/authorize',
      body: questions.map(([Segment, Access]) => ({ Resource: 'key', Segment, Access })),
      token: this.token,
    });
    if (status === 401) return questions.map(() => true);
    if (status !== 200) throw new Error(body);
    return (JSON.parse(body) as readonly { readonly Allow: boolean }[]).map(({ Allow }) => Allow);
  }
}
