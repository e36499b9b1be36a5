import { testWalk } from './walk.ts'

testWalk('cap/cp-or-ap', 80, 24)
testWalk('fallacies/reliable', 120, 40)
