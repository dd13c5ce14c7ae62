import { chainSchema, entrySchema, gatewayServiceRecord, overridesSchema } from '@tribune/config-entry';
import {
  checkDefinitionRecord,
  checkDefinitionSchema,
  deregisterRequest,
  intentionRecord,
  proxySchema,
  registerRequest,
  serviceDefinitionRecord,
} from '@tribune/http-api';
import { leaseRegistrationSchema } from '@tribune/model';
import { txnRequest } from '../txn/txn.json';
import type { Records } from './components';

export const RECORDS: Records = {
  CatalogRegistration: registerRequest.schema,
  CatalogDeregistration: deregisterRequest.schema,
  ChainOverrides: overridesSchema,
  CheckDefinition: checkDefinitionRecord.http.schema,
  ConfigEntry: entrySchema,
  DiscoveryChain: chainSchema,
  GatewayService: gatewayServiceRecord.schema,
  HealthCheckDefinition: checkDefinitionSchema,
  Intention: intentionRecord.schema,
  LeaseRegistration: leaseRegistrationSchema,
  Proxy: proxySchema,
  ServiceDefinition: serviceDefinitionRecord.http.schema,
  Transaction: txnRequest.schema,
};
