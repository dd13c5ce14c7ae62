import { schema, type JsonSchema } from '@tribune/http-api';
import { envoyExtension } from '../kinds/proxy-settings';
import { failoverPolicy, loadBalancer, prioritizeByLocality, subset } from '../kinds/service-resolver';
import { route } from '../kinds/service-router';
import { split } from '../kinds/service-splitter';

const { string, boolean, integer, number, object, list, map, nullable, titled } = schema;

/** What `chainJson` prints, for the OpenAPI document. */
export const chainSchema = (): JsonSchema =>
  titled(
    'DiscoveryChain',
    object(
      {
        ServiceName: string,
        Namespace: string,
        Partition: string,
        Datacenter: string,
        Protocol: string,
        StartNode: string,
        Nodes: map(nodeSchema()),
        Targets: map(targetSchema()),
      },
      {
        CustomizationHash: string,
        Default: boolean,
        ServiceMeta: map(string),
        EnvoyExtensions: list(envoyExtension.schema()),
        AutoVirtualIPs: nullable(list(string)),
        AutoPortVirtualIPs: nullable(map(string)),
        ManualVirtualIPs: nullable(list(string)),
      },
    ),
  );

const nodeSchema = (): JsonSchema =>
  object(
    { Type: schema.oneOf('router', 'splitter', 'resolver'), Name: string },
    {
      Routes: list(object({ NextNode: string }, { Definition: route.schema() })),
      Splits: list(object({ NextNode: string }, { Definition: split.schema(), Weight: number })),
      Resolver: object(
        { Target: string },
        {
          Default: boolean,
          ConnectTimeout: string,
          RequestTimeout: integer,
          Failover: object({ Targets: list(string) }, { Policy: failoverPolicy.schema() }),
        },
      ),
      LoadBalancer: loadBalancer.schema(),
    },
  );

const targetSchema = (): JsonSchema =>
  object(
    { ID: string, Service: string, Namespace: string, Partition: string },
    {
      ServiceSubset: string,
      Datacenter: string,
      Peer: string,
      MeshGateway: object({}, { Mode: string }),
      Subset: subset.schema(),
      TransparentProxy: object({}, { DialedDirectly: boolean }),
      ConnectTimeout: string,
      External: boolean,
      SNI: string,
      Name: string,
      PrioritizeByLocality: prioritizeByLocality.schema(),
    },
  );
