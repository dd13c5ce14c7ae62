import { withTenantsOnly } from '../tenancy/fields';
import { list, record, text } from '../type';
import { maybe } from '../type/composed';

export const authorizeRequest = record('ConnectAuthorizeRequest', {
  Target: text,
  ClientCertURI: text,
  ClientCertSerial: text,
  Namespace: text,
  Partition: withTenantsOnly(maybe(text)),
});

export const chosenAddressesRequest = record('AssignServiceManualVIPsRequest', {
  Service: text,
  ManualVIPs: list(text),
  Datacenter: text,
  Token: text,
  Namespace: withTenantsOnly(maybe(text)),
  Partition: withTenantsOnly(maybe(text)),
});

export const intermediateRequest = record('IntermediateRequest', { Datacenter: text, PublicKey: text });
