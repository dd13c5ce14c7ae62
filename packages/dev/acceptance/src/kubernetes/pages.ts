import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { REGISTRY, versionOf } from '../lab/kubernetes/images';

/** Returns a code block of a section, with the placeholders filled in. */
function blockOf(page: string, heading: string, index: number): string {
  const sections = readFileSync(resolve(ROOT, page), 'utf8').split(/^##+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const block = [...section.matchAll(/```\w+\n(.*?)```/gs)][index]?.[1];
  if (block === undefined) throw new Error(`${page} has no block ${index} under "${heading}"`);
  return block.replaceAll('REGISTRY', REGISTRY).replaceAll('VERSION', versionOf(ROOT));
}

export const readme = (heading: string, index = 0): string => blockOf('deploy/kubernetes/README.md', heading, index);
export const earlierReadme = (checkout: string, heading: string): string =>
  blockOf(`${checkout}/deploy/kubernetes/README.md`, heading, 0);
export const guide = (heading: string, index = 0): string => blockOf('docs/guides/kubernetes.md', heading, index);
export const migrationCommands = (): string => blockOf('docs/guides/migrate.md', 'Variants', 0);
