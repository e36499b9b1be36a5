// The child process that runs a learner's solution. It has its own bundle, to keep the compiler out of the main one.
import { serveJudgeJob } from './exercise/process/serve-job.ts'

void serveJudgeJob()
