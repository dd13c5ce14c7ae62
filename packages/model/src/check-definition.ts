import { checkDefinitionRecord } from '@tribune/http-api';
import { inDefaultTenant } from '@tribune/tenancy';
import type { CheckDefinition } from './service-definition';

/** A definition with every field at its zero; spread over it what is given. */
export const EMPTY_CHECK_DEFINITION: CheckDefinition = inDefaultTenant<CheckDefinition>(
  checkDefinitionRecord.http.zero,
);
