// Runs the commands of the command tree with each flag and each pair of flags, and compares exit codes, output and writes.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { compareValues } from '../lib/compare.mjs';
import { exchange } from '../lib/http.mjs';
import { ARGUMENTS, FILES, LEFT_OUT, prepare, VALUES } from './command-lines.mjs';
import { MANAGEMENT, pairsOf } from './pair.mjs';
import { ReplayingAgent } from './replaying-agent.mjs';

const requireInCli = createRequire(import.meta.resolve('@tribune/cli'));
const { commands, manualOf } = requireInCli('./index.js');
const { run } = requireInCli('./run.js');

const leavesOf = (table, words = []) =>
  Object.entries(table).flatMap(([word, node]) =>
    node.kind === 'group' ? leavesOf(node.commands, [...words, word]) : [{ command: [...words, word].join(' '), node }],
  );

const lookUp = (table, text) => table.find(([pattern]) => pattern.test(text))?.[1];

const runConsul = (program, argv, env) =>
  new Promise((resolve) => {
    const options = { env: { PATH: process.env.PATH, ...env }, maxBuffer: 64 << 20 };
    execFile(program, argv, options, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    ).stdin.end();
  });

async function runTribune(argv, env) {
  const output = { stdout: '', stderr: '' };
  const code = await run(argv, {
    env,
    stdin: Readable.from([]),
    write: (chunk) => (output.stdout += chunk),
    print: (line) => (output.stdout += `${line}\n`),
    printError: (line) => (output.stderr += `${line}\n`),
    interrupted: () => new AbortController().signal,
  });
  return { code, ...output };
}

/** Returns the command's own flags that Consul has too, each with a value. */
async function sharedFlags(consul, command, node) {
  const { stdout, stderr } = await runConsul(consul, [...command.split(' '), '-h']);
  const options = `${stdout}${stderr}`.split('Command Options')[1] ?? '';
  return Object.entries(manualOf(node).flags)
    .filter(([name]) => new RegExp(`^  -${name}(=|$)`, 'm').test(options) && !/^(namespace|partition)$/.test(name))
    .map(([name, { isSwitch }]) => (isSwitch ? `-${name}` : `-${name}=${lookUp(VALUES, `${command} -${name}`)}`));
}

function differencesOf(outcomes) {
  const [consul, tribune] = outcomes;
  const shown = ({ code, stderr }) => `${code} ${stderr.split('\n')[0]}`;
  if (consul.code !== tribune.code) return [`exit code: Consul ${shown(consul)}; Tribune ${shown(tribune)}`];
  if (consul.code !== 0) return [];
  const compared = outcomes.map(({ writes, stdout }) => ({
    writes,
    output: stdout.replaceAll('tribune ', 'consul ').split('\n'),
  }));
  return compareValues(...compared).map(({ at, a, b }) => `${at}: Consul ${a}; Tribune ${b}`);
}

async function resultOf(agent, consul, command, flags) {
  const headers = { 'X-Consul-Token': MANAGEMENT };
  const values = await prepare(command, async (path, json) => {
    const { body } = await exchange(agent.base, {
      method: 'PUT',
      path: `/v1/${path}`,
      headers,
      body: JSON.stringify(json),
    });
    return JSON.parse(body.toString() || 'null');
  });
  const needed = lookUp(ARGUMENTS, command)?.split(' ') ?? [];
  const words = needed[0]?.startsWith('-') ? [...needed, ...flags] : [...flags, ...needed];
  const argv = [...command.split(' '), ...words.map((word) => word.replace(/\$(\w+)/, (_, name) => values[name]))];
  const env = { CONSUL_HTTP_ADDR: agent.address, CONSUL_HTTP_TOKEN: MANAGEMENT };
  const outcomes = await agent.compare(
    () => runConsul(consul, argv, env),
    () => runTribune(argv, env),
  );
  return { name: [command, ...words].join(' '), differences: differencesOf(outcomes) };
}

/** @param {{ consul: string, only: RegExp }} options */
export async function* flagPairs(pair, { consul, only }) {
  const agent = new ReplayingAgent(pair.sides[0].base);
  const [before, directory] = [process.cwd(), mkdtempSync(join(tmpdir(), 'tribune-commands-'))];
  await agent.start();
  try {
    process.chdir(directory);
    for (const [name, json] of Object.entries(FILES)) writeFileSync(name, JSON.stringify(json));
    for (const { command, node } of leavesOf(commands)) {
      const flags = LEFT_OUT.test(command) || !only.test(command) ? [] : await sharedFlags(consul, command, node);
      for (const chosen of [...flags.map((flag) => [flag]), ...pairsOf(flags)])
        yield resultOf(agent, consul, command, chosen);
    }
  } finally {
    agent.stop();
    process.chdir(before);
    rmSync(directory, { recursive: true });
  }
}
