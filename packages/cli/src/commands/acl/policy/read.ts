import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../../errors/command-error';
import { text } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import { command } from '../../command';
import { policyFrom, policyId, policyNamed } from '../find-id';
import { LISTED_POLICY, POLICY, type Policy } from '../objects';
import { outputFlags, printer } from '../output';
import { listedPolicyText, policyText } from './policy-text';

const idFlags = {
  id: text('The id of the policy, or its first characters.'),
  name: text('The name of the policy.'),
};

export const policyRead = command({
  usage: 'acl policy read (-id ID | -name NAME) [options]',
  about: `  Shows a policy with its rules.

      $ tribune acl policy read -name app`,
  api: 'server',
  flags: { ...idFlags, ...outputFlags, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    if (flags.id === '' && flags.name === '') throw new CommandError('Must specify either the -id or -name parameters');
    const print = printer<Policy>(flags, terminal);
    const policy = flags.id === '' ? await byName(client(), flags.name) : await byId(client(), flags.id);
    print.one(policy, { type: POLICY, text: policyText });
    return 0;
  },
});

async function byId(client: HttpClient, given: string): Promise<Policy> {
  const id = await withContext('Error determining policy ID', () => policyId(client, given));
  return withContext(`Error reading policy "id:${id}"`, () => client.ask('GET /v1/acl/policy/{id}', { id }));
}

async function byName(client: HttpClient, name: string): Promise<Policy> {
  const policy = await withContext(`Error reading policy "name:${name}"`, () => policyNamed(client, name));
  if (!policy) throw new CommandError(`Error policy not found: ${name}`);
  return policy;
}

export const policyList = command({
  usage: 'acl policy list [options]',
  about: `  Lists all policies, without their rules.

      $ tribune acl policy list`,
  api: 'server',
  flags: { ...outputFlags, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    const print = printer<Policy>(flags, terminal);
    const policies = await withContext('Failed to retrieve the policy list', () =>
      client().ask('GET /v1/acl/policies'),
    );
    print.all(policies, { type: LISTED_POLICY, text: listedPolicyText });
    return 0;
  },
});

export const policyDelete = command({
  usage: 'acl policy delete (-id ID | -name NAME) [options]',
  about: `  Deletes a policy. Tokens and roles that are linked to it lose its permissions.

      $ tribune acl policy delete -name app`,
  api: 'server',
  flags: { ...idFlags, ...messageFlag, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    if (flags.id === '' && flags.name === '') throw new CommandError('Must specify either the -id or -name parameters');
    const id = await policyFrom(client(), flags);
    await withContext(`Error deleting policy "${id}"`, () => client().tell('DELETE /v1/acl/policy/{id}', { id }));
    terminal.print(`Policy "${id}" deleted successfully`);
    return 0;
  },
});
