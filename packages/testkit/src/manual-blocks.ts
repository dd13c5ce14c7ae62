import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type AgentProcess, ROOT } from '@tribune/testkit';

const DOCS = join(ROOT, 'docs');
const PATH = `${join(ROOT, 'node_modules/.bin')}${delimiter}${process.env.PATH}`;

export const isInstalled = (program: string): boolean =>
  spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

const HAS_DIG = isInstalled('dig');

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

/** Runs a script against an agent, in its directory, and stops at the first command that fails. Returns all output. */
export function paste(agent: AgentProcess, script: string, expectedStatus = 0): string {
  const address = `127.0.0.1:${agent.ports.http}`;
  const own = script.replaceAll('127.0.0.1:8500', address).replaceAll('-p 8600', `-p ${agent.ports.dns}`);
  // The project does not install dig, so a machine without it skips those lines.
  const prelude = `exec 2>&1; curl() { command curl -sS --fail-with-body "$@"; }; ${HAS_DIG ? '' : 'dig() { :; }'}`;
  const env = { ...process.env, PATH, CONSUL_HTTP_ADDR: address };
  if (own.includes('/var/lib/')) throw new Error(`The script would touch the data of the machine's own agent:\n${own}`);
  const options = { cwd: agent.folder, env, encoding: 'utf8', timeout: 200_000 } as const;
  const { stdout, status } = spawnSync('sh', ['-ec', `${prelude}\n${own}`], options);
  if (status !== expectedStatus) throw new Error(`The script exited with ${status}:\n${own}\n${stdout}`);
  return stdout;
}
