import { OTHERS, testProfiles } from './profiles';

testProfiles(OTHERS);
