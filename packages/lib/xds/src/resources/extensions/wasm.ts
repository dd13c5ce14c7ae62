import type { ExtensionNamed } from '@tribune/config-entry';
import type { ProxyState } from '@tribune/mesh';
import { parseGoDuration } from '@tribune/http-api';
import { extension, seconds, typed, type Message } from '../message';
import type { ResourceLists } from '../resource-lists';
import { BEFORE_TCP_PROXY, inserted, withFilters, withHttpFilter } from './filters';
import { timeoutOf, upstreamCluster } from './target';

type Wasm = ExtensionNamed<'builtin/wasm'>;
type Plugin = Wasm['given']['PluginConfig'];
type Code = Plugin['VmConfig']['Code'];

/** A WebAssembly module sees each request or connection. Without it, they pass unless it is required. */
export function withModule(resources: ResourceLists, { given, isRequired }: Wasm, state: ProxyState): ResourceLists {
  const { Protocol, ListenerType, PluginConfig } = given;
  if (Protocol !== state.protocol) return resources;
  const config = { ...plugin(PluginConfig, state), failurePolicy: isRequired ? 'FAIL_CLOSED' : 'FAIL_OPEN' };
  return Protocol === 'http'
    ? withHttpFilter(resources, ListenerType, filter('http', config))
    : withFilters(resources, ListenerType, (all) => inserted(all, filter('network', config), BEFORE_TCP_PROXY));
}

const filter = (layer: 'http' | 'network', config: Message): Message =>
  extension(`envoy.filters.${layer}.wasm`, `envoy.extensions.filters.${layer}.wasm.v3.Wasm`, { config });

function plugin(given: Plugin, state: ProxyState): Message {
  const { VmConfig: vm, CapabilityRestrictionConfiguration: restriction } = given;
  const capabilities = Object.keys(restriction.AllowedCapabilities ?? {});
  return {
    name: given.Name || undefined,
    rootId: given.RootID || undefined,
    configuration: textValue(given.Configuration),
    vmConfig: {
      capabilityRestrictionConfig:
        capabilities.length > 0
          ? { allowedCapabilities: Object.fromEntries(capabilities.map((name) => [name, {}])) }
          : undefined,
      vmId: vm.VmID || undefined,
      runtime: `envoy.wasm.runtime.${vm.Runtime || 'v8'}`,
      code: codeSource(vm.Code, state),
      configuration: textValue(vm.Configuration),
      environmentVariables: environment(vm.EnvironmentVariables),
    },
  };
}

const textValue = (text: string): Message | undefined =>
  text === '' ? undefined : typed('google.protobuf.StringValue', { value: text });

const environment = ({ HostEnvKeys, KeyValues }: Plugin['VmConfig']['EnvironmentVariables']): Message | undefined =>
  HostEnvKeys?.length || Object.keys(KeyValues ?? {}).length > 0
    ? { hostEnvKeys: HostEnvKeys ?? undefined, keyValues: KeyValues ?? undefined }
    : undefined;

/** A file on the proxy's machine, or one that Envoy gets from an upstream. */
function codeSource({ Local, Remote }: Code, state: ProxyState): Message {
  if (Local.Filename !== '') return { local: { filename: Local.Filename } };
  const { HttpURI, SHA256, RetryPolicy } = Remote;
  return {
    remote: {
      httpUri: {
        uri: HttpURI.URI,
        cluster: upstreamCluster(HttpURI.Service, state),
        timeout: timeoutOf(HttpURI) ?? '1s',
      },
      sha256: SHA256,
      retryPolicy: retries(RetryPolicy),
    },
  };
}

function retries({ NumRetries, RetryBackOff }: Code['Remote']['RetryPolicy']): Message | undefined {
  const [baseInterval, maxInterval] = [RetryBackOff.BaseInterval, RetryBackOff.MaxInterval].map((text) =>
    text === '' ? undefined : seconds(parseGoDuration(text)!),
  );
  if (NumRetries <= 0 && !baseInterval && !maxInterval) return undefined;
  return {
    numRetries: NumRetries > 0 ? NumRetries : undefined,
    retryBackOff: baseInterval || maxInterval ? { baseInterval, maxInterval } : undefined,
  };
}
