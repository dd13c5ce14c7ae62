import { withTenantsOnly } from '../tenancy/fields';
import {
  index,
  list,
  maybe,
  omitting,
  optional,
  printedAsText,
  readableDuration,
  record,
  settings,
  text,
} from '../type';
import { owner, templateVariables } from './acl';

const indexes = { CreateIndex: index, ModifyIndex: index };

const methodFields = {
  Name: text,
  Type: text,
  DisplayName: text,
  Description: text,
  MaxTokenTTL: printedAsText(readableDuration),
  TokenLocality: text,
  TokenNameFormat: text,
};
const namespaceRule = record(
  'ACLAuthMethodNamespaceRule',
  omitting({ Selector: text, BindNamespace: text }, 'Selector', 'BindNamespace'),
);
const method = {
  ...omitting(methodFields, 'DisplayName', 'Description', 'TokenLocality', 'TokenNameFormat'),
  Config: settings,
  NamespaceRules: withTenantsOnly(maybe(list(namespaceRule))),
  ...owner,
  ...indexes,
};
const { Config: _config, NamespaceRules: _rules, ...summary } = method;

/** A system whose tokens a login accepts. */
export const authMethodRecord = record('ACLAuthMethod', method, { documented: { title: 'AclAuthMethod' } });
/** For lists: without the configuration, which can contain secrets. */
export const authMethodSummaryRecord = record('ACLAuthMethodListStub', summary);

/** What a login gives to those whom the selector matches. */
export const bindingRuleRecord = record(
  'ACLBindingRule',
  {
    ID: text,
    Description: text,
    AuthMethod: text,
    Selector: text,
    BindType: text,
    BindName: text,
    BindVars: optional(templateVariables),
    ...owner,
    ...indexes,
  },
  { documented: { title: 'AclBindingRule' } },
);
