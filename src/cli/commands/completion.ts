import { defineCommand } from '../command.ts'

/** For bash, and for zsh through its bashcompinit. File names complete where netsplit has nothing to offer. */
const completionScript = `# Completion of netsplit for bash and zsh: append this to ~/.bashrc or ~/.zshrc.
_netsplit() {
  local IFS=$'\\n'
  COMPREPLY=( $(netsplit --complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null) )
}
if [ -n "\${ZSH_VERSION-}" ]; then
  autoload -U +X compinit && compinit
  autoload -U +X bashcompinit && bashcompinit
fi
complete -o default -F _netsplit netsplit
`

export const completionCommand = defineCommand({
  command: 'completion',
  describe: 'Print a completion script for bash or zsh',
  examples: [['$0 completion >> ~/.bashrc', 'complete commands and lessons with tab']],
  handler: async (_args, { stdout }) => stdout.write(completionScript),
})
