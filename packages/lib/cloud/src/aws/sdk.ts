/** AWS's libraries load at their first use, because most agents never need them. */
import type * as Http from '@aws-sdk/credential-provider-http';
import type * as Sts from '@aws-sdk/nested-clients/sts';
import type * as Serde from '@smithy/core/serde';
import type * as Imds from '@smithy/credential-provider-imds';
import type * as Signature from '@smithy/signature-v4';

export const sdk = {
  http: (): typeof Http => require('@aws-sdk/credential-provider-http') as typeof Http,
  imds: (): typeof Imds => require('@smithy/credential-provider-imds') as typeof Imds,
  serde: (): typeof Serde => require('@smithy/core/serde') as typeof Serde,
  signature: (): typeof Signature => require('@smithy/signature-v4') as typeof Signature,
  sts: (): typeof Sts => require('@aws-sdk/nested-clients/sts') as typeof Sts,
};
