import { authorityProblem } from './authority-settings';
import { vaultSettings } from './vault-settings';

const AuthMethod = { Type: 'approle', Params: { role_id: 'r' } };

test.each([
  [{}, 'must provide a Vault token or configure a Vault auth method'],
  [{ Token: 't', AuthMethod }, 'only one of Vault token or Vault auth method can be provided, but not both'],
  [{ Token: 't' }, 'must provide a valid path to a root PKI backend'],
  [{ Token: 't', RootPKIPath: 'r', LeafCertTTL: '1m' }, 'leaf cert TTL must be greater or equal than 1h0m0s'],
  [{ AuthMethod: 'approle', RootPKIPath: 'r' }, "error decoding config: 'AuthMethod' expected an object"],
  [{ Token: 't', RootPKIPath: '/r/' }, undefined],
])('%j: %s', (config, problem) => {
  expect(authorityProblem({ provider: 'vault', config })).toBe(problem);
});

test('an auth method can be written as in HCL', () => {
  const auth_method = [{ type: 'kubernetes', mount_path: 'k8s', params: [{ role: 'tribune' }] }];
  expect(vaultSettings({ auth_method, RootPKIPath: 'mesh/root/', Namespace: 'team' })).toMatchObject({
    ...{ address: 'https://127.0.0.1:8200', rootPath: 'mesh/root', namespace: 'team', rootNamespace: 'team' },
    login: { type: 'kubernetes', mountPath: 'k8s', params: { role: 'tribune' } },
  });
});

test('the secrets engine can be in another namespace than the auth method', () => {
  const config = { Token: 't', RootPKIPath: 'r', Namespace: 'team', RootPKINamespace: 'security' };
  expect(vaultSettings(config)).toMatchObject({ namespace: 'team', rootNamespace: 'security' });
});
