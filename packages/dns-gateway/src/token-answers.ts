import { sharedKey } from '@tribune/pipeline/shared-key';
import { BoundedMap } from '@tribune/platform';
import type { Tenant } from '@tribune/tenancy';
import type { Answers } from './answers';
import type { DnsSettings } from './options';

/** Tokens whose queries are answered at the same time. Above it, what was kept for the least recently used one is dropped. */
const TOKENS_MAX = 64;

interface Kept {
  readonly answers: Answers;
  readonly started: Promise<Answers>;
}

const stop = async ({ started }: Kept): Promise<void> => (await started).stop();

/** Answers for queries with access tokens or tenants of their own, each as its token may read the catalog. */
export class TokenAnswers {
  private readonly kept = new BoundedMap<string, Kept>({
    sizeMax: TOKENS_MAX,
    onEvict: (kept) => void stop(kept),
  });

  constructor(private readonly create: (token: string, tenant: Tenant) => Answers) {}

  get hasData(): boolean {
    return [...this.kept.values()].some(({ answers }) => answers.hasData);
  }

  async for(token: string, tenant: Tenant): Promise<Answers> {
    const key = sharedKey({ tenant, token });
    const kept = this.kept.get(key) ?? this.start(token, tenant);
    this.kept.set(key, kept);
    return kept.started;
  }

  reload(settings: DnsSettings): void {
    for (const { started } of this.kept.values()) void started.then((one) => one.reload(settings));
  }

  async stop(): Promise<void> {
    const all = [...this.kept.values()];
    this.kept.clear();
    await Promise.all(all.map(stop));
  }

  private start(token: string, tenant: Tenant): Kept {
    const answers = this.create(token, tenant);
    return { answers, started: answers.start().then(() => answers) };
  }
}
