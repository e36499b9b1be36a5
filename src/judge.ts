// The entry point of the process that runs the code of exercises. Only its bundle contains the compiler.
import { serve } from './exercise/process/serve.ts'

void serve()
