import {
  anything,
  goDurationProblem,
  int,
  list,
  map,
  parseGoDuration,
  quoteGo,
  record,
  text,
  type ValueOf,
} from '@tribune/http-api';
import { listOf } from '../kind';
import { uriProblem } from '../settings/uri';
import { checkOf, present } from './arguments';
import { serviceName, timeoutProblem } from './target';

const backOff = record('retryBackoff', { BaseInterval: text, MaxInterval: text });

const remote = record('remoteDataSource', {
  HttpURI: record('httpURI', { Service: serviceName, URI: text, Timeout: text }),
  SHA256: text,
  RetryPolicy: record('retryPolicy', { RetryBackOff: backOff, NumRetries: int }),
});

const vm = record('vmConfig', {
  VmID: text,
  Runtime: text,
  Code: record('dataSource', { Local: record('localDataSource', { Filename: text }), Remote: remote }),
  Configuration: text,
  EnvironmentVariables: record('environmentVariables', { HostEnvKeys: list(text), KeyValues: map(text) }),
});

/** Runs a WebAssembly module for each request or connection. */
export const wasm = record('wasmConfig', {
  Protocol: text,
  ProxyType: text,
  ListenerType: text,
  PluginConfig: record('pluginConfig', {
    Name: text,
    RootID: text,
    VmConfig: vm,
    Configuration: text,
    CapabilityRestrictionConfiguration: record('capabilityRestrictionConfiguration', {
      AllowedCapabilities: map(anything),
    }),
  }),
});

const RUNTIMES = ['', 'v8', 'wamr', 'wavm', 'wasmtime'];

export const wasmProblem = checkOf(wasm, (given) => {
  const { Runtime, Code } = given.PluginConfig.VmConfig;
  return listOf([
    ...present([
      !['tcp', 'http'].includes(given.Protocol) &&
        `unsupported Protocol ${quoteGo(given.Protocol)}, expected "tcp" or "http"`,
      !['', 'connect-proxy'].includes(given.ProxyType) &&
        `unsupported ProxyType ${quoteGo(given.ProxyType)}, only "connect-proxy" is supported`,
      !['inbound', 'outbound'].includes(given.ListenerType) &&
        `unsupported ListenerType ${quoteGo(given.ListenerType)}, expected "inbound" or "outbound"`,
      !RUNTIMES.includes(Runtime) && `unsupported runtime ${quoteGo(Runtime)}`,
    ]),
    ...codeProblems(Code),
  ]);
});

function codeProblems({ Local, Remote }: ValueOf<typeof vm>['Code']): readonly string[] {
  const isLocal = Local.Filename !== '';
  const isRemote = Remote.HttpURI.Service.Name !== '' || Remote.HttpURI.URI !== '';
  return [
    ...(isLocal === isRemote ? ['VmConfig.Code must provide exactly one of Local or Remote data source'] : []),
    ...(isLocal ? [] : remoteProblems(Remote)),
  ];
}

function remoteProblems({ HttpURI, SHA256, RetryPolicy }: ValueOf<typeof remote>): readonly string[] {
  const badUri = uriProblem(HttpURI.URI, false);
  return present([
    [HttpURI.Service.Name, HttpURI.URI].includes('') && 'both Service and URI are required for Remote data sources',
    SHA256 === '' && 'SHA256 checksum is required for Remote data sources',
    badUri !== undefined && `invalid HttpURI.URI: ${badUri}`,
    timeoutProblem('HttpURI.Timeout', HttpURI.Timeout),
    RetryPolicy.NumRetries < 0 && 'RetryPolicy.NumRetries must be greater than or equal to 0',
    ...backOffProblems(RetryPolicy.RetryBackOff),
  ]);
}

function backOffProblems({ BaseInterval, MaxInterval }: ValueOf<typeof backOff>): readonly string[] {
  const [base, max] = [BaseInterval, MaxInterval].map((text) => parseGoDuration(text) ?? 0) as [number, number];
  const [quotedBase, quotedMax] = [BaseInterval, MaxInterval].map(quoteGo);
  return present([
    intervalProblem('BaseInterval', BaseInterval),
    intervalProblem('MaxInterval', MaxInterval),
    BaseInterval !== '' &&
      base <= 0 &&
      `RetryBackOff.BaseInterval ${quotedBase} must be greater than zero and less than or equal to RetryBackOff.MaxInterval ${quotedMax}`,
    MaxInterval !== '' &&
      max < base &&
      `RetryBackOff.MaxInterval ${quotedMax} must be greater than or equal to RetryBackOff.BaseInterval ${quotedBase}`,
  ]);
}

const intervalProblem = (name: string, value: string): string | undefined =>
  value === '' || parseGoDuration(value) !== undefined
    ? undefined
    : `failed to parse RetryBackOff.${name} ${quoteGo(value)}: ${goDurationProblem(value)}`;
