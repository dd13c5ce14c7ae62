import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseInvitation, type InvitationText } from '@tribune/acl';
import { exactText, readTextFile } from '@tribune/formats/file-text';
import { readLimited } from '@tribune/platform';
import type { Terminal } from '../../terminal/terminal';

const BYTES_MAX = 64 << 10;

/** Reads the invitation from the argument, from the file that it names, or from standard input. */
export async function givenInvitation(argument: string | undefined, terminal: Terminal): Promise<InvitationText> {
  if (argument === undefined || argument === '-') return parseInvitation(await fromInput(terminal));
  if (argument.startsWith('@')) return parseInvitation(readTextFile(argument.slice(1)));
  if (existsSync(argument)) throw new Error(`to read the invitation from that file, pass @${argument}`);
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
  let text = '';
  try {
    for await (const line of lines) {
      if (line.trim() === '' && text !== '') break;
      text += line.trim();
      if (text === '') continue;
      if (isInvitation(text)) break;
      // A mail program or a terminal may have wrapped it.
      if (text === line.trim())
        terminal.printError('If the invitation has more lines, paste them. Otherwise press Enter.');
    }
    return text;
  } finally {
    lines.close();
  }
}

function isInvitation(text: string): boolean {
  try {
    parseInvitation(text);
    return true;
  } catch {
    return false;
  }
}
