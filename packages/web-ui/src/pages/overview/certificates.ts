interface Gauge {
  readonly Name: string;
  readonly Value: number | null;
  readonly Labels?: Readonly<Record<string, string>> | null;
}

const METRIC = 'tribune_launcher_certificate_source_expiry_timestamp_seconds';
const TITLES = {
  cert_file: 'Agent certificate',
  issued: 'Issued agent certificate',
  ca_file: 'Agent CA',
  cluster_ca: 'Cluster CA',
} as const;

/** For each source of the agent's certificates, returns a title and when the first one expires, in Unix milliseconds. */
export function certificateExpiries(gauges: readonly Gauge[]): readonly (readonly [string, number])[] {
  return Object.entries(TITLES).flatMap(([source, title]) => {
    const own = gauges.filter(({ Name, Labels }) => Name === METRIC && Labels?.source === source);
    return own.length === 0 ? [] : [[title, Math.min(...own.map(({ Value }) => (Value ?? Infinity) * 1000))] as const];
  });
}
