import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const DOCS = join(__dirname, '../../../../docs');

/** These are the `sh` blocks of the tutorial and the guides. Tests claim them, so that none is forgotten. */
export class ManualBlocks {
  private readonly all = ['get-started', 'guides']
    .flatMap((kind) => readdirSync(join(DOCS, kind)).map((name) => `${kind}/${name}`))
    .flatMap((page) =>
      Array.from(readFileSync(join(DOCS, page), 'utf8').matchAll(/```sh\n(.*?)```/gs), ([, script]) => ({
        page,
        script: script!,
        isClaimed: false,
      })),
    );

  /** Returns the blocks of a page that contain the text, as one script. */
  claim(name: string, text = ''): string {
    const found = this.all.filter(({ page, script }) => page.endsWith(`/${name}.md`) && script.includes(text));
    if (found.length === 0) throw new Error(`${name}.md has no block with "${text}"`);
    for (const block of found) block.isClaimed = true;
    return found.map(({ script }) => script).join('');
  }

  /** Returns a command as a line of a script, and throws unless a sentence of the guide has it. */
  inline(name: string, command: string): string {
    if (readFileSync(join(DOCS, `guides/${name}.md`), 'utf8').includes(`\`${command}\``)) return `${command}\n`;
    throw new Error(`${name}.md does not have the command "${command}"`);
  }

  /** Returns the blocks of a page, in their order. */
  of(name: string): readonly string[] {
    return this.all.filter(({ page }) => page.endsWith(`/${name}.md`)).map(({ script }) => script);
  }

  get unclaimed(): readonly string[] {
    return this.all.flatMap(({ page, script, isClaimed }) => (isClaimed ? [] : [`${page}: ${script.split('\n')[0]}`]));
  }
}
