import { OTHERS, testProfiles } from './profiles';

testProfiles(OTHERS);
describe.each(['acl', ...OTHERS])('with the components apart', (profile) => testProfiles([profile], 'apart'));
