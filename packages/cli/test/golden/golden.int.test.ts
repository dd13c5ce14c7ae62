import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../src/run';
import { FakeTerminal } from '../fake-terminal';
import { RecordedAgent, type Exchange } from './recorded-agent';

/** One command line as Consul's own command carried it out; recorded by `record.mjs`. */
interface Recording {
  readonly argv: readonly string[];
  readonly stdin?: string;
  readonly exchanges: readonly Exchange[];
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

const folder = join(__dirname, 'recorded');
const groups = readdirSync(folder).map((file): [string, readonly Recording[]] => [
  file.replace('.json', ''),
  JSON.parse(readFileSync(join(folder, file), 'utf8')) as Recording[],
]);

/** Hints and examples name the command to call. */
const withOwnName = (text: string): string => text.replace(/(?<=[`\t])consul /g, 'tribune ');
/** Help texts are our own. */
const withoutHelp = (text: string): string => text.replace(/\n+Usage: .*/s, '\n');
/** Consul appends this advice to every refused entry. It is true for none of the recorded ones. */
const withoutFalseAdvice = (text: string): string =>
  text.replace(/(^Error writing config entry [^]*) — The target config entry .*/, '$1');

/** An export also asks for a stream of stored values. Consul ignores those parameters, and its recorded answers must do. */
const withStream = (argv: readonly string[], requests: string[]): string[] =>
  argv[0] === 'kv' && argv[1] === 'export' ? requests.map((request) => `${request}&stored=&stream=`) : requests;

const namesIn = (entry: string): unknown => JSON.parse(entry).Listeners[0].Services.map(({ Name }) => Name);

describe.each(groups)('%s: as Consul does', (_, recordings) => {
  test.each(recordings.map((one) => [one.argv.join(' '), one] as const))('%s', async (_, recording) => {
    const agent = await RecordedAgent.start(recording.exchanges);
    const terminal = new FakeTerminal({
      stdin: recording.stdin,
      env: { PATH: process.env['PATH']!, CONSUL_HTTP_ADDR: agent.address },
    });
    const code = await run(recording.argv, terminal);
    await agent.stop();
    expect({ code, stdout: terminal.stdout, stderr: withoutHelp(terminal.stderr) }).toEqual({
      code: recording.code,
      stdout: withOwnName(recording.stdout),
      stderr: withoutHelp(withOwnName(withoutFalseAdvice(recording.stderr))),
    });
    // Some mistakes in the arguments are found earlier than by Consul, before any request.
    if (code === 0 || agent.seen.length > 0) expect(agent.seen).toEqual(withStream(recording.argv, agent.expected));
    recording.exchanges.slice(0, agent.seen.length).forEach(({ url, body }, at) => {
      if (recording.argv[1] === 'expose' && url === '/v1/config')
        expect(namesIn(agent.bodyOf(at))).toEqual(namesIn(body!));
      if (/^.v1.(kv|operator.keyring|acl|peering)/.test(url))
        expect(agent.bodyOf(at).trimEnd()).toBe((body ?? '').trimEnd());
    });
  });
});
