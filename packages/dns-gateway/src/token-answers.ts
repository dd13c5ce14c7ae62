import { sharedKey } from '@tribune/pipeline/shared-key';
import { BoundedMap } from '@tribune/platform';
import type { Tenant } from '@tribune/tenancy';
import type { Answers } from './answers';
import type { DnsSettings } from './options';

/** Tokens whose queries are answered at the same time. Above it, what was kept for the least recently used one is dropped. */
const TOKENS_MAX = 64;

const stop = async (answers: Promise<Answers>): Promise<void> => (await answers).stop();

/** Answers for queries with access tokens or tenants of their own, each as its token may read the catalog. */
export class TokenAnswers {
  private readonly kept = new BoundedMap<string, Promise<Answers>>({
    sizeMax: TOKENS_MAX,
    onEvict: (answers) => void stop(answers),
  });

  constructor(private readonly create: (token: string, tenant: Tenant) => Answers) {}

  get isEmpty(): boolean {
    return this.kept.size === 0;
  }

  async for(token: string, tenant: Tenant): Promise<Answers> {
    const key = sharedKey({ tenant, token });
    const answers = this.kept.get(key) ?? this.started(token, tenant);
    this.kept.set(key, answers);
    return answers;
  }

  reload(settings: DnsSettings): void {
    for (const answers of this.kept.values()) void answers.then((one) => one.reload(settings));
  }

  async stop(): Promise<void> {
    const all = [...this.kept.values()];
    this.kept.clear();
    await Promise.all(all.map(stop));
  }

  private async started(token: string, tenant: Tenant): Promise<Answers> {
    const answers = this.create(token, tenant);
    await answers.start();
    return answers;
  }
}
