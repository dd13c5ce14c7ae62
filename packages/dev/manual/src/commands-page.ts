import { clientFlags, commands, ENVIRONMENT, manualOf, serverFlags, type Group, type Manual } from '@tribune/cli';
import { anchorOf, code, fence, page, prose, sentence, table } from './markdown';

type Node = Group['commands'][string];

const SHARED_FLAGS: Readonly<Record<Manual['api'], string>> = {
  none: '',
  client: 'It takes the [connection flags](#connection-flags).',
  server: 'It takes the [connection flags](#connection-flags) and the [query flags](#query-flags).',
};

export function commandsPage(): string {
  return page('Commands', [
    'Flags come before arguments, and take one dash or two. `tribune <command> -h` and `man tribune` print the same help. `tribune -autocomplete-install` lets bash, zsh and fish complete commands, keys and services.',
    overview('tribune', commands),
    '## Connection flags',
    flagTable(clientFlags),
    '## Query flags',
    flagTable(serverFlags),
    '## Environment variables',
    table(
      ['variable', 'meaning'],
      ENVIRONMENT.map(([names, meaning]) => [names.split(', ').map(code).join(', '), prose(meaning)]),
    ),
    ...sorted(commands).flatMap(([name, node]) => sections(`tribune ${name}`, node, '##')),
  ]);
}

const sorted = <T>(named: Readonly<Record<string, T>>): readonly (readonly [string, T])[] =>
  Object.entries(named).sort(([a], [b]) => (a < b ? -1 : 1));

const overview = (parent: string, children: Group['commands']): string =>
  table(
    ['command', 'purpose'],
    sorted(children).map(([name, { synopsis }]) => [
      `[${code(name)}](#${anchorOf(`${parent} ${name}`)})`,
      sentence(prose(synopsis)),
    ]),
  );

function sections(name: string, node: Node, level: string): readonly string[] {
  const heading = `${level} ${name}`;
  if (node.kind === 'group') {
    const children = sorted(node.commands).flatMap(([child, below]) => sections(`${name} ${child}`, below, '###'));
    return [heading, overview(name, node.commands), ...children];
  }
  const { usage, about, flags, api } = manualOf(node);
  return [heading, fence('text', `tribune ${usage}`), ...paragraphs(about), flagTable(flags), SHARED_FLAGS[api]];
}

/** Help text is indented by two spaces. A paragraph with deeper lines is an example or a list, and keeps its layout. */
const paragraphs = (about: string): readonly string[] =>
  about.split(/\n\s*\n/).map((paragraph) => {
    const lines = paragraph.split('\n');
    if (!lines.some((line) => line.startsWith('   '))) return prose(lines.map((line) => line.trim()).join(' '));
    const indent = Math.min(...lines.map((line) => line.search(/\S|$/)));
    return fence('text', lines.map((line) => line.slice(indent)).join('\n'));
  });

const flagTable = (flags: Manual['flags']): string =>
  table(
    ['flag', 'meaning'],
    sorted(flags).map(([name, { placeholder, help }]) => [
      code(placeholder === undefined ? `-${name}` : `-${name}=<${placeholder}>`),
      prose(help),
    ]),
  );
