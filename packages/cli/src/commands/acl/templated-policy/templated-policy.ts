import { CommandError, withContext } from '../../../errors/command-error';
import { text, toggle } from '../../../flags/flag';
import { formatFlag } from '../../../flags/format-flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { printJson } from '../../../json/exact-json';
import { known } from '../../../json/known-members';
import { command } from '../../command';
import { variablesFlag } from '../grant-flags';
import { POLICY, TEMPLATE, type Policy } from '../objects';
import { printer } from '../output';
import { policyText } from '../policy/policy-text';
import { templatedPolicies } from '../templated-policies';
import { templateText } from './template-text';

/** These commands word it in their own way. */
function isJson(format: string): boolean {
  if (format !== 'json' && format !== 'pretty') throw new CommandError(`unknown format: ${JSON.stringify(format)}`);
  return format === 'json';
}

export const templatedPolicyList = command({
  usage: 'acl templated-policy list [options]',
  about: `  Lists the templated policies: rules for common purposes, with variables.

      $ tribune acl templated-policy list`,
  api: 'server',
  flags: { ...formatFlag, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    const wantsJson = isJson(flags.format);
    const templates = await withContext('Failed to retrieve the templated policies list', () =>
      client().ask('GET /v1/acl/templated-policies'),
    );
    const names = Object.keys(templates).sort();
    const all = Object.fromEntries(names.map((name) => [name, known(TEMPLATE, templates[name]!)]));
    terminal.print(wantsJson ? printJson(all, '    ') : names.map((name) => `${name}\n`).join(''));
    return 0;
  },
});

export const templatedPolicyRead = command({
  usage: 'acl templated-policy read -name NAME [options]',
  about: `  Shows a templated policy: what it is for, and its variables.

      $ tribune acl templated-policy read -name builtin/service`,
  api: 'server',
  flags: {
    ...formatFlag,
    meta: toggle('Also show the schema of the variables, and the rules.'),
    name: text('The name of the templated policy. Required.'),
    ...tenancyFlags,
  },
  async run({ flags: { name, format, meta }, terminal, client }) {
    if (name === '') throw new CommandError('Must specify the -name parameter');
    const wantsJson = isJson(format);
    const template = await withContext(`Error reading templated policy "${name}"`, () =>
      client().ask('GET /v1/acl/templated-policy/name/{name}', { name }, { accepts: [404] }),
    );
    if (!template) throw new CommandError(`Templated policy not found with name "${name}"`);
    terminal.print(wantsJson ? printJson(known(TEMPLATE, template), '    ') : templateText(template, meta));
    return 0;
  },
});

export const templatedPolicyPreview = command({
  usage: 'acl templated-policy preview (-name NAME | -file FILE) [options]',
  about: `  Shows the policy that a templated policy becomes with the given variables.

      $ tribune acl templated-policy preview -name builtin/service -var name:api`,
  api: 'server',
  flags: {
    file: text('The path of a file with a templated policy and its variables.'),
    name: text('The name of the templated policy. Its variables are given with -var.'),
    ...variablesFlag,
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.name === '' && flags.file === '')
      throw new CommandError('Cannot preview a templated policy without specifying -name or -file');
    const print = printer<Policy>(flags, terminal);
    const [one, ...others] = await templatedPolicies({ name: flags.name, file: flags.file, variables: flags.var });
    if (!one || others.length > 0) throw new CommandError('Can only preview a single templated policy at a time.');
    const { TemplateName, TemplateVariables } = one;
    const policy = await withContext('Failed to generate the templated policy preview', () =>
      client().ask(
        'POST /v1/acl/templated-policy/preview/{name}',
        { name: TemplateName },
        { body: printJson(TemplateVariables ? { Name: TemplateVariables.Name ?? '' } : null) },
      ),
    );
    print.one(policy, { type: POLICY, text: policyText });
    return 0;
  },
});
