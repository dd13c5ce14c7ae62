import { certificateExpiries } from './certificates';

const gauge = (protocol: string, source: string, Value: number) => ({
  Name: 'tribune_launcher_certificate_source_expiry_timestamp_seconds',
  Labels: { protocol, source },
  Value,
});

test('each source of certificates has one line, with its earliest expiry', () => {
  const gauges = [gauge('https', 'ca_file', 9), gauge('https', 'cert_file', 5), gauge('grpc', 'cert_file', 3)];
  expect(certificateExpiries([...gauges, { Name: 'other', Value: 1 }])).toEqual([
    ['Agent certificate', 3_000],
    ['Agent CA', 9_000],
  ]);
});
