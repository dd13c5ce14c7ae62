// Starts and stops the agents under comparison. Each profile is an ordinary agent configuration.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { spawn } from 'node:child_process';

export const profiles = {
  // agent -dev, as a developer would run it, watched by Prometheus
  dev: {
    dev: true,
    config: {
      enable_script_checks: true,
      disable_update_check: true,
      telemetry: { prometheus_retention_time: '60s', disable_hostname: true },
    },
  },
  // a bootstrapped server with ACLs on and everything denied by default
  acl: {
    config: {
      server: true,
      bootstrap: true,
      primary_datacenter: 'dc1',
      disable_update_check: true,
      performance: { raft_multiplier: 1 },
      connect: { enabled: true },
      acl: { enabled: true, default_policy: 'deny', enable_token_persistence: true },
    },
  },
  // as dev, with the port that peers would use
  peering: { dev: true, grpcTls: true, config: { disable_update_check: true } },
  // a server with settings that programs with unusual keys and values need
  tuned: {
    dev: true,
    config: {
      disable_update_check: true,
      disable_kv_key_validation: true,
      limits: { kv_max_value_size: 3 << 20, txn_max_req_len: 5 << 20 },
    },
  },
  // DNS with default settings
  dns: { dev: true, config: { disable_update_check: true, node_meta: { rack: 'r1' } } },
  // DNS with everything adjustable adjusted
  'dns-tuned': {
    dev: true,
    config: {
      disable_update_check: true,
      domain: 'example.test',
      alt_domain: 'alt.test',
      translate_wan_addrs: true,
      dns_config: {
        node_ttl: '10s',
        service_ttl: { '*': '5s', 'web*': '30s', webexact: '40s' },
        only_passing: true,
        enable_truncate: true,
        udp_answer_limit: 2,
        a_record_limit: 3,
        disable_compression: true,
        enable_additional_node_meta_txt: false,
        allow_stale: false,
        soa: { refresh: 1800, retry: 300, expire: 43200, min_ttl: 20 },
      },
    },
  },
  // DNS with an upstream (the checker answers as the upstream on {UPSTREAM})
  'dns-recursor': {
    dev: true,
    config: { disable_update_check: true, recursors: ['{UPSTREAM}'], dns_config: { recursor_timeout: '1s' } },
  },
};

export function portsFrom(base) {
  return {
    http: base,
    dns: base + 1,
    serf_lan: base + 2,
    serf_wan: base + 3,
    server: base + 4,
    grpc: base + 5,
    grpc_tls: base + 6,
  };
}

export function startAgent({ bin, profile, base, label, upstream, keep, settings, env }) {
  const p = profiles[profile];
  if (!p) throw new Error(`unknown profile ${profile}`);
  const dir = fs.mkdtempSync(path.join(os.tmpdir(), `conf-${profile}-${label}-`));
  const ports = portsFrom(base);
  // gRPC with TLS is off but where it is needed: its default port (8503) is the same for both agents
  const config = JSON.parse(
    JSON.stringify({
      node_name: 'conf-node',
      datacenter: 'dc1',
      bind_addr: '127.0.0.1',
      ports: { ...ports, ...(p.grpcTls ? {} : { grpc_tls: -1 }) },
      ...p.config,
      ...settings,
    }).replaceAll('{UPSTREAM}', upstream || ''),
  );
  if (!p.dev) config.data_dir = path.join(dir, 'data');
  const file = path.join(dir, 'agent.json');
  fs.writeFileSync(file, JSON.stringify(config, null, 1));
  const args = ['agent', ...(p.dev ? ['-dev'] : []), `-config-file=${file}`];
  const log = fs.openSync(path.join(dir, 'log'), 'w');
  // A path can contain spaces.
  const [cmd, ...pre] = fs.existsSync(bin) ? [bin] : bin.split(' ');
  const proc = spawn(cmd, [...pre, ...args], { stdio: ['ignore', log, log], env: { ...process.env, ...env } });
  const exited = new Promise((r) => {
    proc.on('exit', r);
    proc.on('error', (e) => {
      console.error(`${label}: ${e.message}`);
      r(-1);
    });
  });
  return {
    ports,
    dir,
    http: `http://127.0.0.1:${ports.http}`,
    dns: `127.0.0.1:${ports.dns}`,
    portList: Object.entries(ports)
      .map(([k, v]) => `${k}=${v}`)
      .join(','),
    async stop() {
      if (proc.exitCode === null && proc.signalCode === null) proc.kill('SIGTERM');
      const timer = setTimeout(() => proc.kill('SIGKILL'), 5000);
      await exited;
      clearTimeout(timer);
      fs.closeSync(log);
      if (!keep) fs.rmSync(dir, { recursive: true, force: true });
    },
  };
}
