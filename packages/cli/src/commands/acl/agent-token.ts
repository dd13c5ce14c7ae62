import { CommandError, withContext } from '../../errors/command-error';
import { printJson } from '../../json/exact-json';
import { readArgument } from '../../terminal/read-argument';
import { command } from '../command';

/** Names on the command line, and in the HTTP API. */
const TYPES: Readonly<Record<string, string>> = {
  default: 'default',
  agent: 'agent',
  recovery: 'agent_recovery',
  replication: 'replication',
  config_file_service_registration: 'config_file_service_registration',
  dns: 'dns',
};

export const aclSetAgentToken = command({
  usage: 'acl set-agent-token [options] TYPE TOKEN',
  about: `  Gives the agent a token for its own requests. The agent keeps it across
  restarts, until its files name another one.

  TYPE is one of:

    default                           for requests without a token, and where none
                                      of the following is set
    agent                             for the agent's own requests
    recovery                          allows access to this agent while no server
                                      can be reached
    replication                       for copying from the primary datacenter
    config_file_service_registration  for services and checks in its configuration
    dns                               for DNS requests

  TOKEN is the secret itself, @ and the path of a file, or - to read it from
  stdin. Other users of this computer can see the arguments of a command.

      $ tribune acl set-agent-token agent @agent.token`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    const [type = '', given = ''] = args;
    check(args);
    const secret = (await readArgument(given, terminal.stdin)).toString().trim();
    const target = Object.hasOwn(TYPES, type) ? TYPES[type] : undefined;
    if (target === undefined) throw new CommandError('Unknown token type');
    await withContext(`Failed to set ACL token "${type}"`, () =>
      client().tell('PUT /v1/agent/token/{type}', { type: target }, { body: printJson({ Token: secret }) }),
    );
    terminal.print(`ACL token "${type}" set successfully`);
    return 0;
  },
});

function check(args: readonly string[]): void {
  const [type = ''] = args;
  if (args.length === 0) throw new CommandError('Error! Missing TYPE and TOKEN arguments');
  if (args.length > 2) throw new CommandError(`Error! Too many arguments: expected 2 got ${args.length}`);
  if (args.length === 1)
    throw new CommandError(`Error! ${Object.hasOwn(TYPES, type) ? 'Missing TOKEN' : 'MISSING TYPE'} argument`);
}
