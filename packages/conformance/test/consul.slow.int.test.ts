import { OTHERS, testProfiles } from './profiles';

testProfiles(OTHERS);
describe('with the components apart', () => testProfiles(['acl', ...OTHERS], 'apart'));
