import { typed, type Message } from '../message';

/** Under this name, clusters have the options of their protocol. */
const OPTIONS = 'envoy.extensions.upstreams.http.v3.HttpProtocolOptions';

export const speaksHttp2 = (protocol: string): boolean => ['http2', 'grpc'].includes(protocol);

export const ONLY_HTTP2: Message = {
  [OPTIONS]: typed(OPTIONS, { explicitHttpConfig: { http2ProtocolOptions: {} } }),
};

/** Some clients of gRPC services speak HTTP/1.1, so the service gets what the caller speaks. */
export const SAME_AS_CALLER: Message = {
  [OPTIONS]: typed(OPTIONS, { useDownstreamProtocolConfig: { httpProtocolOptions: {}, http2ProtocolOptions: {} } }),
};
