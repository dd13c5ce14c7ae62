import { Writable } from 'node:stream';
import type { PieceName } from '@tribune/config';
import { createLogger, readOptions, silentLogger } from '@tribune/platform';
import { settingsOf, type Program, type ProgramPorts, type ProgramSettings } from '../legacy/flags/program';
import { ProgramRun } from '../legacy/flags/program-run';

const destination = new Writable({ write: (_chunk, _encoding, done) => done() });

/** Returns what the flags of a program say. */
export function translated(name: PieceName, ...argv: string[]): Promise<ProgramSettings> {
  const { program } = require(`../legacy/flags/${name}`) as { readonly program: Program };
  return settingsOf(name, program, readOptions(program.specs, argv, {}), silentLogger);
}

/** Programs of single pieces, in this process. */
export class TestPrograms {
  private readonly running: ProgramRun[] = [];

  /** @param variables without `TRIBUNE_`, in the spelling of flags; those that the program does not have are left out */
  async start(name: PieceName, variables: Readonly<Record<string, string>>): Promise<ProgramPorts> {
    const { program } = require(`../legacy/flags/${name}`) as { readonly program: Program };
    const environment = Object.entries({ 'admin-address': '127.0.0.1:0', ...variables })
      .filter(([flag]) => flag in program.specs)
      .map(([flag, value]) => [`TRIBUNE_${flag.toUpperCase().replaceAll('-', '_')}`, value] as const);
    const flags = readOptions(program.specs, [], Object.fromEntries(environment));
    const logger = createLogger({ level: 'error', format: 'json', destination });
    const run = new ProgramRun(await settingsOf(name, program, flags, logger), logger);
    this.running.push(run);
    await run.start();
    return run.ports;
  }

  async stop(): Promise<void> {
    for (const run of this.running.splice(0).reverse()) await run.stop();
  }
}
