import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseInvitation, type InvitationText } from '@tribune/acl';
import { readLimited } from '@tribune/platform';
import { exactText } from '@tribune/platform/file-text';
import type { Terminal } from '../../terminal/terminal';

const BYTES_MAX = 64 << 10;

/** Reads the invitation from the argument, from the file that it names, or from standard input. */
export async function givenInvitation(argument: string | undefined, terminal: Terminal): Promise<InvitationText> {
  if (argument === undefined || argument === '-') return parseInvitation(await fromInput(terminal));
  if (argument.startsWith('@')) return parseInvitation(exactText(readFileSync(argument.slice(1))));
  const invitation = parseInvitation(argument);
  if (invitation.role === 'server')
    terminal.printError(
      "Warning: other users can see a command's arguments. Pass a server's invitation on standard input.",
    );
  return invitation;
}

async function fromInput(terminal: Terminal): Promise<string> {
  const { stdin } = terminal;
  if (!('isTTY' in stdin && stdin.isTTY)) return exactText(await readLimited(stdin, BYTES_MAX));
  terminal.printError('Paste the invitation:');
  const lines = createInterface({ input: stdin, terminal: false });
  try {
    for await (const line of lines) if (line.trim() !== '') return line;
    return '';
  } finally {
    lines.close();
  }
}
