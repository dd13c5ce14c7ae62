import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

export interface Searched {
  readonly seed: number;
  readonly problems: readonly string[];
  readonly trace?: string | undefined;
  readonly exceededSizes?: readonly string[] | undefined;
  readonly cpuSeconds?: number;
}

/** A file with a line for each seed of a search, from which an interrupted search continues. Without a path it keeps nothing. */
export class SearchJournal {
  private readonly earlier = new Map<number, Searched>();

  constructor(private readonly path: string | undefined) {
    if (path === undefined || !existsSync(path)) return;
    for (const line of readFileSync(path, 'utf8').split('\n').filter(Boolean)) {
      const searched = JSON.parse(line) as Searched;
      this.earlier.set(searched.seed, searched);
    }
  }

  find(seed: number): Searched | undefined {
    return this.earlier.get(seed);
  }

  add(searched: Searched): void {
    if (this.path !== undefined) appendFileSync(this.path, `${JSON.stringify({ ...searched, ...versions() })}\n`);
  }
}

/** A seed gives the same history only with the same code and version of Node. */
function versions(): { readonly commit: string | undefined; readonly node: string } {
  const described = spawnSync('git', ['describe', '--always', '--dirty'], { cwd: __dirname, encoding: 'utf8' });
  return { commit: described.status === 0 ? described.stdout.trim() : undefined, node: process.version };
}
