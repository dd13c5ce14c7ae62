import type { Readable } from 'node:stream';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { hclText } from '@tribune/formats/file-text';
import { CommandError, usageError, withContext } from '../../../errors/command-error';
import { optionalText, text, texts, toggle } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import { bodyOf } from '../../../json/known-members';
import { readValue } from '../../../terminal/read-argument';
import { command } from '../../command';
import { policyFrom } from '../find-id';
import { POLICY, type Policy } from '../objects';
import { outputFlags, printer } from '../output';
import { policyText } from './policy-text';

const OUTPUT = { type: POLICY, text: policyText };
const RULES = 'The rules in HCL or JSON, @ and the path of a file with them, or - to read them from stdin.';

const sharedFlags = {
  'valid-datacenter': texts('A datacenter in which the policy is valid. Can be given several times. Default: all.'),
  ...outputFlags,
  ...messageFlag,
  ...tenancyFlags,
};

export const policyCreate = command({
  usage: 'acl policy create -name NAME [options]',
  about: `  Creates a policy: a set of rules that tokens and roles can be linked to.

      $ tribune acl policy create -name ops -rules 'operator = "write"'
      $ tribune acl policy create -name app -rules @rules.hcl`,
  api: 'server',
  flags: {
    description: text('What the policy is for.'),
    name: text('The name of the new policy. Required.'),
    rules: text(RULES),
    ...sharedFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.name === '') throw usageError("Missing required '-name' flag");
    const print = printer<Policy>(flags, terminal);
    const rules = await withContext('Error loading rules', () => readRules(flags.rules, terminal.stdin));
    const policy = {
      Name: flags.name,
      Description: flags.description,
      Datacenters: namesOrAll(flags['valid-datacenter']),
      Rules: rules,
    };
    const created = await withContext('Failed to create new policy', () =>
      client().ask('PUT /v1/acl/policy', {}, { body: bodyOf(POLICY, policy) }),
    );
    print.one(created, OUTPUT);
    return 0;
  },
});

const namesOrAll = (names: readonly string[]): readonly string[] | null => (names.length === 0 ? null : names);

export const policyUpdate = command({
  usage: 'acl policy update (-id ID | -name NAME) [options]',
  about: `  Changes a policy. What is not given stays as it is, unless -no-merge is set.

  Rename a policy:

      $ tribune acl policy update -id abcd -name better-name

  Replace all of it:

      $ tribune acl policy update -id abcd -no-merge -name app -rules @rules.hcl`,
  api: 'server',
  flags: {
    description: optionalText('What the policy is for.'),
    id: text('The id of the policy, or its first characters.'),
    name: optionalText('The name of the policy. With -id, the new name.'),
    'no-merge': toggle('Replace everything but the id, also by empty values.'),
    rules: optionalText(RULES),
    ...sharedFlags,
  },
  async run({ flags, terminal, client }) {
    const { id, name = '', description, rules } = flags;
    if (id === '' && name === '') throw new CommandError('Must specify either the -id or -name parameters');
    const print = printer<Policy>(flags, terminal);
    const ID = await policyFrom(client(), { id, name });
    const text = await withContext('Error loading data source', () => readRules(rules ?? '', terminal.stdin));
    const before: Partial<Policy> = flags['no-merge'] ? {} : await read(client(), ID);
    const policy = {
      ID,
      Name: flags.name ?? before.Name,
      Description: description ?? before.Description,
      Datacenters: namesOrAll(flags['valid-datacenter']) ?? before.Datacenters,
      Rules: rules === undefined ? before.Rules : text,
    };
    const updated = await withContext(`Error updating policy "${ID}"`, () =>
      client().ask('PUT /v1/acl/policy/{id}', { id: ID }, { body: bodyOf(POLICY, policy) }),
    );
    print.one(updated, OUTPUT);
    return 0;
  },
});

const readRules = async (given: string, stdin: Readable): Promise<string> => hclText(await readValue(given, stdin));

const read = (client: HttpClient, id: string): Promise<Policy> =>
  withContext(`Error reading policy "${id}"`, () => client.ask('GET /v1/acl/policy/{id}', { id }));
