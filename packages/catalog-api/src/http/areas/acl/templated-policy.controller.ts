import { Controller } from '@nestjs/common';
import {
  syntheticJson,
  syntheticPolicy,
  templateNamed,
  TEMPLATES,
  toRead,
  variablesProblem,
  type Template,
} from '@tribune/acl';
import { quoteGo, sortedMap, templateVariables } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { AclReads } from './acl-reads';

/** The built-in templates for policies. */
@Controller()
export class TemplatedPolicyController {
  constructor(private readonly reads: AclReads) {}

  @Serves('GET /v1/acl/templated-policies')
  async list(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    await call.caller.require(toRead.acl(call.tenant));
    return json(sortedMap(Object.fromEntries(TEMPLATES.map((one) => [one.name, templateJson(one)]))));
  }

  @Serves('GET /v1/acl/templated-policy/name/{name}')
  async read(call: Call): Promise<Reply> {
    const name = await this.name(call);
    const template = templateNamed(name);
    if (!template) throw badRequest(`Invalid templated policy Name: ${name}`);
    return json(templateJson(template));
  }

  /** The policy that a template becomes with the variables in the body. */
  @Serves('POST /v1/acl/templated-policy/preview/{name}')
  async preview(call: Call): Promise<Reply> {
    const name = await this.name(call);
    const template = templateNamed(name);
    if (!template) throw badRequest(`templated policy ${quoteGo(name)} does not exist`);
    const variables = decodeBytes(call, await call.body(), templateVariables, true, 'Failed to decode request body: ');
    const problem = variablesProblem(template, variables);
    if (problem !== undefined) throw badRequest(`validation error for templated policy: ${quoteGo(name)}: ${problem}`);
    const tenant = call.hasTenants ? call.tenant : undefined;
    return json(
      syntheticJson(syntheticPolicy({ TemplateName: name, TemplateVariables: variables }, tenant)!, call.hasTenants),
    );
  }

  private async name(call: Call): Promise<string> {
    this.reads.requireEnabled();
    const name = call.requiredTail('Missing templated policy Name');
    await call.caller.require(toRead.acl(call.tenant));
    return name;
  }
}

/** JSON Schema of the variables; '' if there are none. */
const SCHEMA = JSON.stringify({
  type: 'object',
  properties: { name: { type: 'string', minLength: 1 } },
  required: ['name'],
});

const templateJson = ({ name, description, rules, isNamed }: Template): Record<string, string> => ({
  TemplateName: name,
  Schema: isNamed ? SCHEMA : '',
  Template: rules,
  Description: description,
});
