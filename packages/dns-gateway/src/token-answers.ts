import type { Tenant } from '@tribune/tenancy';
import type { Answers } from './answers';
import type { DnsSettings } from './options';

/** Tokens whose queries are answered at the same time. Above it, what was kept for the least recently used one is dropped. */
const TOKENS_MAX = 64;

/** Answers for queries with access tokens or tenants of their own, each as its token may read the catalog. */
export class TokenAnswers {
  private readonly kept = new Map<string, Promise<Answers>>();

  constructor(private readonly create: (token: string, tenant: Tenant) => Answers) {}

  async for(token: string, tenant: Tenant): Promise<Answers> {
    const key = `${tenant.partition}/${tenant.namespace}/${token}`;
    const answers = this.kept.get(key) ?? this.started(token, tenant);
    this.kept.delete(key);
    this.kept.set(key, answers);
    return answers;
  }

  reload(settings: DnsSettings): void {
    for (const answers of this.kept.values()) void answers.then((one) => one.reload(settings));
  }

  async stop(): Promise<void> {
    await Promise.all([...this.kept.keys()].map((key) => this.drop(key)));
  }

  private async started(token: string, tenant: Tenant): Promise<Answers> {
    const [oldest] = this.kept.keys();
    if (this.kept.size >= TOKENS_MAX && oldest !== undefined) void this.drop(oldest);
    const answers = this.create(token, tenant);
    await answers.start();
    return answers;
  }

  private async drop(key: string): Promise<void> {
    const answers = this.kept.get(key);
    this.kept.delete(key);
    await (await answers)?.stop();
  }
}
