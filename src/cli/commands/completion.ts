import { defineCommand } from '../command.ts'

/**
 * Users keep a copy of this script, so the arguments of `netsplit --complete` must not change. It calls zsh's
 * `compinit` only if nothing else has, because a second call forgets every completion registered with `compdef`.
 */
const completionScript = `# Completion of netsplit for bash and zsh: append this to ~/.bashrc or ~/.zshrc.
if [ -n "\${ZSH_VERSION-}" ]; then
  _netsplit() {
    local -a typed=("\${(@)words[2,CURRENT-1]}")
    compset -P 1 '--*=' && typed+=("\${IPREFIX%=}")
    compadd -- \${(f)"$(netsplit --complete "\${typed[@]}" "$PREFIX" 2>/dev/null)"} || _files
  }
  type compdef >/dev/null || { autoload -Uz compinit && compinit; }
  compdef _netsplit netsplit
else
  _netsplit() {
    local -a typed=("\${COMP_WORDS[@]:1:$COMP_CWORD}")
    local IFS=$'\\n'
    COMPREPLY=($(netsplit --complete "\${typed[@]}" 2>/dev/null))
  }
  complete -o default -F _netsplit netsplit
fi
`

export const completionCommand = defineCommand({
  command: 'completion',
  describe: 'Print a tab completion script for bash or zsh',
  examples: [['$0 completion >> ~/.bashrc', 'Complete commands and lesson names with tab']],
  handler: async (_args, { stdout }) => stdout.write(completionScript),
})
