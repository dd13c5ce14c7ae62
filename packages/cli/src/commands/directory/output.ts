/** With `-format=json`, standard output is one JSON object, also after a failure. */
import type { PlanJson } from '@tribune/catalog-api';
import { messageOf } from '@tribune/platform/coded-error';
import { withoutPrivateKeys } from '@tribune/platform/private-keys';
import { isJson } from '../../flags/format-flag';
import type { JsonObject } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { InvalidDirectory } from './files';
import { readableJson } from './readable-json';

/** What a command reports: at once as text, or at its end as JSON. */
export class Output {
  private members: object = {};

  private constructor(
    private readonly terminal: Terminal,
    private readonly isJson: boolean,
  ) {}

  static async of(format: string, terminal: Terminal, work: (output: Output) => Promise<number>): Promise<number> {
    const output = new Output(terminal, isJson(format));
    try {
      return await work(output);
    } catch (error) {
      output.report(failureJson(error));
      throw error;
    } finally {
      if (output.isJson) terminal.print(readableJson(output.members as JsonObject));
    }
  }

  report(members: object, text?: () => string): void {
    this.members = { ...this.members, ...members };
    if (text && !this.isJson) this.terminal.print(text());
  }
}

/** The schemas of a plan are only for the command, which has compared the keys with them. */
export function planMembers({ Schemas: _schemas, ...plan }: PlanJson): object {
  return plan;
}

function failureJson(error: unknown): object {
  const problems = error instanceof InvalidDirectory ? error.problems : [];
  return {
    Error: withoutPrivateKeys(messageOf(error)),
    Problems: problems.map(({ file, message }) => ({ File: file, Message: withoutPrivateKeys(message) })),
  };
}
