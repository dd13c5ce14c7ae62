/**
 * Ports to the outside world and their Node implementations. The pure cores import only the port types,
 * `assert`, `BoundedMap`, `CodedError` and `seededRandom` from here.
 * @packageDocumentation
 */
export {
  every,
  foregroundClock,
  sleep,
  systemClock,
  SystemTimer,
  timeoutSignal,
  untilBeat,
  withinTimerRange,
  type Clock,
  type Timer,
} from './clock/clock';
export { wallAlarm } from './clock/wall-alarm';
export { Stopwatch } from './clock/stopwatch';
export { anySignal } from './clock/any-signal';
export { timeLimit, withTimeLimit } from './clock/time-limit';
export { firstEvent } from './event-loop/first-event';
export { EventLoopTurns, eventLoopTurns, SLICE_MS } from './event-loop/turns';
export { seededRandom, shuffle, systemRandom, type Random } from './random/random';
export { assert, CodedError, isBrokenInvariant, messageOf } from './errors/coded-error';
export {
  addressProblem,
  dialErrorText,
  joinHostPort,
  listenErrorText,
  lookupErrorText,
  splitHostPort,
  tlsReason,
} from './errors/dial-error';
export { isEnvironmentError } from './errors/environment-error';
export { latin1Slice } from './internals/latin1-slice';
export { reportMissingInternal } from './internals/missing-internal';
export { fileErrorText } from './errors/file-error';
export {
  keepBufferPoolsSmall,
  ownedBuffer,
  ownedPart,
  ownedText,
  Slabs,
  slabsOfSmallValues,
} from './memory/owned-bytes';
export { BoundedMap } from './limits/bounded-map';
export { TokenBucket, type Rate } from './limits/token-bucket';
export { WeakCache } from './limits/weak-cache';
export { ClientConnections, type OtherConnections } from './network/client-connections';
export {
  boundSockets,
  copyDescriptor,
  forbidAddressReuse,
  sharesPort,
  type BoundSocket,
  type SocketName,
} from './network/bound-sockets';
export { inheritedSockets, isSocketFor, passedDescriptors, streamName } from './network/inherited-sockets';
export { listenDualStack, unmappedAddress } from './network/dual-stack';
export { CAN_SHARE_PORTS } from './network/shared-ports';
export { lacksDescriptors, openFilesMax, takesReservedDescriptor } from './network/spare-descriptors';
export {
  addressGuard,
  addressTest,
  DEFAULT_ADDRESS_RULES,
  isAddressRefusal,
  isLoopback,
  type AddressGuard,
  type AddressRules,
} from './network/address-guard';
export { IpAddress } from './network/ip-address';
export { ipVersion } from './network/ip-version';
export { isLocalClient } from './network/local-client';
export { isNetwork, Networks } from './network/networks';
export { splice } from './network/splice';
export { readLimited } from './network/read-limited';
export { useHostResolver } from './names/process-lookup';
export { libc, type Libc } from './child/libc';
export { makeFolder } from './files/make-folder';
export { replacePrivateFile } from './files/replace-file';
export { DiskFiles, type StateFiles, type WriteOptions } from './files/state-files';
export { scratchDirectory } from './files/scratch-directory';
export { endProcess } from './lifecycle/process';
export { runService, type OnShutdown } from './lifecycle/service-main';
export { Changes, holdsWithin, until } from './lifecycle/changes';
export { Followed, type Current } from './lifecycle/followed';
export { firstNotReady, inSequence, type Readiness, type Startable } from './lifecycle/startable';
export { isCipherSuite } from './tls/cipher-suites';
export { hasEcdhCurve, isEcdhCurve } from './tls/ecdh-curves';
export { systemAuthorityWarnings } from './tls/system-authorities';
export { trustAnchors, withTrust } from './tls/trust';
export { certificateText, type HandshakeFailure, type HeldCertificate } from './tls/certificate-facts';
export { chainOf } from './tls/peer-chain';
export { distrustOf } from './tls/own-chain';
export { readOwnChain } from './tls/tls-files';
export { HandshakeQueue } from './tls/handshake-queue';
export { TLS_VERSIONS, tlsDefaults, usesTls, type TlsSettings, type TlsVersion } from './tls/tls-settings';
export { certificatesIn, isIssuer, leadsTo } from './tls/chain';
export { keyKindOf, newAuthorityKey, newPrivateKey, publicKeyOf, type KeyKind } from './tls/private-key';
export {
  serverAuthoritiesOf,
  TransportSecurity,
  type IssuedCertificate,
  type Security,
} from './tls/transport-security';
export { BUILD, CONSUL_VERSION, TRIBUNE_VERSION } from './version/version';
export {
  LOG_LEVELS,
  silentLogger,
  type LogFields,
  type Logger,
  type LogLevel,
  type LogRecord,
  type LogSource,
} from './logger/logger';
export { createLogger } from './logger/create-logger';
export { RotatingFile, type RotatingFileOptions } from './logger/rotating-file';
export { jsonLine, textLine } from './logger/log-line';
export {
  LATENCY_BUCKETS,
  Metrics,
  type Count,
  type Counter,
  type Gauge,
  type Histogram,
  type Latencies,
  type Latency,
  type Observations,
  type FastCounterVec,
  type FastCounter,
} from './metrics/metrics';
export { chosenHeapBytes, withinHeap, withinMemory } from './memory/memory-limit';
export { compressed, COMPRESSED_BYTES_MIN, decompressed } from './files/compression';
export { largeBufferBytes, noteBuffer } from './memory/large-buffers';
export { collectGarbage, collectUnusedCode } from './memory/collect-garbage';
export { CLOUD_METADATA_VARIABLE } from './network/metadata-variable';
export { setV8Flag, V8_TUNING_VARIABLE, v8Tuning, v8WarningsOf } from './memory/v8-flags';
export {
  ownMemoryLimits,
  processMemory,
  ProcessMemory,
  processSources,
  type MemoryAmount,
  type MemoryLimits,
  type MemorySources,
} from './memory/process-memory';
export { RecentLatency } from './metrics/recent-latency';
export { mergedReadings } from './metrics/merged-readings';
export type { MetricReading } from './metrics/reading';
export { hostMetrics } from './metrics/host-metrics';
export { processMetrics } from './metrics/process-metrics';
export { eventLoopLag } from './metrics/event-loop-lag';
export { AdminServer } from './admin/admin-server';
export { isSameSecret } from './tls/same-secret';
export { asSize, declareSize, Size, SIZE_CHOOSER, type SizeChooser, type SizeDeclaration } from './limits/size';
export { UnixDatagram } from './network/unix-datagram';
export { countOf, quantileOf, since, type Distribution } from './metrics/distribution';
