/** Tab completion for commands and options. The shell's script calls the program, and yargs prints the candidates. */
import type { CommandModule } from 'yargs'

const shells = ['bash', 'zsh', 'fish'] as const
type Shell = (typeof shells)[number]

/** The flag with which a shell requests completions. All arguments up to the cursor follow it. */
const completionFlag = '--get-yargs-completions'

/** Whether the program was started by a shell's completion script rather than by the user. */
export function isCompletionRequest([first]: readonly string[]): boolean {
  return first === completionFlag
}

/**
 * The completion script for each shell. The scripts set `SHELL` because yargs detects the shell from the environment,
 * and adds a description to each candidate for zsh and fish.
 */
const scripts: Readonly<Record<Shell, (program: string) => string>> = {
  bash: (program) => `
_${toShellIdentifier(program)}() {
  local IFS=$'\\n' typed=("\${COMP_WORDS[@]:0:COMP_CWORD+1}")
  local known="$(SHELL=bash ZSH_NAME= ${program} ${completionFlag} "\${typed[@]}" 2>/dev/null)"
  COMPREPLY=($(compgen -W "$known" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _${toShellIdentifier(program)} ${program}
`,
  zsh: (program) => `
_${toShellIdentifier(program)}() {
  local -a known
  known=("\${(@f)$(SHELL=zsh ${program} ${completionFlag} "\${(@)words[1,CURRENT]}" 2>/dev/null)}")
  if [[ -n "$known" ]]; then _describe ${program} known; else _files; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _${toShellIdentifier(program)} ${program}
`,
  fish: (program) => `
complete -c ${program} -a '(env SHELL=fish ${program} ${completionFlag} (commandline -opc) (commandline -ct) 2>/dev/null)'
`,
}

const installRedirections: Readonly<Record<Shell, (program: string) => string>> = {
  bash: () => '>> ~/.bashrc',
  zsh: () => '>> ~/.zshrc',
  fish: (program) => `> ~/.config/fish/completions/${program}.fish`,
}

/** Returns the shell command that installs the completion script. */
function completionInstallCommand(program: string, shell: Shell): string {
  return `${program} completion ${shell} ${installRedirections[shell](program)}`
}

/** Returns the hint about tab completion that is printed at the end of the help. */
export function completionHelpHint(program: string): string {
  return `Tab completion: ${completionInstallCommand(program, 'bash')}
(zsh, fish: ${program} completion --help)`
}

/**
 * Returns the yargs command `completion <shell>`.
 * @param write Receives the script, which ends with a newline.
 */
export function createCompletionCommand(
  program: string,
  write: (script: string) => void,
  describe = 'print the tab completion script',
): CommandModule<object, { readonly shell: Shell }> {
  return {
    command: 'completion <shell>',
    describe,
    builder(y) {
      for (const shell of shells) y.example(completionInstallCommand(program, shell), '')
      return y.positional('shell', { choices: shells, demandOption: true, describe: 'your shell' })
    },
    handler: ({ shell }) => write(`# Completion of ${program} by Tab${scripts[shell](program)}`),
  }
}

function toShellIdentifier(program: string): string {
  return program.replaceAll('-', '_')
}
