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

/** Consul's request structure also has the fields of a read, which have no effect. */
const READ_FIELDS = `NodeMetaFilters Source PeerName MinQueryIndex MaxQueryTime AllowStale RequireConsistent UseCache
  MaxStaleDuration MaxAge MustRevalidate StaleIfError Filter AllowNotModifiedResponse`.split(/\s+/);

export const chosenAddressesRequest = record(
  'AssignServiceManualVIPsRequest',
  {
    Service: text,
    ManualVIPs: list(text),
    Datacenter: text,
    Token: text,
    Namespace: withTenantsOnly(maybe(text)),
    Partition: withTenantsOnly(maybe(text)),
  },
  { ignored: READ_FIELDS },
);

export const intermediateRequest = record('IntermediateRequest', { Datacenter: text, PublicKey: text });
