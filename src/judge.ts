// The entry point of the judge, the child process that runs a learner's solution to an exercise. It has a bundle of its
// own, so that the main bundle need not contain the compiler.
import { serveJudgeJob } from './exercise/process/serve-job.ts'

void serveJudgeJob()
