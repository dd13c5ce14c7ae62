import { checkDefinitionRecord } from '@tribune/http-api';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { checkDefinitionIn } from './catalog-tenants';
import type { CheckDefinition } from './service-definition';

/** A definition with every field at its zero; spread over it what is given. */
export const EMPTY_CHECK_DEFINITION: CheckDefinition = checkDefinitionIn(
  DEFAULT_TENANT,
  checkDefinitionRecord.http.zero,
);
